/** Every fault of `bench faults` must take place in every engine that can have it, within the length that it names. */
import { expect, test } from "vitest";
import { secondsNeeded } from "../src/costs/effect.ts";
import { FAULTS } from "../src/costs/faults.ts";
import { measureService } from "../src/costs/measure.ts";

const PROTOCOLS = ["pbft", "linear", "classic", "raft", "paxos"] as const;
const CASES = Object.entries(FAULTS).flatMap(([name, fault]) =>
  PROTOCOLS.filter((protocol) => fault.only?.includes(protocol) ?? true).map(
    (protocol) => [name, protocol, fault] as const,
  ),
);

test.each(CASES)("%s takes place in %s", { timeout: 120_000 }, async (_, protocol, fault) => {
  const setting = { protocol, distances: 50, load: [{ clients: 1, job: fault.job }], warmUpSeconds: 2 } as const;
  const { effect } = await measureService({ ...setting, fault, seconds: 1, secondsMax: secondsNeeded(fault, setting) });
  expect(effect).toEqual({ tookPlace: "yes" });
});
