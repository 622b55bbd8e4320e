/** The names of all Byzantine policies. `SimOptions.policies` selects among them. */
import { adaptive } from "./adaptive.ts";
import { byzzfuzz } from "./byzzfuzz.ts";
import { forgedCertificates } from "./certificates.ts";
import { falseCollector, hoardingCollector } from "./collector.ts";
import { bombDonor, boastfulDonor, stallingDonor, wrongDonor } from "./donors.ts";
import { emptyBatches } from "./empty-batches.ts";
import { doubleVotes, equivocate, equivocateThenStarve, prematureVotes, wrongDigests } from "./equivocation.ts";
import { anyMutations, foreignEpoch, forger, timeShift } from "./forgery.ts";
import { deafPrimary, misdatingPrimary } from "./lease-primary.ts";
import {
  complainer,
  earlyCheckpoints,
  replay,
  smallMutations,
  falseStatus,
  windowExhaustion,
  wrongRoots,
} from "./noise.ts";
import { otherMode } from "./other-mode.ts";
import { censor, delay, favour, slowPrimary } from "./partiality.ts";
import type { PolicyFactory } from "./policy.ts";
import {
  doubleAssignment,
  forgedRequests,
  inTheDark,
  payloadMismatch,
  phantom,
  sequenceGap,
  staleRequests,
  usurper,
  withholder,
  wrongClock,
  wrongSize,
} from "./primary.ts";
import { falseAttachments, falseGrounds, falseReport } from "./reports.ts";
import { swollenNewView, unprovenCheckpoint } from "./swollen.ts";
import {
  muteToSome,
  noCheckpoints,
  noViewChange,
  selectivePrePrepare,
  selectiveViewChange,
  silent,
} from "./silence.ts";
import { newViewBait, falseNewView, twoNewViews, falseViewChange, viewChangeSpam } from "./view-change.ts";

export const POLICY_NAMES = [
  "silent",
  "mute-to-some",
  "selective-pre-prepare",
  "no-view-change",
  "censor",
  "delay",
  "equivocate",
  "equivocate-starve",
  "double-votes",
  "wrong-digests",
  "premature-votes",
  "view-change-spam",
  "view-change-liar",
  "new-view-liar",
  "two-new-views",
  "new-view-bait",
  "replay",
  "status-liar",
  "wrong-roots",
  "early-checkpoints",
  "window-exhaustion",
  "small-mutations",
  "favour",
  "slow-primary",
  "in-the-dark",
  "sequence-gap",
  "double-assignment",
  "stale-requests",
  "forged-requests",
  "payload-mismatch",
  "wrong-clock",
  "wrong-size",
  "empty-batches",
  "usurper",
  "withholder",
  "phantom",
  "selective-view-change",
  "no-checkpoints",
  "forger",
  "foreign-epoch",
  "time-shift",
  "any-mutations",
  "byzzfuzz",
  "adaptive",
  "forged-certificates",
  "unproven-checkpoint",
  "swollen-new-view",
  "boastful-donor",
  "wrong-donor",
  "stalling-donor",
  "bomb-donor",
  "complainer",
] as const;

/** These join the default policies only in linear mode, so that other runs keep their seeds. */
export const LINEAR_POLICY_NAMES = ["hoarding-collector", "false-collector"] as const;

/** These join the default policies only with the compact view change. */
export const COMPACT_POLICY_NAMES = ["report-liar", "false-attachments", "false-grounds"] as const;

/** These send the form of the view change that the epoch does not use. Every run may draw them. */
export const OTHER_MODE_POLICY_NAMES = ["other-mode"] as const;

/** Only the runs of the feature "leases" use these. */
export const LEASE_POLICY_NAMES = ["deaf-primary", "misdating-primary"] as const;

export type PolicyName = (
  | typeof POLICY_NAMES
  | typeof LINEAR_POLICY_NAMES
  | typeof COMPACT_POLICY_NAMES
  | typeof OTHER_MODE_POLICY_NAMES
  | typeof LEASE_POLICY_NAMES
)[number];

export const POLICIES: Readonly<Record<PolicyName, PolicyFactory>> = {
  silent,
  "mute-to-some": muteToSome,
  "selective-pre-prepare": selectivePrePrepare,
  "no-view-change": noViewChange,
  censor,
  delay,
  equivocate,
  "equivocate-starve": equivocateThenStarve,
  "double-votes": doubleVotes,
  "wrong-digests": wrongDigests,
  "premature-votes": prematureVotes,
  "view-change-spam": viewChangeSpam,
  "view-change-liar": falseViewChange,
  "new-view-liar": falseNewView,
  replay,
  "status-liar": falseStatus,
  "wrong-roots": wrongRoots,
  "early-checkpoints": earlyCheckpoints,
  "window-exhaustion": windowExhaustion,
  "small-mutations": smallMutations,
  "two-new-views": twoNewViews,
  "new-view-bait": newViewBait,
  favour,
  "slow-primary": slowPrimary,
  "in-the-dark": inTheDark,
  "sequence-gap": sequenceGap,
  "double-assignment": doubleAssignment,
  "stale-requests": staleRequests,
  "forged-requests": forgedRequests,
  "payload-mismatch": payloadMismatch,
  "wrong-clock": wrongClock,
  "wrong-size": wrongSize,
  "empty-batches": emptyBatches,
  usurper,
  withholder,
  phantom,
  "selective-view-change": selectiveViewChange,
  "no-checkpoints": noCheckpoints,
  forger,
  "foreign-epoch": foreignEpoch,
  "time-shift": timeShift,
  "any-mutations": anyMutations,
  byzzfuzz,
  adaptive,
  "forged-certificates": forgedCertificates,
  "unproven-checkpoint": unprovenCheckpoint,
  "swollen-new-view": swollenNewView,
  "boastful-donor": boastfulDonor,
  "wrong-donor": wrongDonor,
  "stalling-donor": stallingDonor,
  "bomb-donor": bombDonor,
  complainer,
  "hoarding-collector": hoardingCollector,
  "false-collector": falseCollector,
  "report-liar": falseReport,
  "false-attachments": falseAttachments,
  "false-grounds": falseGrounds,
  "other-mode": otherMode,
  "deaf-primary": deafPrimary,
  "misdating-primary": misdatingPrimary,
};

/**
 * The policies that alter only messages between runtimes (state pages and compact proposals). Only whole replicas send
 * those.
 */
const WHOLE_REPLICA_ONLY: ReadonlySet<string> = new Set<PolicyName>([
  "wrong-donor",
  "stalling-donor",
  "bomb-donor",
  "phantom",
]);
export const needsWholeReplica = (name: PolicyName | "twins"): boolean => WHOLE_REPLICA_ONLY.has(name);

/**
 * The weights of policies that are chosen more often, because they have an effect only in special conditions
 * (heartbeats, large bundles, or a well-timed view change).
 */
const POLICY_WEIGHTS: Readonly<Partial<Record<PolicyName, number>>> = {
  "empty-batches": 3,
  "hoarding-collector": 6,
  "false-collector": 3,
  "report-liar": 8,
  "false-attachments": 8,
  "false-grounds": 8,
  "other-mode": 4,
  "deaf-primary": 2,
  phantom: 2,
  "new-view-liar": 2,
  "two-new-views": 2,
};
export const weightedPolicies = (names: readonly (PolicyName | "twins")[]): readonly (PolicyName | "twins")[] =>
  names.flatMap((name) => Array.from({ length: name === "twins" ? 2 : (POLICY_WEIGHTS[name] ?? 1) }, () => name));
