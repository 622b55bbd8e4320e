/** Counts the signatures that processes check for the links of a young and an old cluster. */
import { chmodSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type * as Client from "@narses/client";
import { defineStateMachine, toHex, type ClusterConfig } from "@narses/core";
import type * as Crypto from "@narses/crypto";
import { createCluster, startReplica } from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { describe, expect, test, vi } from "vitest";
import { ageCluster } from "../../../test/support/ageing.ts";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { chainOf, own } from "../../execution/test/support/links.ts";
import { clusterOf } from "../../execution/test/support/members.ts";
import { linkCacheOf } from "../src/link-cache.ts";

const checked = vi.hoisted(() => ({ signatures: 0 }));

vi.mock("@narses/crypto", async (original) => {
  const crypto = await original<typeof Crypto>();
  const verifyingKey: typeof Crypto.verifyingKey = (bytes) => {
    const key = crypto.verifyingKey(bytes);
    const verify: typeof key.verify = (message, signature) => {
      checked.signatures++;
      return key.verify(message, signature);
    };
    return { ...key, verify };
  };
  return { ...crypto, verifyingKey };
});

async function signaturesOf(work: () => unknown): Promise<number> {
  const before = checked.signatures;
  await work();
  return checked.signatures - before;
}

/** Loads the client anew, as another process does. With `cache`, that is a process of the command line. */
async function newProcess(cache?: string): Promise<typeof Client> {
  vi.resetModules();
  const { useLinkNotes } = await import("@narses/client");
  if (cache !== undefined) useLinkNotes(linkCacheOf({ XDG_CACHE_HOME: cache }));
  return import("@narses/client");
}

const PLANS = 40;
const QUORUM = 3;
const { file, clusterId } = await chainOf(clusterOf(4), PLANS);
const { links = [] } = file;
const copyOf = (cluster: ClusterConfig): ClusterConfig => JSON.parse(JSON.stringify(cluster)) as ClusterConfig;
const cacheFileIn = (cache: string): string => join(cache, "narses-links", clusterId);

async function costIn(cache: string, cluster: ClusterConfig = file): Promise<number> {
  const { Epochs } = await newProcess(cache);
  return signaturesOf(() => new Epochs(cluster));
}

async function filledCache(): Promise<string> {
  const cache = temporaryDirectory();
  expect(await costIn(cache)).toBe(PLANS * QUORUM);
  return cache;
}

test("a process verifies each link once, however it meets the link again", async () => {
  const { Epochs } = await newProcess();
  expect(await signaturesOf(() => new Epochs({ ...file, links: links.slice(0, 10) }))).toBe(10 * QUORUM);
  expect(await signaturesOf(() => new Epochs(file))).toBe((PLANS - 10) * QUORUM);
  const again = (): unknown => new Epochs(clusterOf(4)).follow(new Epochs(copyOf(file)).linksAfter(0), 0);
  expect(await signaturesOf(again)).toBe(0);
});

test("a link with other signers is verified, but the links after it are not verified again", async () => {
  const [other = ""] = (await chainOf(clusterOf(4), 1, own(1, 2, 3))).file.links ?? [];
  const mixed = { ...file, links: links.with(0, other) };
  const { Epochs } = await newProcess();
  expect(await signaturesOf(() => [new Epochs(file), new Epochs(mixed)])).toBe((PLANS + 1) * QUORUM);
  expect(await costIn(await filledCache(), mixed)).toBe(QUORUM);
});

describe("the cache of the command line", () => {
  test("spares a later process every signature, and gives it the same epochs", async () => {
    const cache = await filledCache();
    expect(await costIn(cache)).toBe(0);
    const { cluster, start } = new (await newProcess(cache)).Epochs(file).current;
    expect(new (await newProcess()).Epochs(file).current).toMatchObject({ cluster, start });
  });

  test("lets no forged link pass, and adds no link to a shorter file", async () => {
    const { Epochs } = await newProcess(await filledCache());
    const bytes = Buffer.from(links[20] ?? "", "base64");
    bytes.writeUInt8(bytes.readUInt8(300) ^ 1, 300);
    expect(() => new Epochs({ ...file, links: links.with(20, bytes.toString("base64")) })).toThrow("links[20]");
    expect(() => new Epochs({ ...file, links: links.slice(1) })).toThrow("links[0]");
    expect(new Epochs({ ...file, links: links.slice(0, 3) }).count).toBe(4);
  });

  test.each([
    ["is damaged", (path: string) => writeFileSync(path, readFileSync(path, "utf8").replace('"seq":8,', '"seq":9,'))],
    ["others may write", (path: string) => chmodSync(path, 0o620)],
    ["lies in a folder that others may write", (path: string) => chmodSync(join(path, ".."), 0o770)],
    ["lies in a folder that others may swap", (path: string) => chmodSync(join(path, "../.."), 0o777)],
  ])("ignores a file that %s", async (_, spoil) => {
    const cache = await filledCache();
    spoil(cacheFileIn(cache));
    expect(await costIn(cache)).toBe(PLANS * QUORUM);
  });

  test("ignores the file of another user", async () => {
    const cache = await filledCache();
    using _user = vi.spyOn(process, "geteuid").mockReturnValue((process.geteuid?.() ?? 0) + 1);
    expect(await costIn(cache)).toBe(PLANS * QUORUM);
  });

  test("is written after a few links if the cluster lists many keys", async () => {
    const { generateSeed, signingKeyFromSeed } = await import("@narses/crypto");
    const clientKeys = Array.from({ length: 250 }, () => toHex(signingKeyFromSeed(generateSeed()).publicKey));
    const large = (await chainOf({ ...clusterOf(4), clientKeys }, 16)).file;
    const cache = temporaryDirectory();
    expect([await costIn(cache, large), await costIn(cache, large)]).toEqual([16 * QUORUM, 0]);
  });

  test("lies in the home folder if XDG_CACHE_HOME is a relative path", () => {
    const home = temporaryDirectory();
    linkCacheOf({ XDG_CACHE_HOME: "relative", HOME: home })?.write(clusterId, []);
    expect(existsSync(cacheFileIn(join(home, ".cache")))).toBe(true);
  });

  test("is not written for a young cluster, and holds eight clusters at most", async () => {
    const cache = temporaryDirectory();
    await costIn(cache, { ...file, links: links.slice(0, 31) });
    expect(existsSync(cacheFileIn(cache))).toBe(false);
    const notes = linkCacheOf({ XDG_CACHE_HOME: cache });
    for (let name = 0; name < 10; name++) notes?.write(`${name}` as typeof clusterId, []);
    expect(readdirSync(join(cache, "narses-links"))).toHaveLength(8);
  });
});

test("with known links, a start, a client and a receipt check as many signatures at any age", async () => {
  const app = defineStateMachine<number, number>({ apply: (operation) => operation });
  const cache = temporaryDirectory();

  async function costsAfter(plans: number): Promise<Record<string, number>> {
    const directory = temporaryDirectory();
    const [port = 0] = await reservePorts(1);
    await createCluster(directory, { replicas: 1, port });
    const options = { home: join(directory, "replica-0"), app, logger: silentLogger };
    await (await startReplica(options)).stop();
    const aged = (await ageCluster(directory, { plans })).file;
    const cold = await costIn(cache, aged);

    const { verifyReceipt } = await newProcess(cache);
    const host = await import("@narses/host");
    const { generateSeed, signingKeyFromSeed } = await import("@narses/crypto");
    const before = checked.signatures;
    await using replica = await host.startReplica(options);
    const client = await replica.client(signingKeyFromSeed(generateSeed()));
    const start = checked.signatures - before;
    const { receipt } = await client.submit(1);
    await replica.stop();
    return { cold, start, receipt: await signaturesOf(() => verifyReceipt(receipt, copyOf(aged))) };
  }

  const young = await costsAfter(35);
  expect(young).toEqual({ cold: 35, start: 0, receipt: 2 });
  expect(await costsAfter(140)).toEqual({ ...young, cold: 140 });
});
