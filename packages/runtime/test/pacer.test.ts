import { expect, test } from "vitest";
import { replicaId, TODAYS_PARAMETERS } from "@narses/core";
import type { PeerState } from "@narses/network";
import { Pacer, type Payload } from "../src/loop/pacer.ts";

const PEER = replicaId(1);
const payload = (type: Payload["type"], name: string = type): Payload => ({ type, name, bytes: 25_000 });

function paced() {
  const link = { replica: PEER, queuedBytes: 0 };
  return { link, pacer: new Pacer({ peers: () => [link as PeerState] }, TODAYS_PARAMETERS) };
}

test("a payload is repeated after its time on a slow link, and the wait doubles up to eight seconds", () => {
  const { pacer } = paced();
  const waits = Array.from({ length: 7 }, () => {
    pacer.sent(PEER, payload("batch"));
    expect(pacer.isOnItsWay(replicaId(2), payload("batch"))).toBe(false);
    let ticks = 0;
    for (; pacer.isOnItsWay(PEER, payload("batch")); ticks++) pacer.tick();
    return ticks;
  });
  expect(waits).toEqual([40, 80, 160, 320, 640, 800, 800]);
});

test("a new view ends the wait for bundles, and a broken connection ends every wait", () => {
  const { pacer } = paced();
  const both = [payload("forward"), payload("decision")];
  for (const one of both) pacer.sent(PEER, one);
  pacer.forgetBundles();
  expect(both.map((one) => pacer.isOnItsWay(PEER, one))).toEqual([false, true]);
  pacer.forget(PEER);
  expect(both.map((one) => pacer.isOnItsWay(PEER, one))).toEqual([false, false]);
});

test("a queue that outlasts a tick admits only the first copy of a bundle or a view change", () => {
  const { pacer, link } = paced();
  const types = ["batch", "pre-prepare", "decision", "forward", "new-view"] as const;
  const admitted = () => types.filter((type) => pacer.hasRoom(PEER, payload(type)));
  pacer.sent(PEER, payload("forward", "earlier"));
  link.queuedBytes = 1 << 20;
  expect(admitted()).toEqual(types);
  pacer.tick();
  expect(admitted()).toEqual(["forward", "new-view"]);
  expect(pacer.hasRoom(PEER, payload("forward", "earlier"))).toBe(false);
  link.queuedBytes = 0;
  pacer.tick();
  expect(admitted()).toEqual(types);
});

test("a peer that keeps asking for decisions gets about half of a narrow link", () => {
  const { pacer, link } = paced();
  let busyTicks = 0;
  for (let tick = 0; tick < 10_000; tick++) {
    if (pacer.hasRoom(PEER, payload("decision"))) {
      pacer.sent(PEER, payload("decision", `${tick}`));
      link.queuedBytes += 4 << 20;
    }
    if (link.queuedBytes > 0) busyTicks++;
    link.queuedBytes = Math.max(0, link.queuedBytes - 25_000);
    pacer.tick();
  }
  expect(busyTicks / 10_000).toBeCloseTo(0.5, 1);
});
