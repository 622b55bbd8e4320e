/** Kills real replicas under load while they clean their page logs. `NARSES_E2E=full` makes 200 kills. */
import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { hasher } from "@narses/crypto";
import { openStateStore, scrubPages } from "@narses/storage";
import { expect, onTestFinished, test } from "vitest";
import { reservePorts } from "../support/ports.ts";
import { CLEANING_MOMENTS } from "./cleaning-kills.ts";
import { makeHomes } from "./homes.ts";
import { Seats } from "./seats.ts";
import { Steady } from "./steady.ts";

const N = 4;
const KILLS = process.env["NARSES_E2E"] === "full" ? 200 : 16;
const ACCOUNTS = 300;

/** Reads every page of a copy, because the replica would repair a loss from its peers. Returns the durable slot. */
async function checkedSeq(home: string): Promise<number> {
  const directory = join(home, "copy");
  cpSync(join(home, "data", "state"), directory, { recursive: true });
  const state = await openStateStore({ directory, hasher, mustExist: true });
  for await (const bytes of scrubPages(state)) expect(bytes).toBeGreaterThan(0);
  await state.close();
  rmSync(directory, { recursive: true });
  return state.durableSeq;
}

test("replicas that are killed while they clean lose no page and no operation", { timeout: 1_800_000 }, async () => {
  const parameters = { checkpointInterval: 4, logWindow: 16, pipelineDepth: 2, backoffExponentMax: 2 };
  const seats = await Seats.of(await makeHomes({ listen: await reservePorts(N), parameters }));
  onTestFinished(() => seats.stop());
  const lives = seats.homes.homes.map(async (home, id) => {
    let durable = 0;
    for (let kill = 0; kill < KILLS / N; kill++) {
      const { how, output } = await seats.spawn(id, undefined, CLEANING_MOMENTS[(id + kill) % CLEANING_MOMENTS.length])
        .ended;
      expect(how, output).toBe("SIGKILL");
      const seq = await checkedSeq(home);
      expect(seq).toBeGreaterThanOrEqual(durable);
      durable = seq;
    }
    await seats.spawn(id).ready;
  });
  let round = 0;
  const load = new Steady(() => {
    const [byte = 0] = hasher.sha256(Buffer.from(String(++round)));
    return seats.add({ first: Math.floor((ACCOUNTS * byte) / 256), count: 20, bytes: 8_000 + 4 * (round % 100) });
  });
  await Promise.all(lives);
  await load.stop();
  expect(await seats.acknowledged()).toEqual(Array.from({ length: seats.submitted }, (_, i) => i + 1));
  await seats.oneHead();
  process.stdout.write(`${KILLS} kills during cleaning lost none of ${seats.submitted} operations\n`);
});
