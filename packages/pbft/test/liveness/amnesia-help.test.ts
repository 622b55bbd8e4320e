/** Tests for how long a backup changes views on behalf of a peer with amnesia that is still fetching the state. */
import { expect, test } from "vitest";
import { seqNum, TODAYS_PARAMETERS, view } from "@narses/core";
import { type Bench, statusOf, WALL_MS } from "../support/helpers.ts";
import { backup, enter, stabilise } from "../support/steps.ts";

const PEER = 2;
const PARAMETERS = { ...TODAYS_PARAMETERS, checkpointInterval: 2, logWindow: 4, pipelineDepth: 2 };

const amnesiaOf = (b: Bench, stableSeq: number) =>
  statusOf({ view: view(b.status().view), stableSeq: seqNum(stableSeq), viewChanges: Uint8Array.of(1 << PEER) });

/** Returns replica 3 with a stable checkpoint at slot 6. It has heard of the amnesia in view `heardIn`. */
function backupIn(current: number, heardIn: number, meanwhile = statusOf({ active: false })): Bench {
  const b = backup(PARAMETERS);
  for (const seq of [2, 4, 6]) stabilise(b, seq);
  enter(b, heardIn, [], 6);
  b.from(PEER, amnesiaOf(b, 0));
  enter(b, current, [], 6);
  b.from(PEER, meanwhile);
  return b;
}

/** Lets the peer ask for a whole term. Returns whether the backup complains on its behalf. */
function isHelped(b: Bench, stableSeq: number): boolean {
  for (let ticks = 0; ticks < 1_050; ticks += 10) {
    b.from(PEER, amnesiaOf(b, stableSeq));
    b.step({ type: "tick", wallMs: WALL_MS, ticks: 10 });
  }
  return b.status().complaint?.code === "PEERS_CANNOT_VOTE";
}

test("a peer that is more than a log window behind gets f + 2 views, and no more", () => {
  expect(isHelped(backupIn(4, 2), 0)).toBe(true);
  expect(isHelped(backupIn(4, 1), 0)).toBe(false);
});

test("a peer that still cannot vote after it has caught up gets a further view", () => {
  const b = backupIn(4, 1);
  expect(isHelped(b, 0)).toBe(false);
  expect(isHelped(b, 2)).toBe(true);
});

test("a peer that has voted since its last amnesia gets its views again", () => {
  expect(isHelped(backupIn(4, 1, statusOf({ view: view(4) })), 0)).toBe(true);
});
