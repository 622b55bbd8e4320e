/** Reads the contents of a file of `etcdctl snapshot save`, which is a bbolt database and its SHA-256. */
import { createHash } from "node:crypto";
import type { FileHandle } from "node:fs/promises";
import { CommandError, EXIT } from "@narses/cli";
import { decode } from "../protocol/binary-codec.ts";
import type * as pb from "../protocol/messages.ts";
import { schemaOf, type Schema } from "../protocol/schema.ts";
import { EtcdError } from "../protocol/service.ts";
import { Bolt, isBoltFile } from "./bolt.ts";

const HASH_BYTES = 32;
/** The database is a whole number of pages, and a page a multiple of this. */
const SECTOR_BYTES = 512;
/** A record's key is an 8-byte revision, "_" and an 8-byte position. A deletion has one more byte. */
const RECORD_ID_BYTES = 17;
/** One pass over the records remembers about this many keys, in about 100 MB. More records take more passes. */
const KEYS_PER_PASS = 1_000_000;

const KEY_VALUE = schemaOf("mvccpb.KeyValue");
const LEASE = schemaOf("leasepb.Lease");
const USER = schemaOf("authpb.User");
const ROLE = schemaOf("authpb.Role");

export interface StoredKey {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly create_revision: number;
  readonly mod_revision: number;
  readonly version: number;
  readonly lease: bigint;
  /** The order of this write within its revision. */
  readonly position: number;
}

export interface StoredLease {
  readonly ID: bigint;
  readonly TTL: number;
}

export interface StoredUser {
  readonly name: Uint8Array;
  /** The bcrypt hash of the password. */
  readonly password: Uint8Array;
  readonly roles: readonly string[];
  readonly options?: { readonly no_password: boolean } | undefined;
}

export interface StoredRole {
  readonly name: Uint8Array;
  readonly keyPermission: readonly pb.Permission[];
}

export interface Accounts {
  readonly users: readonly StoredUser[];
  readonly roles: readonly StoredRole[];
  /** Whether clients must log in. */
  readonly isEnabled: boolean;
}

export interface Snapshot {
  /** The SHA-256 of the database, in hex. */
  readonly hash: string;
  readonly revision: number;
  readonly accounts: Accounts;
  leases(): Generator<StoredLease>;
  /** Yields the newest record of each key that exists, and `undefined` for each other record that it reads. */
  keys(keysPerPass?: number): Generator<StoredKey | undefined>;
}

export function invalidSnapshot(path: string, problem: string): CommandError {
  return new CommandError("SNAPSHOT_INVALID", EXIT.input, `${path} ${problem}`, { path });
}

/** Rewords the errors of the database and of its messages. */
function explain(path: string, error: unknown): unknown {
  if (!(error instanceof RangeError || error instanceof EtcdError)) return error;
  const what = error instanceof RangeError ? error.message : "a record cannot be decoded";
  return invalidSnapshot(path, `is damaged: ${what}; save the snapshot again`);
}

function* explained<T>(path: string, items: Iterable<T>): Generator<T> {
  try {
    yield* items;
  } catch (error) {
    throw explain(path, error);
  }
}

function countOf(items: Iterable<unknown>): number {
  let count = 0;
  for (const _ of items) count++;
  return count;
}

function* leasesOf(bolt: Bolt): Generator<StoredLease> {
  for (const { value } of bolt.backwards("lease")) yield decode(LEASE, value) as unknown as StoredLease;
}

function accountsOf(bolt: Bolt): Accounts {
  const allIn = (bucket: string, schema: Schema): unknown[] =>
    Array.from(bolt.backwards(bucket), ({ value }) => decode(schema, value));
  return {
    users: allIn("authUsers", USER) as StoredUser[],
    roles: allIn("authRoles", ROLE) as StoredRole[],
    isEnabled: bolt.backwards("auth").some(({ key, value }) => key.toString() === "authEnabled" && value[0] === 1),
  };
}

