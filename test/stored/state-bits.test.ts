/**
 * The home of a cluster with `stateBits: 20` must keep opening, also with pages that are ahead of its checkpoint,
 * with blocks that repeat the root of that checkpoint, and with the page log.
 */
import { spawnSync } from "node:child_process";
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { hasher } from "@narses/crypto";
import { dryStart, loadHome } from "@narses/host";
import { openStateStore, scrubPages } from "@narses/storage";
import { silentLogger, startReplica } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { LevelBackend, openStateDatabase } from "../../packages/storage/src/state/level-backend.ts";
import { reservePorts } from "../support/ports.ts";
import { rules } from "./rules.ts";
import { eventually } from "../support/wait.ts";
import { temporaryDirectory } from "../support/directories.ts";

/** As `make-state-bits.ts` printed them. */
const SAMPLES = Object.entries({
  "state-bits-1": {
    clusterId: "888ba1227d2cb3d619ebfec76f19da1a17e1031dfec9c839fbc0d4c0f27d4314",
    head: { seq: 26, stateRoot: "caca93475eef690f930c032c1c340ecb0c04df3a518f715a2beb7c647ee86bb2" },
  },
  "checkpoint-roots-1": {
    clusterId: "beb57b0c85e46b09f42b6523f2aba511c9c4c67078ca354d47a99c2296faed74",
    head: { seq: 26, block: "5fdec683a22769c8e4dfeccff57dcbcfa239392aec658025cccd7efded769969" },
  },
  "page-log-1": {
    clusterId: "8c0d96b0353f407c698cee44211fb28476281d9f2161b9d696626320d257e3d2",
    head: { seq: 26, block: "042be2506812eb8ca1f2ed59a29293317ea95b9d1e834b5c86b145c3e054523c" },
  },
});

async function undoPagesIn(directory: string): Promise<number> {
  const backend = new LevelBackend(await openStateDatabase({ directory }));
  let count = 0;
  for await (const _page of backend.undoPages()) count++;
  await backend.close();
  return count;
}

function homeOf(name: string): string {
  const directory = temporaryDirectory();
  const archive = fileURLToPath(new URL(`${name}.tar.gz`, import.meta.url));
  expect(spawnSync("tar", ["xzf", archive, "-C", directory]).status).toBe(0);
  return join(directory, "cluster/replica-0");
}

test("without the room for the page log, a start and its dry run refuse, and a later start moves the state", async () => {
  const [name, sample] = SAMPLES[0] ?? expect.unreachable();
  const home = homeOf(name);
  const pageFiles = () => readdirSync(join(home, "data/state")).filter((file) => file.endsWith(".pages"));
  const listen = [`/ip4/127.0.0.1/tcp/${String((await reservePorts(1))[0])}`];
  const reserve = (diskReserveBytes: number) =>
    writeFileSync(join(home, "replica.json"), JSON.stringify({ replica: 0, listen, diskReserveBytes }));
  const start = () => startReplica({ home, app: rules, logger: silentLogger });

  reserve(2 ** 50);
  const refusal = { code: "DISK_FAILED", data: { neededBytes: expect.any(Number), freeBytes: expect.any(Number) } };
  await expect(dryStart(await loadHome(home), rules)).rejects.toMatchObject(refusal);
  await expect(start()).rejects.toMatchObject(refusal);

  reserve(0);
  expect(await dryStart(await loadHome(home), rules)).toBeUndefined();
  expect(pageFiles()).toEqual([]);
  const replica = await start();
  onTestFinished(() => replica.stop());
  expect(pageFiles()).not.toEqual([]);
  await eventually(() => expect(replica.status()).toMatchObject(sample));
});

test.each(SAMPLES)("the sample %s opens at its checkpoint, and reaches the same head again", async (name, sample) => {
  const home = homeOf(name);
  expect(await undoPagesIn(join(home, "data/state"))).toBeGreaterThan(0);
  const state = await openStateStore({ directory: join(home, "data/state"), hasher });
  expect([state.bucketBits, state.durableSeq]).toEqual([20, 16]);
  for await (const bytes of scrubPages(state)) expect(bytes).toBeGreaterThan(0);
  await state.close();

  const listen = [`/ip4/127.0.0.1/tcp/${String((await reservePorts(1))[0])}`];
  writeFileSync(join(home, "replica.json"), JSON.stringify({ replica: 0, listen }));
  const replica = await startReplica({ home, app: rules, logger: silentLogger });
  onTestFinished(() => replica.stop());
  await eventually(() => expect(replica.status()).toMatchObject(sample));
});
