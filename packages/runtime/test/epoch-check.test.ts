/** Tests which clients must show that they have read the epoch, and what they get until then. */
import { OLDEST_PEER, RELEASE, type ClientConnection, type ClientMessage } from "@narses/core";
import { encodePayload } from "@narses/wire";
import { expect, test, vi } from "vitest";
import { clusterOf } from "../../execution/test/support/members.ts";
import { EpochCheck } from "../src/access/epoch-check.ts";

const connectionOf = (release: string = OLDEST_PEER): ClientConnection => ({ label: "a", release, send: () => true });
const BUNDLE = { type: "request" } as ClientMessage;
const FRAME = Uint8Array.of(1);
const call = (method: string, params: unknown = {}): ClientMessage => ({
  type: "call",
  id: 1,
  method,
  params: encodePayload(params),
});

function checkIn(epoch: number) {
  const readAgain = vi.fn();
  const epochs = { first: { cluster: clusterOf(4) } } as never;
  return { check: new EpochCheck({ epoch, epochs, refuse: vi.fn(), readAgain }), readAgain };
}

test.each([
  ["a bundle", BUNDLE],
  ["a call for data", call("events")],
])("%s waits until its client shows the epoch, and a slow client is served once it does", (_, message) => {
  const { check, readAgain } = checkIn(1);
  const [quick, slow] = [connectionOf(), connectionOf()];
  for (const connection of [quick, slow]) expect(check.holds(connection, call("session"), FRAME)).toBe(false);
  expect(check.holds(quick, message, FRAME)).toBe(true);
  for (const params of [null, { after: "1" }, { after: 0 }]) check.holds(quick, call("epochs", params), FRAME);
  expect(readAgain).not.toHaveBeenCalled();
  check.holds(quick, call("epochs", { after: 1 }), FRAME);
  expect(readAgain).toHaveBeenCalledExactlyOnceWith(quick, FRAME);

  while (check.needsTicks()) check.tick();
  expect([check.holds(slow, message, FRAME), check.refusal(slow, message)?.code]).toEqual([false, "CLIENT_OUTDATED"]);
  expect(check.refusal(slow, call("epochs"))).toBeUndefined();
  check.holds(slow, call("epochs", { after: 1 }), FRAME);
  expect(check.refusal(slow, message)).toBeUndefined();
});

test("only a client of an older release must show an epoch, and nobody must show the first", () => {
  const waits = (epoch: number, release: string) => checkIn(epoch).check.holds(connectionOf(release), BUNDLE, FRAME);
  expect([OLDEST_PEER, RELEASE, "0.10"].map((release) => waits(1, release))).toEqual([true, false, false]);
  expect(waits(0, OLDEST_PEER)).toBe(false);
});

test("a replica that hands over its blocks is left alone, because it could not answer", () => {
  expect(checkIn(1).check.holds(connectionOf(), call("hand-over"), FRAME)).toBe(false);
});

test("the waiting frames are bounded, and a closed connection frees its share", () => {
  const { check } = checkIn(1);
  const [flooder, other] = [connectionOf(), connectionOf()];
  const frame = new Uint8Array(1 << 20);
  expect(Array.from({ length: 40 }, () => check.holds(flooder, BUNDLE, frame)).filter(Boolean)).toHaveLength(15);
  check.forget(flooder);
  expect(check.holds(other, BUNDLE, frame)).toBe(true);
});
