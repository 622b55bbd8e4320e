/** An archive keeps the whole history while every replica prunes it, and trusts no single replica. */
import fs, { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { fileURLToPath } from "node:url";
import { Epochs, type Client } from "@narses/client";
import { loadCluster } from "@narses/host";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { fetchNew } from "../../admin/src/archive/fetch.ts";
import { archiveOpener, readArchive } from "../../admin/src/archive/files.ts";
import { withConnection } from "../src/connection.ts";
import { until } from "../../../test/support/wait.ts";
import { flipByte, Site } from "./site.ts";
import { Child } from "../../../test/support/processes.ts";

let site: Site;
beforeEach(() => void (site = new Site()));
afterEach(() => site.close());

const archive = "archive @history --cluster @first.json";
const verify = "verify chain --archive @history --cluster @first.json --app @app.mjs";
const FIRST = "history/000000000000000.blocks";

test("an archive survives a reconfiguration, an outage and kill -9, reports a gap, and verifies offline", async () => {
  await site.createCluster(
    { parameters: { checkpointInterval: 2, logWindow: 4 } },
    { keepBlocks: { blocks: 60, archive: "none" } },
  );
  const main = fileURLToPath(new URL("../../narses/bin/narses.js", import.meta.url));
  const child = new Child(process.execPath, [main, ...site.argv(`${archive} --follow --every 1 --timeout 3`)]);
  const cluster = await loadCluster(site.path("first.json"));
  const has = ({ seq }: { readonly seq: number }): Promise<unknown> =>
    until(() =>
      readArchive(site.path("history"), cluster).then(
        ({ last }) => last >= seq,
        () => false,
      ),
    );
  await has(await site.submit("old", 24, "x".repeat(200_000)));
  const closed = readFileSync(site.path(FIRST));
  await site.expectOutput(archive, 3, new RegExp(`another .archive. writes .*process ${String(child.process.pid)}`));
  await site.stop();
  await until(() => child.stderr.includes("NOT_CONNECTED"));
  await site.start("old");
  await site.change("old", "--set requestTimeoutTicks=7000");
  await site.ok("submit 0 --dir @old --receipt @receipt");
  await has(await site.submit("old", 50));
  await child.kill();
  writeFileSync(site.path(`${FIRST}.part`), "half a file");
  const { seq } = await site.submit("old", 50);
  await until(() => site.replicas.every((replica) => replica.status().prunedSeq));
  expect(await site.ok(archive)).toMatchObject({ first: 0, last: seq, added: 50 });
  expect(await site.ok(archive)).toMatchObject({ added: 0 });
  expect(readdirSync(site.path("history")).filter((name) => name.includes(".blocks"))).toHaveLength(2);
  expect(readFileSync(site.path(FIRST)).equals(closed)).toBe(true);

  await site.expectOutput(
    "archive @late --dir @old --follow",
    3,
    /blocks 1 to \d+ are not in the archive, and all replicas have pruned them.*--from/,
  );
  await site.ok("archive @late --dir @old --from 100");
  await site.expectOutput(`${archive} --from 100`, 2, /begins at block 0/);
  await site.expectOutput("archive @old --dir @old", 3, /is not an archive and contains other files/);
  await site.stop();
  expect(await site.ok(`${verify} --receipt @receipt`)).toMatchObject({ blocks: seq + 1, executed: true });
  await site.expectOutput("verify chain --archive @late --dir @old", 0, /blocks 1 to 99: the archive began after them/);
  flipByte(site.path(FIRST), 500_000);
  await site.expectOutput(verify, 6, /0\.blocks: block 3, which starts at byte \d+, is damaged/);
  renameSync(site.path(FIRST), site.path("aside"));
  await site.expectOutput(verify, 6, /blocks 0 to 21 are missing/);
});

/** Keeps a correct replica from delivering the first blocks before the forger does. */
const holdBackGenesis = (params: unknown): Promise<void> =>
  (params as { seq?: number } | undefined)?.seq === 0 ? new Promise(() => undefined) : Promise.resolve();

test("a state root forged by one replica is not archived, although the block's certificate is valid", async () => {
  await site.createCluster();
  const { seq } = await site.submit("old", 3);
  mkdirSync(site.path("history"));
  let printed = "";
  const stream = { write: (text: string) => (printed += text) };
  await withConnection(
    { dir: site.path("old"), timeout: 60 },
    { anonymous: true, replicasNeeded: 4 },
    async ({ client, epochs }) => {
      const { codec } = epochs.current;
      const call: Client["call"] = async (replica, method, params) => {
        if (replica !== 0 && printed === "") await holdBackGenesis(params);
        const answer = await client.call(replica, method, params);
        const block = replica === 0 && answer instanceof Uint8Array ? codec.decodeBlock(answer) : undefined;
        return block?.header.seq === seq
          ? codec.encodeBlock({ ...block, header: { ...block.header, stateRoot: block.header.parent } })
          : answer;
      };
      const round = {
        client: { call } as Client,
        epochs,
        onProblem: stream.write,
        signal: new AbortController().signal,
        open: archiveOpener(site.path("history"), epochs),
      };
      const ofTwo: Client["call"] = (to, ...rest) =>
        to < 2 ? call(to, ...rest) : Promise.reject(new TypeError("down"));
      const unconfirmed = fetchNew({ ...round, client: { call: ofTwo } as Client, replicas: [0, 1] });
      await expect(unconfirmed).rejects.toHaveProperty("code", "UNAVAILABLE");
      await fetchNew({ ...round, replicas: [0, 1, 2] });
    },
  );
  expect(printed).toMatch(/replica 0: its block 3 has hash/);
  expect(await site.ok(verify)).toMatchObject({ blocks: 4, executed: true });
});

test("the forger of the last block of a run is named, and not the replica whose true block follows it", async () => {
  await site.createCluster();
  await site.submit("old", 10);
  mkdirSync(site.path("history"));
  const problems: string[] = [];
  const flags = { dir: site.path("old"), timeout: 60 };
  await withConnection(flags, { anonymous: true, replicasNeeded: 4 }, async ({ client, epochs }) => {
    const { codec } = epochs.current;
    const call: Client["call"] = async (replica, method, params) => {
      if (replica !== 0 && problems.length === 0) await holdBackGenesis(params);
      const answer = await client.call(replica, method, params);
      const block = replica === 0 && answer instanceof Uint8Array ? codec.decodeBlock(answer) : undefined;
      if (block?.header.seq !== 7) return answer;
      return codec.encodeBlock({ ...block, header: { ...block.header, stateRoot: block.header.parent } });
    };
    await fetchNew({
      client: { call } as Client,
      epochs,
      replicas: [0, 1, 2, 3],
      onProblem: (problem) => void problems.push(problem),
      signal: new AbortController().signal,
      open: archiveOpener(site.path("history"), epochs),
    });
  });
  expect(problems).toEqual([expect.stringMatching(/^replica 0: /)]);
  expect(await site.ok(verify)).toMatchObject({ blocks: 11, executed: true });
});

/** Returns a function that counts how often this process has listed the archive's folder since then. */
function countListings(): () => number {
  const spy = vi.spyOn(fs, "readdirSync");
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  return () => spy.mock.calls.filter(([path]) => path === site.path("history")).length;
}

test("a command lists the folder once, and later writers list it only if somebody has moved its files", async () => {
  await site.createCluster();
  await site.ok(archive);
  const { seq } = await site.submit("old", 46, "x".repeat(200_000));
  const listings = countListings();
  expect(await site.ok(archive)).toMatchObject({ last: seq });
  expect(listings()).toBe(1);

  const cluster = await loadCluster(site.path("first.json"));
  const whole = await readArchive(site.path("history"), cluster);
  const blocks = Array.from({ length: seq + 1 }, (_, i) => whole.get(i));
  const segments = (): string[] => readdirSync(`${site.path("history")}/`).filter((name) => name.includes(".blocks"));
  const names = segments();
  expect(names).toHaveLength(3);
  for (const name of names.slice(1)) rmSync(site.path(`history/${name}`));
  const open = archiveOpener(site.path("history"), new Epochs(cluster));
  const abandoned = open();
  const { next } = abandoned;
  const before = listings();
  for (const block of blocks.slice(next)) abandoned.add(block);
  expect([open().next, segments()]).toEqual([next, names.slice(0, 1)]);
  for (const block of blocks.slice(next)) {
    const writer = open();
    writer.add(block);
    writer.commit();
  }
  expect([open().next, segments(), listings()]).toEqual([seq + 1, names, before]);

  for (const name of names.slice(1)) renameSync(site.path(`history/${name}`), site.path(name));
  expect(open().next).toBe(next);
  for (const name of names.slice(1)) renameSync(site.path(name), site.path(`history/${name}`));
  expect([open().next, listings()]).toEqual([seq + 1, before + 2]);
});
