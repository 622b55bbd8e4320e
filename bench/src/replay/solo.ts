/** Runs a cluster of one replica with a checkout's shipped program. The client stays in this process. */
import { readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "esbuild";
import { connect, type AppClient } from "narses";
import { createHomes } from "../load/homes.ts";
import { Child } from "../load/ipc.ts";
import { profiling } from "../load/program.ts";
import { ROOT, scriptOf, type Variant } from "../load/variant.ts";
import type { Probed } from "./probe.ts";

/** A slow machine gives slow figures, and no failure. */
const TIMEOUTS = { connectMs: 300_000, operationMs: 300_000 };
/** A replica counts as idle when it uses less than this share of a core. */
const IDLE_SHARE = 0.2;
const IDLE_POLL_MS = 200;
/** A replica that stays busy for this many looks is sampled anyway. */
const IDLE_POLLS_MAX = 150;

/** Starts a command of a shipped program with the probe, and waits until it prints that it is ready. */
export async function startProbed(
  product: string,
  variant: Variant,
  home: string,
  args: readonly string[],
): Promise<Child> {
  const outfile = `${home}-probe.mjs`;
  const entryPoints = [fileURLToPath(new URL("probe.ts", import.meta.url))];
  await build({ entryPoints, outfile, bundle: true, format: "esm", platform: "node", conditions: ["@narses/source"] });
  const node = [...profiling(), "--import", pathToFileURL(outfile).href];
  const child = new Child({
    name: `${product} ${args[0]}`,
    args: [...node, scriptOf(product, variant), ...args, "--home", home, "--log-level", "error"],
    env: { ...variant.env },
  });
  await child.printed(/\bready\b/);
  return child;
}

/** Samples a process once it has finished its background work. */
export async function settled(child: Child): Promise<Probed> {
  let before = await child.call<Probed>("sample");
  for (let polls = 0; polls < IDLE_POLLS_MAX; polls++) {
    await delay(IDLE_POLL_MS);
    const after = await child.call<Probed>("sample");
    if (after.cpuUs - before.cpuUs < IDLE_SHARE * IDLE_POLL_MS * 1_000) break;
    before = after;
  }
  return before;
}

export class Solo {
  readonly directory: string;
  readonly variant: Variant;
  readonly replica: Child;
  readonly client: AppClient;

  private constructor(directory: string, variant: Variant, replica: Child, client: AppClient) {
    this.directory = directory;
    this.variant = variant;
    this.replica = replica;
    this.client = client;
  }

  static async open(product: string, variant: Variant): Promise<Solo> {
    const { directory, cluster } = await createHomes(product, 1, variant);
    const cache = variant.cacheMib === undefined ? [] : ["--cache-mib", String(variant.cacheMib)];
    const app = product === "narses" ? ["--app", join(variant.checkout ?? ROOT, "apps/kv/src/store.ts")] : [];
    let replica: Child | undefined;
    try {
      replica = await startProbed(product, variant, join(directory, "replica-0"), ["start", ...cache, ...app]);
      const client = await connect({ cluster, key: join(directory, "admin.key"), timeouts: TIMEOUTS });
      return new Solo(directory, variant, replica, client);
    } catch (error) {
      await replica?.kill();
      rmSync(directory, { recursive: true, force: true });
      throw error;
    }
  }

  /** Submits the operations as one bundle, and returns their results. It throws if one of them is refused. */
  async submit(operations: readonly unknown[]): Promise<readonly unknown[]> {
    const outcomes = await this.replica.whileRunning(this.client.submitMany(operations));
    return outcomes.map((outcome) => {
      if (outcome.status === "rejected") throw outcome.reason;
      return outcome.value.result;
    });
  }

  sample(): Promise<Probed> {
    return this.replica.call("sample");
  }

  settle(): Promise<Probed> {
    return settled(this.replica);
  }

  /** Returns the size of the data directory, or of one folder in it. */
  diskBytes(folder = ""): number {
    const root = join(this.directory, "replica-0", "data", folder);
    return readdirSync(root, { recursive: true, encoding: "utf8" })
      .map((name) => statSync(join(root, name), { throwIfNoEntry: false })?.size ?? 0)
      .reduce((sum, size) => sum + size, 0);
  }

  async close(): Promise<void> {
    await this.client.close();
    await this.replica.end();
    rmSync(this.directory, { recursive: true, force: true });
  }
}

/** Starts one replica for each variant, and stops them after `use`. */
export async function withSolos<T>(
  product: string,
  variants: Iterable<Variant>,
  use: (solos: readonly Solo[]) => Promise<T>,
): Promise<T> {
  const solos: Solo[] = [];
  try {
    for (const variant of variants) solos.push(await Solo.open(product, variant));
    return await use(solos);
  } finally {
    for (const solo of solos) await solo.close();
  }
}
