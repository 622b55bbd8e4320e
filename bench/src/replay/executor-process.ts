/**
 * Runs one executor with the real state store and block store, as a replica's execution queue does, but without a
 * network. It is bundled with the packages of the checkout that it measures, so it uses only what releases export.
 */
import { sampleCounts } from "./counts.ts";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setImmediate as turn } from "node:timers/promises";
import { deserialize } from "node:v8";
import { seqNum, view, type BlockStore, type Parameters } from "@narses/core";
import { hasher } from "@narses/crypto";
import { createExecutor, type Executor, type Head } from "@narses/execution";
import { tuneProcess } from "@narses/host";
import { openHeads, silentLogger } from "@narses/runtime";
import { bucketOf, openBlockStore, openStateStore, type AuthenticatedState } from "@narses/storage";
import { encodePayload } from "@narses/wire";
import { serve } from "../load/ipc.ts";
import { caseNamed } from "./cases.ts";
import { loneCluster } from "./lone-cluster.ts";

export interface Job {
  readonly name: string;
  readonly scale: number;
  readonly parameters: Partial<Parameters>;
  readonly cacheMib: number;
  readonly directory: string;
  /** The file of the serialized batches. */
  readonly batches: string;
}

export interface Described {
  readonly clusterId: string;
  readonly oldRecords: number;
}

interface Stores {
  readonly state: AuthenticatedState;
  readonly blocks: BlockStore;
}

/** The first byte of a result that is "ok", without and with events. */
const OK_STATUSES: readonly unknown[] = [1, 4];
/** The filling sorts numbers that hold a record's bucket above its index. */
const FILLER_MAX = 2 ** 26;
const FILLED_PER_TURN = 1_000;

const job = JSON.parse(process.argv[2] ?? "") as Job;
const load = caseNamed(job.name).load(job.scale);
const { app, filler } = load;
const { cluster, clusterId, codec } = loneCluster(load, job.parameters);
const { parameters } = cluster;
const logger = silentLogger;

async function openStores(directory: string, cacheMib: number): Promise<Stores> {
  const { stateBits: bucketBits } = parameters;
  const shape = { hasher, cacheBytes: cacheMib * 2 ** 20, ...(bucketBits !== undefined && { bucketBits }) };
  const state = await openStateStore({ ...shape, directory: join(directory, "state") });
  return { state, blocks: await openBlockStore({ directory: join(directory, "blocks"), codec }) };
}

const headOf = async (stores: Stores): Promise<Head> =>
  (await openHeads({ ...stores, cluster, clusterId, app, hasher, logger, mustExist: false })).durable;

/** Makes a genesis state with the old records. They are written in the order of their pages, so each page only once. */
async function fill({ directory }: { readonly directory: string }): Promise<void> {
  const { state, blocks } = await openStores(directory, 64);
  if (parameters.pageSplitBytes) state.splitPages?.(parameters.pageSplitBytes);
  const placed = (_: unknown, i: number): number => bucketOf(hasher, filler.key(i), state.bucketBits) * FILLER_MAX + i;
  for (const [count, place] of Float64Array.from({ length: filler.count }, placed).sort().entries()) {
    state.put(filler.key(place % FILLER_MAX), encodePayload(filler.value(place % FILLER_MAX)));
    if (count % FILLED_PER_TURN === 0) await (state.writeEarly?.() ?? turn());
  }
  await headOf({ state, blocks });
  await blocks.close();
  await state.close();
}

class Replayer {
  /** The wall time of each slot, with the start of its checkpoint or early write. */
  readonly slotsMs: number[] = [];
  readonly #stores: Stores;
  readonly #executor: Executor;
  readonly #batches = deserialize(readFileSync(job.batches)) as readonly Uint8Array[];
  #checkpoint: Promise<unknown> | undefined;

  constructor(stores: Stores, head: Head) {
    const epoch = { cluster, clusterId, start: { seq: seqNum(0), root: undefined, firstView: view(0) } };
    this.#stores = stores;
    this.#executor = createExecutor({ state: stores.state, app, hasher, parameters, logger, epoch, head });
  }

  async execute(slots: number): Promise<void> {
    const { state, blocks } = this.#stores;
    for (let i = 0; i < slots; i++) {
      const startMs = performance.now();
      const seq = seqNum(this.#executor.head.header.seq + 1);
      const decoded = codec.decodeBatch(this.#batches[seq - 1] ?? new Uint8Array());
      if (!decoded.ok) throw new RangeError(`batch ${seq} cannot be decoded`);
      const certificate = { view: view(0), seq, digest: decoded.value.digest, commits: [] };
      const { block } = this.#executor.execute(seq, decoded.value, certificate);
      const refused = block.results[0]?.find((result) => !OK_STATUSES.includes(result[0]));
      if (refused !== undefined) throw new RangeError(`slot ${seq} refused an operation: ${Buffer.from(refused)}`);
      blocks.put({ ...block, certificate: undefined });
      if (seq % parameters.checkpointInterval === 0) {
        await this.#checkpoint;
        this.#checkpoint = state.checkpoint(seq, blocks.sync());
      }
      const written = state.writeEarly?.();
      this.slotsMs.push(performance.now() - startMs);
      await written;
      await turn();
    }
  }

  /** Waits for the last checkpoint, and returns the hash of the last block. That covers all results and roots. */
  async finish(): Promise<string> {
    await this.#checkpoint;
    return this.#executor.head.hash;
  }
}

let replayer: Replayer | undefined;
tuneProcess();
serve({
  describe: (): Described => ({ clusterId, oldRecords: filler.count }),
  fill,
  async open() {
    const stores = await openStores(job.directory, job.cacheMib);
    replayer = new Replayer(stores, await headOf(stores));
  },
  execute: ({ slots }: { readonly slots: number }) => replayer?.execute(slots),
  finish: () => replayer?.finish(),
  takeSlotsMs: () => replayer?.slotsMs.splice(0),
  sample: sampleCounts,
});
