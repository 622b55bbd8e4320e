import { writeFileSync } from "node:fs";
import { open } from "node:fs/promises";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { readSnapshot, type SnapshotOptions } from "../../src/import/snapshot.ts";
import { toJson } from "../../src/protocol/json-codec.ts";
import { schemaOf } from "../../src/protocol/schema.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { RANGE, SNAPSHOT } from "./fixture.ts";

const PAGE_BYTES = 4_096;
const UNCHECKED = { skipHashCheck: true };

async function read(bytes: Uint8Array, options: SnapshotOptions = {}, keysPerPass?: number): Promise<object> {
  const path = join(temporaryDirectory(), "snapshot.db");
  writeFileSync(path, bytes);
  const file = await open(path);
  try {
    const snapshot = await readSnapshot(file, path, options);
    const keys = [...snapshot.keys(keysPerPass)].filter((stored) => stored !== undefined);
    keys.sort((a, b) => Buffer.compare(a.key, b.key));
    const kvs = keys.map((stored) => toJson(schemaOf("mvccpb.KeyValue"), stored));
    const positions = new Set(keys.map(({ mod_revision, position }) => `${mod_revision} ${position}`)).size;
    return { ...snapshot, kvs, positions, leases: [...snapshot.leases()] };
  } finally {
    await file.close();
  }
}

test.each([undefined, 50])("a snapshot holds what etcd answered, with %s keys in a pass", async (keysPerPass) => {
  const found = await read(SNAPSHOT, {}, keysPerPass);
  expect(found).toHaveProperty("kvs", RANGE.kvs);
  expect(found).toMatchObject({
    revision: Number(RANGE.header.revision),
    positions: RANGE.kvs.length,
    leases: [
      { ID: 2n ** 63n - 1n, TTL: 3_600 },
      { ID: 7n, TTL: 600 },
    ],
    accounts: { users: [{ roles: ["root"] }], roles: [{ keyPermission: [] }], isEnabled: true },
  });
});

test("a foreign, truncated or changed file is refused, and a database without a hash only on request", async () => {
  const database = SNAPSHOT.subarray(0, -32);
  await expect(read(new Uint8Array(0))).rejects.toThrow("is not a snapshot of etcd v3");
  await expect(read(Buffer.from("text\n".repeat(2_000)))).rejects.toThrow("is not a snapshot of etcd v3");
  await expect(read(SNAPSHOT.subarray(0, 100_000))).rejects.toThrow("may be incomplete");
  await expect(read(SNAPSHOT.map((byte, at) => (at === 50_000 ? byte ^ 1 : byte)))).rejects.toThrow("SHA-256");
  await expect(read(database)).rejects.toThrow("--skip-hash-check");
  expect(await read(database, UNCHECKED)).toHaveProperty("kvs", RANGE.kvs);
  await expect(read(database.subarray(0, 3 * PAGE_BYTES), UNCHECKED)).rejects.toThrow("beyond the end of the file");
});

test("a page that points to itself is reported as damage", async () => {
  const looping = Buffer.from(SNAPSHOT);
  for (let at = 0; at + PAGE_BYTES <= looping.length; at += PAGE_BYTES) {
    const isBranch = looping.readUInt16LE(at + 8) === 1 && looping.readUInt32LE(at) === at / PAGE_BYTES;
    if (isBranch) looping.writeBigUInt64LE(BigInt(at / PAGE_BYTES), at + 24);
  }
  await expect(read(looping, UNCHECKED)).rejects.toThrow("do not form a tree");
});

test("without the hash check, damage to the structure of pages gives no other error than SNAPSHOT_INVALID", async () => {
  const pages = Math.floor(SNAPSHOT.length / PAGE_BYTES);
  const change = fc.tuple(fc.nat(pages - 1), fc.nat(80), fc.nat(255));
  const codes = new Set<unknown>();
  for (const changes of await fc.sample(fc.array(change, { minLength: 4 }), { seed: 30, numRuns: 100 })) {
    const damaged = Buffer.from(SNAPSHOT);
    for (const [page, at, byte] of changes) damaged[page * PAGE_BYTES + at] = byte;
    await read(damaged, UNCHECKED).catch((error: { code?: string }) => codes.add(error.code));
  }
  expect([...codes]).toEqual(["SNAPSHOT_INVALID"]);
});