/** Reads the newest records first, so the first one of a key decides. Each pass takes a share of the keys. */
function* keysOf(bolt: Bolt, keysPerPass: number): Generator<StoredKey | undefined> {
  const passes = Math.ceil(countOf(bolt.backwards("key")) / keysPerPass);
  for (let pass = 0; pass < passes; pass++) {
    const seen = new Set<string>();
    for (const { key: id, value } of bolt.backwards("key")) {
      const record = decode(KEY_VALUE, value) as unknown as Omit<StoredKey, "position">;
      const digest = createHash("sha256").update(record.key).digest();
      const name = digest.toString("latin1", 0, 16);
      const isNewest = digest.readUInt32BE(16) % passes === pass && !seen.has(name);
      if (isNewest) seen.add(name);
      yield isNewest && id.length === RECORD_ID_BYTES
        ? { ...record, position: Number(id.readBigUInt64BE(9)) }
        : undefined;
    }
  }
}

/** A compaction may have removed the last records, so its own revision counts too. */
function revisionOf(bolt: Bolt): number {
  const [last] = bolt.backwards("key");
  const compactions = [...bolt.backwards("meta")].filter(({ key }) => key.toString().endsWith("CompactRev"));
  const ids = [...(last === undefined ? [] : [last.key]), ...compactions.map(({ value }) => value)];
  return Math.max(1, ...ids.map((id) => Number(id.readBigUInt64BE(0))));
}

export interface SnapshotOptions {
  /** Accepts a database without a hash, such as a copy of member/snap/db, or with a wrong one. */
  readonly skipHashCheck?: boolean | undefined;
  readonly signal?: AbortSignal;
}

async function checkedHash(file: FileHandle, path: string, size: number, options: SnapshotOptions): Promise<string> {
  const hasHash = size % SECTOR_BYTES === HASH_BYTES;
  const mustCheck = options.skipHashCheck !== true;
  if (mustCheck && !hasHash) {
    const advice = "save the snapshot again, or pass --skip-hash-check for a copy of member/snap/db";
    throw invalidSnapshot(path, `does not end with a hash, so it may be incomplete; ${advice}`);
  }
  const end = hasHash ? size - HASH_BYTES : size;
  const hash = createHash("sha256");
  for await (const chunk of file.createReadStream({ start: 0, end: end - 1, autoClose: false })) {
    options.signal?.throwIfAborted();
    hash.update(chunk as Buffer);
  }
  const { buffer: stored } = await file.read(Buffer.alloc(HASH_BYTES), 0, HASH_BYTES, end);
  const computed = hash.digest();
  if (mustCheck && !computed.equals(stored))
    throw invalidSnapshot(path, "is damaged: its SHA-256 does not match; copy or save the snapshot again");
  return computed.toString("hex");
}

/**
 * Checks the file's hash and opens its database. The result reads from `file`, so that must stay open.
 * @throws CommandError SNAPSHOT_INVALID if the file is damaged or is no snapshot of etcd. The generators do so too.
 */
export async function readSnapshot(file: FileHandle, path: string, options: SnapshotOptions = {}): Promise<Snapshot> {
  const foreign = invalidSnapshot(path, "is not a snapshot of etcd v3; make one with `etcdctl snapshot save FILE`");
  const stats = await file.stat();
  if (!stats.isFile() || !isBoltFile(file.fd)) throw foreign;
  const hash = await checkedHash(file, path, stats.size, options);
  try {
    const bolt = new Bolt(file.fd, stats.size);
    if (!bolt.has("key") || !bolt.has("meta")) throw foreign;
    return {
      hash,
      revision: revisionOf(bolt),
      accounts: accountsOf(bolt),
      leases: () => explained(path, leasesOf(bolt)),
      keys: (keysPerPass = KEYS_PER_PASS) => explained(path, keysOf(bolt, keysPerPass)),
    };
  } catch (error) {
    throw explain(path, error);
  }
}
