/** Locates cluster files and replica homes, and suggests nearby ones when the user names the wrong directory. */
import { existsSync, readdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { ClusterConfig } from "@narses/core";
import { readJsonFile } from "@narses/storage/input-file";
import { CommandError, EXIT } from "./failure.ts";
import { clusterPath, type ClientFlags } from "./options.ts";

/** The most directory entries that are searched. */
const ENTRIES_MAX = 1_000;
const NAMED_MAX = 8;
/** No valid replica.json or key file is larger. */
const PEEKED_BYTES_MAX = 1 << 20;

/** Subdirectories of `directory` that hold `file`, in order of name. */
function holding(directory: string, file: string): readonly string[] {
  try {
    const entries = readdirSync(directory, { withFileTypes: true }).slice(0, ENTRIES_MAX);
    return entries
      .filter((entry) => entry.isDirectory() && existsSync(join(directory, entry.name, file)))
      .map(({ name }) => join(directory, name))
      .sort();
  } catch {
    return [];
  }
}

/** Home directories of replicas in a directory, or that directory itself when it is one. */
export const homesIn = (directory: string): readonly string[] =>
  existsSync(join(directory, "replica.json")) ? [directory] : holding(directory, "replica.json");

export interface HomePaths {
  readonly replica: number | null;
  readonly data: string;
  readonly marker: string;
  readonly key: string;
}

/** Reads where a home keeps its data and its key. It validates nothing, so it also works if files are damaged. */
export function peekAtHome(home: string): HomePaths {
  let file: Readonly<Record<string, unknown>>;
  try {
    file = (readJsonFile(join(home, "replica.json"), PEEKED_BYTES_MAX) ?? {}) as typeof file;
  } catch {
    file = {};
  }
  const { replica, data, marker, key } = file;
  return {
    replica: typeof replica === "number" ? replica : null,
    data: resolve(home, typeof data === "string" ? data : "data"),
    marker: resolve(home, typeof marker === "string" ? marker : "."),
    key: resolve(home, typeof key === "string" ? key : "replica.key"),
  };
}

/** Returns the public key that a key file names, or undefined if the file cannot be read. It needs no passphrase. */
export function publicKeyIn(path: string): unknown {
  try {
    return (readJsonFile(path, PEEKED_BYTES_MAX) as { readonly publicKey?: unknown } | null)?.publicKey;
  } catch {
    return undefined;
  }
}

const listed = (paths: readonly string[]): string =>
  `${paths.slice(0, NAMED_MAX).join(", ")}${paths.length > NAMED_MAX ? ", …" : ""}`;

/**
 * Checks that `home` is the home directory of a replica.
 * @throws CommandError CONFIG_INVALID when it is not. The message suggests the homes nearby.
 */
export function requireHome(home: string): void {
  if (existsSync(join(home, "replica.json"))) return;
  const parent = dirname(home);
  const inside = holding(home, "replica.json");
  const beside = existsSync(join(parent, "replica.json")) ? [parent] : holding(parent, "replica.json");
  const elsewhere =
    inside.length > 0
      ? `it holds the homes ${listed(inside)}; pass one of them`
      : beside.length > 0
        ? `did you mean ${listed(beside)}?`
        : "a home directory contains a replica.json, and is created by `init`; correct the path";
  const isParty = existsSync(join(home, "member.json"));
  const advice = isParty ? "it has not joined a cluster yet; run `member join` first" : elsewhere;
  const homes = inside.length > 0 ? inside : beside;
  throw new CommandError(
    "CONFIG_INVALID",
    EXIT.setup,
    `--home ${home} is not the home directory of a replica: ${advice}`,
    { field: "home", home, homes },
  );
}

/**
 * Reads and validates the cluster file that --cluster, --dir or NARSES_DIR names.
 * @throws CommandError CONFIG_INVALID when the file does not exist, or NarsesError when its content is invalid.
 */
export async function readCluster(flags: Pick<ClientFlags, "dir" | "cluster">): Promise<ClusterConfig> {
  const path = clusterPath(flags);
  if (!existsSync(path)) {
    const nearby = holding(flags.dir ?? ".", "cluster.json").filter(
      (directory) => !existsSync(join(directory, "replica.json")),
    );
    const [first] = nearby;
    const named = flags.cluster !== undefined || flags.dir !== undefined;
    const how =
      first === undefined
        ? "pass the directory that `init` created: --dir DIR, or export NARSES_DIR=DIR"
        : `there is a cluster in ${listed(nearby)}: --dir ${first}, or export NARSES_DIR=${first}`;
    throw new CommandError(
      "CONFIG_INVALID",
      EXIT.setup,
      `there is no cluster file ${path}${named ? "" : " here"}; ${how}`,
      { source: path, field: "cluster", nearby },
    );
  }
  const { loadCluster, readEpochs } = await import("@narses/host");
  const cluster = await loadCluster(path);
  const home = dirname(path);
  // A party's replica stores the links to later epochs, which may be the first to admit the party's client key.
  const isParty = flags.cluster === undefined && existsSync(join(home, "member.json"));
  return isParty ? readEpochs(cluster, home).file : cluster;
}
