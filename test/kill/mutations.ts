/** The list of all mutants. */
import { ABANDON_MUTATIONS } from "./abandon-mutations.ts";
import { AGE_MUTATIONS } from "./age-mutations.ts";
import { EPOCH_MUTATIONS } from "./epoch-mutations.ts";
import { HISTORY_MUTATIONS } from "./history-mutations.ts";
import { LEASE_MUTATIONS } from "./lease-mutations.ts";
import { LINEAR_MUTATIONS } from "./linear-mutations.ts";
import { WORK_MUTATIONS } from "./work-mutations.ts";
import { MIRROR_MUTATIONS } from "./mirror-mutations.ts";
import { MODEL_MUTATIONS } from "./model-mutations.ts";
import type { Mutation } from "./mutation.ts";
import { PARTY_MUTATIONS } from "./party-mutations.ts";
import { PHASE_MUTATIONS } from "./phase-mutations.ts";
import { STATE_MUTATIONS } from "./state-mutations.ts";
import { QUORUM_MUTATIONS } from "./quorum-mutations.ts";

export const MUTATIONS: readonly Mutation[] = [
  ...QUORUM_MUTATIONS,
  ...PHASE_MUTATIONS,
  ...EPOCH_MUTATIONS,
  ...AGE_MUTATIONS,
  ...LEASE_MUTATIONS,
  ...MIRROR_MUTATIONS,
  ...WORK_MUTATIONS,
  ...PARTY_MUTATIONS,
  ...HISTORY_MUTATIONS,
  ...LINEAR_MUTATIONS,
  ...STATE_MUTATIONS,
  ...ABANDON_MUTATIONS,
  ...MODEL_MUTATIONS,
];
