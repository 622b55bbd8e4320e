/** Bounds the work of one slot with a lone operation, over four replicas and their client. It measures no time. */
import crypto from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import { connect } from "@narses/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { clientKey, testCluster } from "../../packages/execution/test/support/cluster.ts";
import { InProcess } from "../../packages/runtime/test/support/cluster-in-process.ts";
import { until } from "../support/wait.ts";

const SLOTS = 50;
const BOUNDS = { turns: 18, syncs: 8, signatures: 12, verifications: 20, hashes: 53, buffers: 70 };
/** V8 keeps a shorter array inside its heap, where it costs little. */
const IN_HEAP_BYTES_MAX = 64;

/** Counts the byte arrays that get a buffer of their own. */
function countBuffers() {
  let count = 0;
  const counted = (array: Uint8Array<ArrayBuffer>) => {
    if (array.length > IN_HEAP_BYTES_MAX) count++;
    return array;
  };
  const { slice } = Uint8Array.prototype;
  vi.spyOn(Uint8Array.prototype, "slice").mockImplementation(function (this: Uint8Array, ...range) {
    return counted(slice.apply(this, range));
  });
  const construct = (target: Uint8ArrayConstructor, args: unknown[]) =>
    args[0] instanceof ArrayBuffer ? Reflect.construct(target, args) : counted(Reflect.construct(target, args));
  vi.stubGlobal("Uint8Array", new Proxy(Uint8Array, { construct }));
  return () => count;
}

test("a slot takes a bounded number of turns, syncs, signatures, hashes and buffers", async () => {
  const tools = testCluster(4, { parameters: { checkpointInterval: 128, logWindow: 256 } });
  const cluster = new InProcess(tools);
  // Neither the replicas nor the client may act on a timer, or the counts would depend on the machine.
  const startMs = Date.now();
  cluster.clock = { monotonicMs: () => 0, wallMs: () => startMs };
  await cluster.startAll();
  const client = await connect({
    cluster: tools.cluster,
    key: clientKey("lone"),
    transport: cluster.network.client(),
    timeouts: { retransmitMs: 600_000, retransmitMaxMs: 600_000 },
  });
  onTestFinished(async () => {
    await client.close();
    await cluster.stop();
  });
  const sumOf = (name: "turns" | "fsyncs" | "signaturesMade" | "signaturesVerified" | "slotsExecuted") =>
    [...cluster.members.values()].reduce((sum, { core }) => sum + core.status().counters[name], 0);
  const order = async (slots: number) => {
    let last = 0;
    for (let i = 0; i < slots; i++) last = (await client.submit({ add: 1 })).seq;
    await until(() => sumOf("slotsExecuted") === 4 * last);
  };
  await order(2);

  const hash = vi.spyOn(crypto, "hash");
  syncBuiltinESMExports();
  const buffers = countBuffers();
  const counts = () => ({
    turns: sumOf("turns"),
    syncs: sumOf("fsyncs"),
    signatures: sumOf("signaturesMade"),
    verifications: sumOf("signaturesVerified"),
    hashes: hash.mock.calls.length,
    buffers: buffers(),
  });
  const before = counts();
  await order(SLOTS);
  const after = counts();

  for (const name of Object.keys(BOUNDS) as (keyof typeof BOUNDS)[]) {
    const perSlot = (after[name] - before[name]) / SLOTS;
    expect.soft(perSlot, name).toBeLessThanOrEqual(BOUNDS[name]);
    // A much lower count means that the counting is broken, or that the bound should follow a gain.
    expect.soft(perSlot, name).toBeGreaterThan(0.8 * BOUNDS[name]);
  }
});
