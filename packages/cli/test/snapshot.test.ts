/**
 * `snapshot`: the state of a small real cluster in a file, saved under load, checked byte by byte, and put back into a
 * replica that lost its disk.
 */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { NarsesError, type StateMachine } from "@narses/core";
import { loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import {
  createCluster,
  loadCluster,
  startReplica,
  verifySnapshot,
  type CreatedCluster,
  type RunningReplica,
} from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { run } from "./run.ts";
import { withoutWaitingNote } from "./waiting-note.ts";
import { LONG_WAIT, until } from "../../../test/support/wait.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const root = suiteDirectory();
const directory = join(root, "cluster");
const file = join(root, "one.snapshot");
const replicas: (RunningReplica | undefined)[] = [];
let made: CreatedCluster;

interface Put {
  readonly put: string;
  readonly value: string;
}
const app: StateMachine = {
  apply(op, { store }) {
    const { put, value } = op as Put;
    store.put(put, value);
    return value.length;
  },
  query: (key, { store }) => store.get(key as string) ?? null,
};

async function start(id: number, rejoin = false): Promise<RunningReplica> {
  const replica = await startReplica({ home: made.homes[id] as string, app, logger: silentLogger, rejoin });
  replicas[id] = replica;
  return replica;
}

async function stop(id: number): Promise<void> {
  await replicas[id]?.stop();
  replicas[id] = undefined;
}

beforeAll(async () => {
  const [port = 0] = await reservePorts(4);
  made = await createCluster(directory, {
    port,
    parameters: { checkpointInterval: 4, logWindow: 8, pipelineDepth: 4 },
  });
  await Promise.all([0, 1, 2, 3].map((id) => start(id)));
});
afterAll(async () => {
  await Promise.all([0, 1, 2, 3].map(stop));
});

const refusal = async (bytes: Uint8Array): Promise<Readonly<Record<string, unknown>>> => {
  const damaged = join(root, "damaged.snapshot");
  writeFileSync(damaged, bytes);
  const error: unknown = await verifySnapshot(damaged, made.cluster).then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (!(error instanceof NarsesError)) throw new TypeError(`not refused: ${String(error)}`);
  return { code: error.code, part: error.data["part"], message: error.message };
};

describe("a snapshot", () => {
  it("is saved under load, and holds the certified state after one block", async () => {
    const client = await (replicas[0] as RunningReplica).client(
      signingKeyFromSeed(loadKeyFile(made.adminKeyPath).seed),
    );
    for (let i = 0; i < 40; i++) await client.submit({ put: `key ${i}`, value: "x".repeat(5_000 + i) });
    let done = false;
    const load = (async (): Promise<number> => {
      let count = 0;
      for (; !done; count++) await client.submit({ put: "counter", value: String(count) });
      return count;
    })();
    try {
      const { exit, out, err } = await run("snapshot", "save", file, "--dir", directory, "--json");
      expect([exit, withoutWaitingNote(err)]).toEqual([0, ""]);
      const saved = JSON.parse(out) as {
        readonly seq: number;
        readonly bytes: number;
        readonly signers: readonly number[];
      };
      expect(saved.seq).toBeGreaterThanOrEqual(32); // The log window forces a checkpoint at least this late.
      expect(saved.signers.length).toBeGreaterThanOrEqual(3);
      expect(saved.bytes).toBe(readFileSync(file).length);
    } finally {
      done = true;
    }
    expect(await load).toBeGreaterThan(0);
    await client.close();
  });

  it("verifies with the cluster file alone, and only with that of its own cluster", async () => {
    const { exit, out } = await run("snapshot", "verify", file, "--cluster", made.clusterPath);
    expect([exit, out]).toEqual([0, expect.stringContaining("valid")]);
    const other = await createCluster(join(root, "other"), { port: 7_100 });
    const refused = await run("snapshot", "verify", file, "--cluster", other.clusterPath);
    expect([refused.exit, refused.err]).toEqual([
      6,
      expect.stringContaining("pass the file of the snapshot's cluster"),
    ]);
  });

  it("is not overwritten", async () => {
    const before = readFileSync(file);
    expect(await run("snapshot", "save", file, "--dir", directory)).toMatchObject({
      exit: 2,
      err: expect.stringContaining("exists") as string,
    });
    expect(readFileSync(file).equals(before)).toBe(true);
  });

  it("is refused when a byte is changed, missing or added, and the error names the damaged part", async () => {
    const whole = readFileSync(file);
    const head = 60 + whole.readUInt32BE(20);
    const table = head + 4;
    const pages = table + 4 + 36 * whole.readUInt32BE(table);
    const partAt = (at: number): string =>
      at < 60 ? "beginning" : at < table ? "head" : at < pages ? "table" : "page";
    // Every byte of the small parts; of the pages, some of each region: sizes, keys, values.
    const offsets = [
      ...Array.from({ length: table + 80 }, (_, at) => at),
      pages - 1,
      pages,
      pages + 3,
      pages + 4,
      pages + 20,
      Math.floor((pages + whole.length) / 2),
      whole.length - 1,
    ];
    for (const at of offsets) {
      const changed = Buffer.from(whole);
      changed[at] = (changed[at] ?? 0) ^ 0x10;
      expect(await refusal(changed), `byte ${at}`).toMatchObject({
        code: "SNAPSHOT_INVALID",
        part: expect.stringContaining(partAt(at)) as string,
      });
    }
    for (const length of [0, 59, 61, table + 2, pages - 1, pages + 2, whole.length - 1]) {
      expect(await refusal(whole.subarray(0, length)), `${length} bytes`).toMatchObject({
        code: "SNAPSHOT_INVALID",
        message: expect.stringMatching(/is truncated|does not begin/) as string,
      });
    }
    expect(await refusal(Buffer.concat([whole, Buffer.from("x")]))).toMatchObject({
      code: "SNAPSHOT_INVALID",
      part: "end",
    });
  });

  it("can be saved from a stopped replica, which fails if blocks follow its checkpoint", async () => {
    const last = replicas[3] as RunningReplica;
    // A replica that stops before its checkpoint is stable has no certificate for its stored state.
    await until(() => last.status().durableSeq === last.status().engine.stableSeq, LONG_WAIT);
    await until(() => replicas.every((other) => (other?.status().head.seq ?? 0) <= last.status().head.seq), LONG_WAIT);
    await stop(3);
    const head = last.status().head.seq;
    const own = join(root, "stopped.snapshot");
    const { exit, out, err } = await run("snapshot", "save", own, "--home", made.homes[3] as string, "--json");
    const { seq, stateRoot } = await verifySnapshot(own, await loadCluster(made.clusterPath));
    const lacking = head - seq;
    const saved = { seq, stateRoot, lacking };
    if (lacking === 0) expect([exit, JSON.parse(out)]).toMatchObject([0, saved]);
    else expect([exit, JSON.parse(err)]).toMatchObject([5, { error: { data: saved } }]);
    await start(3);
  });
});

describe("a snapshot restored into a replica that lost its disk", () => {
  it("leaves only the later changes to be fetched, and the replica starts with amnesia", async () => {
    await stop(2);
    const home = made.homes[2] as string;
    expect(await run("snapshot", "restore", file, "--home", home)).toMatchObject({
      exit: 3,
      err: expect.stringContaining("a restore never overwrites data") as string,
    });
    rmSync(join(home, "data"), { recursive: true });
    rmSync(join(home, "replica.voted")); // Amnesia must be detected even without the vote marker.
    expect(await run("snapshot", "restore", file, "--home", home)).toMatchObject({
      exit: 0,
      out: expect.stringContaining("--rejoin") as string,
    });
    const replica = await start(2);
    expect(replica.status().engine.silence).toMatchObject({ cause: "amnesia" });
    await until(() => replica.status().lastTransfer !== null, LONG_WAIT);
    const { pages = 0, bytes = 0 } = replica.status().lastTransfer ?? {};
    expect(pages).toBeGreaterThan(40); // This counts all pages, as if the replica had been empty.
    // Only the pages written since the snapshot are fetched: the counter and the client's session.
    expect(bytes).toBeLessThan(readFileSync(file).length / 10);
  });
});
