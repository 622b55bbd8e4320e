/**
 * Changes single bits in every kind of file that a deployment stores. The product must then give the same answer as
 * before, or an error that the store lists. Keys and times differ between runs, so a seed fixes only the places.
 */
import { cpSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadKeyFile } from "@narses/crypto";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { loadRegistrations } from "../../apps/consul/src/agent/files.ts";
import { pick, randomOf } from "../power-cut/random.ts";
import { suiteDirectory } from "../support/directories.ts";
import { Deployment } from "./deployment.ts";

const CHANGES_PER_KIND = 3;

interface Store {
  /** The file or directory in the deployment. */
  readonly path: string;
  /** The kinds of its files, as `kindOf` names them below `path`. A store that is one file has none. */
  readonly kinds?: readonly string[];
  /** The codes with which the product may refuse. A store without any must repair itself. */
  readonly errors: readonly string[];
  /** Reads the store from the path `copy`. */
  read(): Promise<unknown>;
}

const original = suiteDirectory();
const deployment = new Deployment();
const copy = deployment.site.path("copy");

const EMPTY_LEVELDB = ["CURRENT", "MANIFEST-N", "LOG"];
const LEVELDB = [...EMPTY_LEVELDB, "N.ldb", "N.log"];
const STATE = [...LEVELDB, "N.pages", "CORRECTED"];
const inside = (folder: string, kinds: readonly string[]): string[] => kinds.map((kind) => join(folder, kind));

/** The links between epochs in a cluster file are verified as receipts are. */
const CLUSTER_FILE_ERRORS = ["CONFIG_INVALID", "RECEIPT_INVALID"];

const REPLICA: Store = {
  path: "notes/replica-0",
  kinds: [
    "cluster.json",
    "replica.json",
    "replica.key",
    "replica.voted",
    "epochs/N.link",
    ...inside("data", ["superblock", "recent-blocks", "executing", "epochs/N.link", "votes/votes-N.wal"]),
    ...inside("data", ["scrub-place-state", "scrub-place-blocks"]),
    ...inside("data/lock", EMPTY_LEVELDB),
    ...inside("data/blocks", LEVELDB),
    ...inside("data/state", STATE),
  ],
  errors: ["DATA_CORRUPT", "DATA_DIR_FOREIGN", "CONFIG_INVALID", "KEY_INVALID"],
  read: () => deployment.readReplica("copy"),
};

const OTHER_STORES: readonly Store[] = [
  { path: "mirror", kinds: STATE, errors: [], read: () => deployment.readMirror("copy") },
  { path: "history", kinds: inside("N-N", LEVELDB), errors: [], read: () => deployment.readStatement("copy") },
  {
    path: "history",
    kinds: ["gateway.token"],
    errors: ["TOKENS_INVALID"],
    read: () => deployment.readStatement("copy"),
  },
  {
    path: "keys",
    kinds: [...EMPTY_LEVELDB, "N.ldb"], // The journal empties its log when it closes.
    errors: ["DATA_CORRUPT"],
    read: () => deployment.submitWithKeys("copy"),
  },
  {
    path: "archive",
    kinds: ["N.blocks", "cluster.json", "archive.key", ".lock/superblock", ...inside(".lock/lock", EMPTY_LEVELDB)],
    errors: ["ARCHIVE_INVALID", "KEY_INVALID", ...CLUSTER_FILE_ERRORS],
    read: () => deployment.readArchive("copy"),
  },
  {
    path: "notes.snapshot",
    errors: ["SNAPSHOT_INVALID"],
    read: () => deployment.run("snapshot verify @copy --dir @notes"),
  },
  {
    path: "notes.snapshot.cluster.json",
    errors: CLUSTER_FILE_ERRORS,
    read: () => deployment.run("snapshot verify @notes.snapshot --cluster @copy"),
  },
  {
    path: "note.receipt",
    errors: ["RECEIPT_FILE", "RECEIPT_INVALID"],
    read: () => deployment.run("verify receipt @copy --dir @notes"),
  },
  {
    path: "next.plan",
    errors: ["PLAN_INVALID", "CONFIG_INVALID", "CHANGE_UNSIGNED"],
    read: () => deployment.run("cluster apply @copy --dry-run --dir @notes"),
  },
  {
    path: "notes/cluster.json",
    errors: CLUSTER_FILE_ERRORS,
    read: () => deployment.run("verify receipt @note.receipt --cluster @copy"),
  },
  { path: "notes/admin.key", errors: ["KEY_INVALID"], read: async () => loadKeyFile(copy) },
  {
    path: "consul",
    kinds: ["registrations.json"],
    errors: ["DATA_CORRUPT"],
    read: async () => loadRegistrations(copy),
  },
];

