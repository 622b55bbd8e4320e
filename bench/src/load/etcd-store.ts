/** Drives one replica of the etcd state machine for `bench state`. It sends the operations that a gateway would. */
import { createHash, randomBytes, randomInt } from "node:crypto";
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Meta, Operation } from "@narses/etcd/state-machine";
import { connect, NarsesError, type AppClient } from "narses";
import { Child } from "./ipc.ts";
import { argumentsOf, type Program } from "./program.ts";
import type { StateSample } from "./state-process.ts";

export const VALUE_BYTES = 3_000;
export const PUTS_IN_FLIGHT = 64;
/** The keys are spread evenly over this many prefixes. */
export const GROUPS = 10;
const FILL_STEPS = 100;
const FILLS_IN_FLIGHT = 2;
const POLL_MS = 250;
/** A replica counts as idle when it uses less than this share of a core. */
const IDLE_SHARE = 0.1;
/** A slow machine gives slow figures, and no failure. */
const TIMEOUTS = { connectMs: 300_000, operationMs: 300_000 };

type Step = Extract<Operation, { readonly type: "write" }>["txn"]["success"][number];

const prefixOf = (group: number): Buffer => Buffer.from(`/registry/pods/group-${String(group).padStart(2, "0")}/`);

/** The hash makes the order of the keys differ from the order in which they are written. */
function putOf(index: number): Step {
  const name = createHash("sha256").update(String(index)).digest("hex").slice(0, 24);
  const key = Buffer.concat([prefixOf(index % GROUPS), Buffer.from(name)]);
  return { type: "put", key, value: randomBytes(VALUE_BYTES), lease: "", reads: false };
}

/** Calls `task` with each number below `count`, `inFlight` at a time. */
async function inParallel(count: number, inFlight: number, task: (i: number) => Promise<unknown>): Promise<void> {
  let next = 0;
  const work = async (): Promise<void> => {
    while (next < count) await task(next++);
  };
  await Promise.all(Array.from({ length: inFlight }, work));
}

export const stateChild = (program: Program, name: string): Child =>
  new Child({ name, args: argumentsOf(program, "state-process") });

export class EtcdStore {
  readonly #replica: Child;
  readonly #client: AppClient;
  readonly #home: string;

  private constructor(replica: Child, client: AppClient, home: string) {
    this.#replica = replica;
    this.#client = client;
    this.#home = home;
  }

  static async open(program: Program, home: string): Promise<EtcdStore> {
    const replica = stateChild(program, "replica");
    try {
      await replica.ready;
      await replica.call("start", { home });
      return new EtcdStore(replica, await connect({ cluster: join(home, "cluster.json"), timeouts: TIMEOUTS }), home);
    } catch (error) {
      await replica.kill();
      throw error;
    }
  }

  async meta(): Promise<Meta> {
    return (await this.#client.query(null)).result as Meta;
  }

  sample(): Promise<StateSample> {
    return this.#replica.call("sample");
  }

  /** Returns the size of the state and the blocks on disk. */
  diskBytes(): number {
    const files = ["data/state", "data/blocks"].flatMap((part) =>
      readdirSync(join(this.#home, part)).map((name) => join(this.#home, part, name)),
    );
    return files.reduce((sum, file) => sum + (statSync(file, { throwIfNoEntry: false })?.size ?? 0), 0);
  }

  /** Creates keys until there are `count`, in large transactions. */
  async fill(count: number): Promise<void> {
    const { keys } = await this.meta();
    await inParallel((count - keys) / FILL_STEPS, FILLS_IN_FLIGHT, (part) =>
      this.#write(Array.from({ length: FILL_STEPS }, (_, i) => putOf(keys + part * FILL_STEPS + i))),
    );
  }

  /** Overwrites random keys, each in an operation of its own. */
  async put(count: number): Promise<void> {
    const { keys } = await this.meta();
    await inParallel(count, PUTS_IN_FLIGHT, () => this.#write([putOf(randomInt(keys))]));
  }

  /** Deletes the keys of the groups below `groups` with one request, and waits for the job that does it. */
  async delete(groups: number): Promise<void> {
    await this.#write([{ type: "delete", key: prefixOf(0), end: prefixOf(groups), reads: false }]);
    while ((await this.meta()).isDeleting) await delay(POLL_MS);
  }

  /** Removes all history, and waits for the job that does it. */
  async compact(): Promise<void> {
    // A compaction keeps the deletions of its own revision, so another revision must follow them.
    await this.#write([putOf(GROUPS - 1)]);
    const { revision } = await this.meta();
    await this.#client.submit({ type: "compact", caller: null, revision } satisfies Operation);
    while ((await this.meta()).sweptRevision < revision) await delay(POLL_MS);
  }

  /** Waits until the replica has finished its background work. Returns a sample whose pause covers the whole wait. */
  async settle(): Promise<StateSample> {
    let before = await this.sample();
    for (;;) {
      await delay(2 * POLL_MS);
      const sample = await this.sample();
      const after = { ...sample, pauseMs: Math.max(before.pauseMs, sample.pauseMs) };
      if (after.cpuUs - before.cpuUs < IDLE_SHARE * 2 * POLL_MS * 1_000) return after;
      before = after;
    }
  }

  async close(): Promise<void> {
    await this.#client.close();
    if (this.#replica.running) await this.#replica.call("close");
    await this.#replica.end();
  }

  async #write(success: readonly Step[]): Promise<void> {
    const txn = { type: "txn", compare: [], success, failure: [] } as const;
    const { result } = await this.#client.submit({ type: "write", caller: null, txn } satisfies Operation);
    if ((result as { readonly wrote?: boolean }).wrote !== true)
      throw new NarsesError("CALL_FAILED", `the store wrote nothing: ${JSON.stringify(result)}`);
  }
}
