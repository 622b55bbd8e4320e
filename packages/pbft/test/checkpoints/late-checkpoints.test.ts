/** A replica whose disk finishes each checkpoint only after the others have certified a later one. */
import { expect, test } from "vitest";
import { castVote, digestOf, prePrepare, statusOf } from "../support/helpers.ts";
import { A, backup, executeTo, only, proveCheckpoint } from "../support/steps.ts";

const WINDOW = { checkpointInterval: 2, logWindow: 8 };

test.each([1, 2])("it keeps voting while its checkpoints are %i behind", (lag) => {
  const b = backup(WINDOW);
  for (let seq = 2; seq <= 164; seq += 2) {
    executeTo(b, seq);
    proveCheckpoint(b, seq);
    if (seq > 2 * lag) b.checkpointed(seq - 2 * lag);
    expect(b.from(0, prePrepare(0, seq + 1, A))).toContainEqual(castVote("prepare", 0, seq + 1, A.digest));
  }
  expect(b.status().stableSeq).toBe(164 - 2 * lag);
});

test("its window still moves when it is further behind than it keeps certificates", () => {
  const b = backup(WINDOW);
  for (let seq = 2; seq <= 200; seq += 2) {
    executeTo(b, seq);
    proveCheckpoint(b, seq);
    if (seq > 40) b.checkpointed(seq - 40);
  }
  expect(b.status().stableSeq).toBeGreaterThan(120);
  expect(b.status().waitingFor.join()).toMatch(/its own checkpoint after \d+: until then it cannot vote/);
});

test.each([20, 22])("the certificates that it skips on its way to checkpoint %i make room for later ones", (first) => {
  const b = backup(WINDOW);
  for (let seq = 2; seq <= 26; seq += 2) {
    executeTo(b, seq);
    proveCheckpoint(b, seq);
    if (seq === 22) b.checkpointed(first);
  }
  b.checkpointed(24);
  expect(b.status().stableSeq).toBe(24);
});

test("it notices that a late checkpoint differs from the certified one", () => {
  const b = backup(WINDOW);
  executeTo(b, 4);
  for (const seq of [2, 4]) proveCheckpoint(b, seq);
  const effects = b.checkpointed(2, digestOf("wrong"));
  expect([only("diverged", effects)[0]?.seq, only("transfer", effects)[0]?.target.seq]).toEqual([2, 4]);
  expect(b.status().stableSeq).toBe(0);
});

test("its peers see from its STATUS when it cannot vote", () => {
  const b = backup(WINDOW);
  executeTo(b, 9);
  for (const [id, executedSeq] of [7, 8].entries()) b.from(id, statusOf({ executedSeq: executedSeq as never }));
  expect(b.status().peers?.map(({ isPastWindow }) => isPastWindow)).toEqual([undefined, true, undefined]);
});
