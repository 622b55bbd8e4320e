/**
 * Tests the command line against a replica that has completed a state transfer but has not fetched the older blocks.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TransportContext } from "@narses/host";
import { createTransport } from "@narses/network";
import type { ReplicaTransport } from "@narses/runtime";
import { codecOf, loadCluster, silentLogger, startReplica, type RunningReplica } from "narses";
import { hasher } from "narses/protocol";
import { afterAll, beforeAll, expect, test } from "vitest";
import { openConnection } from "../src/cli/connection.ts";
import { runCommandLine } from "../src/cli/program.ts";
import { createLedger } from "../src/state-machine/machine.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { until } from "../../../test/support/wait.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const root = suiteDirectory();
const bank = join(root, "bank");
const JOINER = 0;
const ACCOUNTS = 16;
const replicas: RunningReplica[] = [];
/** While this is true, no replica sends blocks to the joining replica. */
let withheld = true;

async function run(...args: string[]): Promise<{ readonly exit: number; readonly out: string; readonly err: string }> {
  let out = "";
  let err = "";
  const exit = await runCommandLine(args[0] === "init" ? args : [...args, "--dir", bank, "--json"], {
    stdout: { write: (text) => void (out += text) },
    stderr: { write: (text) => void (err += text) },
    env: { NO_COLOR: "1" },
    signal: new AbortController().signal,
  });
  return { exit, out, err };
}

async function start(id: number): Promise<void> {
  const codec = codecOf(await loadCluster(join(bank, "cluster.json")));
  const withholding = (context: TransportContext): ReplicaTransport => {
    const inner = createTransport(context);
    const isBlock = (frame: Uint8Array): boolean => {
      const decoded = codec.decodePeer(frame);
      return decoded.ok && decoded.value.type === "block-part";
    };
    return {
      start: (handlers) => inner.start(handlers),
      stop: () => inner.stop(),
      addresses: () => inner.addresses(),
      peers: () => inner.peers(),
      send: (to, frame) => (to === JOINER && withheld && isBlock(frame)) || inner.send(to, frame),
    };
  };
  replicas.push(
    await startReplica({
      home: join(bank, `replica-${id}`),
      app: createLedger(hasher),
      logger: silentLogger,
      transport: withholding,
    }),
  );
}

beforeAll(async () => {
  expect((await run("init", bank, "--port", String((await reservePorts(4))[0]))).exit).toBe(0);
  const file = join(bank, "cluster.json");
  const cluster = JSON.parse(readFileSync(file, "utf8")) as { parameters: object };
  const changed = JSON.stringify({
    ...cluster,
    parameters: {
      ...cluster.parameters,
      checkpointInterval: 4,
      logWindow: 8,
      pipelineDepth: 4,
      disconnectTimeoutTicks: 20,
    },
  });
  writeFileSync(file, changed);
  for (const id of [0, 1, 2, 3]) writeFileSync(join(bank, `replica-${id}`, "cluster.json"), changed);
  await Promise.all([1, 2, 3].map(start));
  const { ledger, close } = await openConnection({ dir: bank, timeout: 60 });
  for (let i = 0; i < ACCOUNTS; i++)
    await ledger.submit({ type: "account.create", id: `a${i}`, owner: undefined, name: undefined, opening: undefined });
  await close();
  await start(JOINER);
  await until("the joiner to take over the state", () => (replicas.at(-1)?.status().lastTransfer ?? null) !== null);
});

afterAll(async () => {
  await Promise.all(replicas.map((replica) => replica.stop()));
});

test("verify chain and block show report the missing blocks of the chosen replica, with advice", async () => {
  const gap = replicas.at(-1)?.status().blockGaps[0];
  expect(gap).toBeDefined();
  const chain = await run("verify", "chain", "--from-replica", String(JOINER));
  expect([chain.exit, chain.out]).toEqual([5, ""]);
  const { error } = JSON.parse(chain.err) as { error: Record<string, unknown> };
  expect(error).toMatchObject({ code: "BLOCKS_MISSING", data: { replica: JOINER, seq: gap?.first } });
  expect(error["message"]).toContain(
    `replica ${JOINER} does not have block ${gap?.first}: this replica lacks blocks ${gap?.first} to ${gap?.last}`,
  );
  expect(error["message"]).toContain("Ask another replica, or try again later");
  const block = await run("block", "show", String(gap?.last), "--from-replica", String(JOINER));
  expect([block.exit, JSON.parse(block.err)]).toMatchObject([5, { error: { code: "BLOCKS_MISSING" } }]);
});

test("verify chain falls back to another replica unless one is named, and the gap is eventually filled", async () => {
  const any = await run("verify", "chain");
  expect([any.exit, JSON.parse(any.out)]).toMatchObject([0, { valid: true }]);
  expect((JSON.parse(any.out) as { source: string }).source).not.toBe(`replica ${JOINER}`);
  withheld = false;
  await until("the joiner to have every block", () => replicas.at(-1)?.status().backfill === null);
  const own = await run("verify", "chain", "--from-replica", String(JOINER));
  expect([own.exit, JSON.parse(own.out)]).toMatchObject([0, { valid: true, source: `replica ${JOINER}` }]);
});
