/** Tests who repeats the messages of a view change in a large cluster. */
import type { Envelope } from "@narses/simulator";
import { expect, test } from "vitest";
import { BOTH_FORMS, Recorded } from "../papers/stage.ts";
import type { ReleaseName } from "../support/old-parameters.ts";

const N = 13;
const LAST = N - 1;
const parameters = { requestTimeoutTicks: 20, statusIntervalTicks: 4, viewChangeTimeoutTicks: 1_000 };

/** Crashes the primary while a request waits, and lets 100 ticks pass. Returns the messages that were lost. */
function failOver(isLost: (envelope: Envelope) => boolean, release: ReleaseName = "current") {
  const stage = new Recorded(N, { release, parameters });
  const backups = stage.ids.slice(1);
  const bundle = stage.makeBundle();
  const lost: Envelope[] = [];
  stage.pass();
  stage.crash(0);
  for (const id of backups) stage.request(id, bundle);
  for (let tick = 0; tick < 100; tick++) {
    for (const id of backups) stage.tick(id);
    stage.pass((envelope) => !isLost(envelope));
    lost.push(...stage.inFlight.filter(isLost));
    stage.drop();
  }
  return { stage, lost };
}

const authorOf = ({ message }: Envelope) => ("signed" in message ? message.signed.body.sender : undefined);

test.each(["view-change", "new-view"])("the peers together repeat a %s no more often than its author", (type) => {
  const { lost } = failOver(({ to, message }) =>
    type === "view-change" && message.type === "new-view" ? true : to === LAST && message.type === type,
  );
  const author = type === "new-view" ? 1 : 2;
  const copies = lost.filter((envelope) => envelope.message.type === type && authorOf(envelope) === author);
  const relayed = copies.filter(({ from }) => from !== author).length;
  expect(relayed).toBeGreaterThan(0);
  expect(relayed).toBeLessThanOrEqual(copies.length - relayed);
});

test.each([2, 6, 11])("a replica enters the new view even if only replica %i passes the NEW-VIEW on", (helper) => {
  const { stage } = failOver(({ from, to, message }) => to === LAST && message.type === "new-view" && from !== helper);
  expect(stage.shell(LAST).status()).toMatchObject({ view: 1, active: true });
});

test.each(BOTH_FORMS)("the others relay a VIEW-CHANGE whose author cannot reach the new primary (%s)", (release) => {
  const { stage } = failOver(
    (envelope) => envelope.to === 1 && envelope.message.type === "view-change" && envelope.from === authorOf(envelope),
    release,
  );
  expect(stage.executed(LAST)).toEqual([1]);
});
