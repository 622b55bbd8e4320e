/** Tests what strangers and slow clients can do to the check and the table of old clients. */
import { epoch, fromHex, type ClientConnection, type ClientId } from "@narses/core";
import { hasher } from "@narses/crypto";
import { clientIdOf, encodePayload } from "@narses/wire";
import { expect, test, vi } from "vitest";
import { clusterOf } from "../../execution/test/support/members.ts";
import { EpochCheck } from "../src/old-clients/epoch-check.ts";
import { OLD_CLIENTS_MAX, Sightings } from "../src/old-clients/sightings.ts";

const oldConnection = (): ClientConnection => ({ label: "old", release: null, send: () => true });

function checkAfterUpgrade() {
  const first = { ...clusterOf(4), parameters: {} };
  const next = { ...first, epoch: epoch(1), parameters: { executionVersion: 2 } };
  const epochs = { first: { cluster: first }, of: () => ({ cluster: next }) } as never;
  const readAgain = vi.fn();
  const check = new EpochCheck({ epoch: 1, epochs, refuse: vi.fn(), readAgain });
  const call = (connection: ClientConnection, method: string, params: unknown = {}) =>
    check.onCall(connection, { type: "call", id: 1, method, params: encodePayload(params) });
  return { check, readAgain, call };
}

test("a bundle waits until its client shows the epoch, and a slow client is served once it does", () => {
  const { check, readAgain, call } = checkAfterUpgrade();
  const [quick, slow] = [oldConnection(), oldConnection()];
  for (const connection of [quick, slow]) call(connection, "session");
  expect(check.holds(quick, Uint8Array.of(1))).toBe(true);
  for (const params of [null, { after: "1" }, { after: 0 }]) call(quick, "epochs", params);
  expect(readAgain).not.toHaveBeenCalled();
  call(quick, "epochs", { after: 1 });
  expect(readAgain).toHaveBeenCalledExactlyOnceWith(quick, Uint8Array.of(1));
  while (check.needsTicks()) check.tick();
  expect([check.holds(slow, Uint8Array.of(2)), check.refusal(slow)?.code]).toEqual([false, "CLIENT_OUTDATED"]);
  call(slow, "epochs", { after: 1 });
  expect([check.refusal(slow), check.isBehind(slow)]).toEqual([undefined, false]);
});

test("the waiting bundles are bounded, and a closed connection frees its share", () => {
  const { check, call } = checkAfterUpgrade();
  const [flooder, other] = [oldConnection(), oldConnection()];
  for (const connection of [flooder, other]) call(connection, "session");
  const frame = new Uint8Array(1 << 20);
  expect(Array.from({ length: 40 }, () => check.holds(flooder, frame)).filter(Boolean)).toHaveLength(15);
  check.forget(flooder);
  expect(check.holds(other, frame)).toBe(true);
});

test("a flood of strangers displaces no listed key, and a client is forgotten a day after it has left", () => {
  const key = "ab".repeat(32);
  let nowMs = 0;
  const sightings = new Sightings({ cluster: { clientKeys: [key] }, hasher, nowMs: () => nowMs, isBehind: () => true });
  const listed = oldConnection();
  sightings.named(listed, clientIdOf(hasher, fromHex(key)), false);
  sightings.forget(listed);
  for (let i = 0; i < 1_000; i++) sightings.named(oldConnection(), String(i) as ClientId, true);
  nowMs = 5_000;
  expect(sightings.report()).toHaveLength(OLD_CLIENTS_MAX);
  expect(sightings.report()[0]).toMatchObject({ key, isBehind: true, agoMs: 5_000 });
  nowMs = 25 * 3_600_000;
  expect(sightings.report().filter((each) => each.key === key)).toEqual([]);
});