/** Files are of one kind if their paths differ only in a number, a cluster id or the ending `.old`. */
function kindOf(path: string): string {
  return path
    .replace(/[0-9a-f]{16}|(?<!replica-)\d+/g, "N")
    .replace("/votes-N/", "/votes/")
    .replace(/\.old$/, "");
}

const kindsOf = ({ path, kinds = [""] }: Store): string[] => inside(path, kinds);

/** Lists the files that have a bit to change. Only Git reads `.gitignore`. */
function storedFiles(): string[] {
  const paths = readdirSync(original, { recursive: true, encoding: "utf8" }).sort();
  return paths.filter((path) => {
    const stats = statSync(join(original, path));
    return stats.isFile() && stats.size > 0 && !path.endsWith(".gitignore");
  });
}

/** Leaves out long runs of zeros, which are padding, and addresses, so that the test never dials a stranger. */
function offsetsIn(bytes: Buffer): number[] {
  const pieces = bytes.toString("latin1").matchAll(/\0{64}\0*|\/ip4\/[\d.]+\/tcp\/\d+|[^]/g);
  return [...pieces].filter(([text]) => text.length === 1).map(({ index }) => index);
}

function makeCopy(path: string): void {
  rmSync(copy, { recursive: true, force: true });
  cpSync(join(original, path), copy, { recursive: true });
}

/** Changes one bit in the copy of a store, and describes the place. */
function changeBit(store: Store, kind: string, seed: number): string {
  const random = randomOf(`${kind} ${seed}`);
  const files = storedFiles().filter((path) => kindOf(path) === kind);
  const file = pick(random, files);
  const bytes = readFileSync(join(original, file));
  const offset = pick(random, offsetsIn(bytes));
  const bit = random(8);
  bytes.writeUInt8(bytes.readUInt8(offset) ^ (1 << bit), offset);
  writeFileSync(join(copy, file.slice(store.path.length)), bytes);
  return `bit ${bit} of byte ${offset} of ${file}`;
}

function testStore(store: Store): void {
  let rightAnswer: unknown;

  beforeAll(async () => {
    makeCopy(store.path);
    rightAnswer = await store.read();
  });

  test.for(kindsOf(store))("a changed bit in %s gives the right answer or a clear error", async (kind) => {
    for (let seed = 0; seed < CHANGES_PER_KIND; seed++) {
      makeCopy(store.path);
      const place = changeBit(store, kind, seed);
      const [outcome] = await Promise.allSettled([store.read()]);
      if (outcome.status === "fulfilled") {
        expect(outcome.value, place).toEqual(rightAnswer);
      } else {
        const { code, message } = outcome.reason as Error & { readonly code?: string };
        expect(store.errors, `${place}: ${message}`).toContain(code);
      }
    }
  });
}

beforeAll(async () => {
  await deployment.create();
  cpSync(deployment.site.root, original, { recursive: true });
  rmSync(join(original, "app.mjs")); // The test support wrote this file.
});

afterAll(async () => {
  await deployment.stop();
  await deployment.site.close();
});

test("every stored file belongs to a kind, and every kind has a file", () => {
  // The ledger's cluster and the applied plan have the same kinds of files as the other cluster and plan.
  const found = storedFiles().map((path) =>
    kindOf(path.replace(/^bank\//, "notes/").replace("notes.plan", "next.plan")),
  );
  const known = [REPLICA, ...OTHER_STORES].flatMap(kindsOf);
  expect(new Set(found)).toEqual(new Set(known));
});

describe("a replica's home", () => testStore(REPLICA));

describe("beside running replicas", () => {
  beforeAll(() => deployment.start());
  describe.for(OTHER_STORES)("$path", (store) => testStore(store));
});
