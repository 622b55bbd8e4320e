/**
 * Checks, on the effects of a real run, that each record is persisted before the message that depends on it is sent.
 */
import { describe, expect, test } from "vitest";
import type { Effect } from "@narses/core";
import { BOTH_FORMS, Recorded } from "./stage.ts";
import type { ReleaseName } from "../support/old-parameters.ts";

/**
 * Returns a run with every kind of signed message. It has three batches, a checkpoint, a view change with a prepared
 * slot, and one more batch.
 */
function eventful(release: ReleaseName): Recorded {
  const stage = new Recorded(4, { release });
  for (let i = 0; i < 3; i++) stage.order();
  stage.request(0, stage.makeBundle());
  stage.pass(({ message }) => !(message.type === "votes" && message.signed.body.votes[0]?.phase === "commit"));
  stage.drop();
  stage.suspect([0]);
  stage.pass();
  stage.order();
  return stage;
}

/**
 * Checks that each effect matching `isSent` follows a synchronous record matching `durable`. Returns how many matched.
 */
function precedes(
  stage: Recorded,
  isSent: (e: Effect) => boolean,
  durable: (record: Extract<Effect, { type: "persist" }>["record"], sent: Effect) => boolean,
): number {
  let count = 0;
  for (const id of stage.ids) {
    const effects = stage.acts(id);
    effects.forEach((effect, i) => {
      if (!isSent(effect)) return;
      count++;
      expect(effects.slice(0, i).some((e) => e.type === "persist" && !e.lazy && durable(e.record, effect))).toBe(true);
    });
  }
  return count;
}

describe.each(BOTH_FORMS)("the order of persisting and sending (release %s)", (release) => {
  const stage = eventful(release);

  test("(v, n, D) and its payload are durable before PRE-PREPARE is sent", () => {
    expect(
      precedes(
        stage,
        (e) => e.type === "pre-prepare",
        (r, e) =>
          r.type === "pre-prepared" &&
          e.type === "pre-prepare" &&
          r.view === e.view &&
          r.seq === e.seq &&
          r.digest === e.digest &&
          r.batch?.digest === e.digest,
      ),
    ).toBeGreaterThan(3);
  });

  test("the accepted (v, n, D) and its payload are durable before PREPARE is sent", () => {
    expect(
      precedes(
        stage,
        (e) => e.type === "vote" && e.vote.phase === "prepare",
        (r, e) =>
          r.type === "pre-prepared" &&
          e.type === "vote" &&
          r.view === e.vote.view &&
          r.seq === e.vote.seq &&
          r.digest === e.vote.digest &&
          r.batch !== undefined,
      ),
    ).toBeGreaterThan(9);
  });

  test("the prepared certificate is durable before COMMIT is sent", () => {
    expect(
      precedes(
        stage,
        (e) => e.type === "vote" && e.vote.phase === "commit",
        (r, e) =>
          r.type === "prepared" &&
          e.type === "vote" &&
          r.certificate.prePrepare.body.view === e.vote.view &&
          r.certificate.prePrepare.body.seq === e.vote.seq &&
          r.certificate.prePrepare.body.digest === e.vote.digest,
      ),
    ).toBeGreaterThan(12);
  });

  test("the departure from the view and the certificates P are durable before VIEW-CHANGE is sent", () => {
    expect(
      precedes(
        stage,
        (e) => e.type === "view-change",
        (r, e) =>
          r.type === "view-left" &&
          e.type === "view-change" &&
          r.view === e.view &&
          r.prepared === e.prepared &&
          r.stable === e.stable,
      ),
    ).toBeGreaterThanOrEqual(3);
  });

  test("V is durable before NEW-VIEW is sent, and NEW-VIEW is durable before the first vote in its view", () => {
    expect(
      precedes(
        stage,
        (e) => e.type === "new-view",
        (r, e) =>
          r.type === "new-view" && e.type === "new-view" && r.view === e.view && r.viewChanges === e.viewChanges,
      ),
    ).toBe(1);
    expect(
      precedes(
        stage,
        (e) => e.type === "vote" && e.vote.view > 0,
        (r, e) => r.type === "new-view" && e.type === "vote" && r.view === e.vote.view && r.signed !== undefined,
      ),
    ).toBeGreaterThan(6);
  });

  test("CHECKPOINT is sent only after the runtime reports that the state is durable", () => {
    const held = new Recorded(4, { release, holdCheckpoints: true });
    for (let i = 0; i < 2; i++) held.order();
    expect(held.acts(0).some((e) => e.type === "checkpoint")).toBe(false);
    held.checkpointDurable(0);
    expect(held.acts(0).filter((e) => e.type === "checkpoint")).toHaveLength(1);
    expect(held.disks[0]?.snapshot.seq).toBe(2);
  });

  test("the checkpoint proof is durable before the log is truncated", () => {
    expect(
      precedes(
        stage,
        (e) => e.type === "truncate",
        (r, e) => r.type === "stable" && e.type === "truncate" && r.stable.seq === e.seq,
      ),
    ).toBeGreaterThanOrEqual(4);
  });

  test("commit records are written lazily, because replies do not have to wait for them", () => {
    for (const id of stage.ids) {
      const committed = stage
        .acts(id)
        .flatMap((e) => (e.type === "persist" && e.record.type === "committed" ? [e.lazy] : []));
      expect(committed.length).toBeGreaterThan(2);
      expect(committed).not.toContain(false);
    }
  });
});
