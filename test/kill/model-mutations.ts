/**
 * The twin in the engine of each mutant of the model. test/model-twins.test.ts catches every twin with a script, and
 * `pnpm sim:kill` also hunts those that random seeds find quickly.
 */
import { edit, type Edit, type Mutation } from "./mutation.ts";

const inPbft = (file: string, find: string, replace: string): Edit => edit(`pbft/src/${file}.ts`, find, replace);

export const MODEL_TWINS: Readonly<Record<string, readonly Edit[]>> = {
  "votes-twice": [
    inPbft(
      "normal-case/pre-prepare",
      "known.view === body.view) return",
      "known.view === body.view && known.digest === body.digest) return",
    ),
    inPbft("normal-case/pre-prepare", "held.view < body.view", "held.view <= body.view"),
  ],
  "votes-without-new-view": [
    inPbft("normal-case/pre-prepare", "if (!r.active) return fail(", "if (false) return fail("),
  ],
  "votes-in-a-skipped-slot": [
    inPbft(
      "normal-case/pre-prepare",
      "body.seq <= r.newViewMaxSeq;",
      "body.seq <= r.newViewMaxSeq && body.seq > r.base;",
    ),
  ],
  "ignores-the-carried-digest": [inPbft("view-change/new-view", "|| pp.digest !== expected.digest", "")],
  "commits-after-leaving": [
    inPbft(
      "normal-case/vote",
      "!r.active || proposal === undefined || proposal.view !== r.view",
      "proposal === undefined",
    ),
    inPbft(
      "normal-case/vote",
      "slot.prepared?.prePrepare.body.view === r.view",
      "slot.prepared?.prePrepare.body.view === proposal.view",
    ),
  ],
  "omits-slots-decided-out-of-order": [
    inPbft(
      "view-change/view-change",
      "if (slot.seq <= done)",
      "if (slot.seq <= done || (slot.seq > r.handed && slot.committed))",
    ),
  ],
  "reports-an-older-certificate": [
    inPbft("normal-case/vote", "slot.prepared = certificate;", "slot.prepared ??= certificate;"),
  ],
  "too-few-reports": [
    inPbft("view-change/new-view", "senders.size < strong(r)", "senders.size < strong(r) - 1"),
    inPbft("view-change/new-view", "others.length + 1 < strong(r)", "others.length + 2 < strong(r)"),
  ],
  "base-needs-two-reports": [
    inPbft("view-change/selection", "reportOf(vc).done)", "reportOf(vc).done).sort((a, b) => b - a).slice(1)"),
  ],
  "drops-an-unproven-claim": [
    inPbft(
      "view-change/backing",
      "highestClaims(viewChanges.map(({ body }) => body))",
      "highestClaims(viewChanges.map(({ body }) => body)).filter(([seq]) => bestCertificates(certificates, 0).has(seq))",
    ),
  ],
  "accepts-an-older-certificate": [inPbft("view-change/backing", "shownView < claimedView", "false")],
  "trusts-the-primary": [inPbft("view-change/backing", "if (problem !== undefined) return problem;", "")],
  "rejoins-in-its-old-view": [inPbft("restart/amnesia", "r.view <= floor.view", "false")],
  "rejoins-below-the-base": [
    inPbft("restart/amnesia", "(isCompact(r) ? r.executed : r.stable.seq) < r.base", "false"),
    inPbft("restart/amnesia", "r.rejoinedBase = r.base;", ""),
  ],
  "rejoins-without-certificates": [inPbft("restart/amnesia", "seq <= r.newViewMaxSeq; seq++", "false; seq++")],
};

const HUNTED: readonly string[] = [
  "votes-without-new-view",
  "commits-after-leaving",
  "omits-slots-decided-out-of-order",
  "reports-an-older-certificate",
  "too-few-reports",
  "base-needs-two-reports",
];

export const MODEL_MUTATIONS: readonly Mutation[] = HUNTED.map((name) => ({
  name: `the twin of the model's ${name}`,
  edits: MODEL_TWINS[name] ?? [],
  seedsMax: 200,
  faults: ["network", "all"],
  oracle: "model",
  options: { n: 4, changes: 0, oracles: ["model"] },
}));
