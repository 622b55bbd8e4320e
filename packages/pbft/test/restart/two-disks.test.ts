/**
 * Tests the loss of a second disk while the first replica with amnesia knows its floor but does not vote yet. The
 * operator follows the advice of `why`.
 */
import { expect, test } from "vitest";
import { createEngine } from "../../src/index.ts";
import { configOf, digestOf, recoveredOf, tools, WALL_MS } from "../support/helpers.ts";
import { Net } from "../support/net.ts";

const parameters = { requestTimeoutTicks: 20, disconnectTimeoutTicks: 15 };
/** Restarts replica `id` with its `amnesia` records, as with `--rejoin --trust-survivors`. */
function again(net: Net, id: number, since: number): void {
  const log = net.effects.flatMap(({ id: of, tick, effect }) =>
    of === id && tick >= since && effect.type === "persist" && effect.record.type === "amnesia" ? [effect.record] : [],
  );
  net.executed[id]?.splice(0);
  net.engines[id] = createEngine(configOf(id, 4, { statusIntervalTicks: 5, ...parameters }), tools, {
    ...recoveredOf(0, ...log),
    memory: { nonce: digestOf(`again ${id} ${net.tick}`), trustSurvivors: true },
  });
  net.input(id, { type: "start", wallMs: WALL_MS + net.tick * 10 });
}
const story = (first: number, second: number, apart: number) => (): void => {
  const net = new Net({ parameters });
  for (let i = 0; i < 5; i++) {
    net.request(`r${i}`);
    net.run(10);
  }
  const since = net.tick;
  net.rejoin(first);
  net.run(apart);
  net.rejoin(second);
  net.run(300);
  expect(net.status(second).silence?.survivors).toMatchObject({
    have: [0, 1, 2, 3].filter((id) => id !== first && id !== second),
  });
  again(net, first, since);
  again(net, second, since);
  const all = (): boolean => net.ids.every((id) => net.status(id).active && net.status(id).silence === undefined);
  const took = net.run(20_000, all);
  expect(net.ids.map((id) => net.status(id).silence?.reason)).toEqual([undefined, undefined, undefined, undefined]);
  expect(took).toBeLessThan(20_000);
  net.agree();
};
test("the cluster recovers when both disks are lost at once", story(1, 2, 0));
test("the cluster recovers when the replica with the higher id loses its disk first", story(2, 1, 10));
test("the cluster recovers when the replica with the lower id loses its disk first", story(1, 2, 10));
