/** Checks a machine: Node, the native modules, the limit of open files, and the disk. */
import { closeSync, existsSync, fdatasyncSync, mkdtempSync, openSync, rmSync, writeSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { backends } from "@narses/crypto";
import { freeBytesOf, openFilesLimit, shareOpenFiles } from "@narses/host";
import { count } from "../table.ts";
import { attempt, finding, type Finding } from "./finding.ts";

const SYNCS = 21;
/** An operation waits for three syncs in a row, so a slower disk dominates its latency. */
const SYNC_SLOW_MS = 20;
/** The syncs stop after this long, so that a very slow disk is reported soon. */
const SYNCS_MS = 3_000;
const SPACE_LOW_BYTES = 2 * 2 ** 30;

async function checkDatabase(): Promise<Finding> {
  try {
    await import("classic-level");
    return finding("database", "ok", "the native module classic-level loads");
  } catch (error) {
    const [reason] = String((error as Error).message).split("\n");
    return finding("database", "failure", `classic-level does not load (${reason}); run npm install on this machine`);
  }
}

function checkSignatures(): Finding {
  const name = backends()[0]?.name ?? "noble";
  if (name !== "noble" && name !== "node:crypto") return finding("signatures", "ok", `Ed25519 by ${name}`);
  return finding(
    "signatures",
    "warning",
    `Ed25519 by ${name}, which is slow; install the optional dependency sodium-native`,
  );
}

function checkOpenFiles(): Finding {
  const limit = openFilesLimit();
  if (limit === undefined) return finding("open files", "ok", "this system reports no limit");
  const { clients } = shareOpenFiles(limit);
  const text = `the limit of ${count(limit)} allows ${count(clients)} client connections`;
  if (clients === shareOpenFiles(undefined).clients) return finding("open files", "ok", text);
  return finding("open files", "warning", `${text}; raise it with ulimit -n 65536, or LimitNOFILE for systemd`);
}

const gibibytes = (bytes: number): string => `${(bytes / 2 ** 30).toFixed(1)} GiB`;

function checkSpace(directory: string, reserveBytes: number): Finding {
  const free = freeBytesOf(directory);
  if (free === undefined)
    return finding("disk space", "warning", `the file system of ${directory} does not report its free space`);
  const text = `${gibibytes(free)} are free in ${directory}`;
  if (free < reserveBytes)
    return finding(
      "disk space",
      "failure",
      `${text}, and the replica freezes below ${gibibytes(reserveBytes)}; free some space`,
    );
  return free < SPACE_LOW_BYTES
    ? finding("disk space", "warning", `only ${text}; free some space`)
    : finding("disk space", "ok", text);
}

/** Appends small records and syncs each, as the vote log does. */
function checkSyncs(directory: string): Finding {
  const scratch = mkdtempSync(join(directory, "doctor-"));
  const times: number[] = [];
  try {
    const file = openSync(join(scratch, "syncs"), "w");
    for (const untilMs = performance.now() + SYNCS_MS; times.length < SYNCS && performance.now() < untilMs;) {
      const startedMs = performance.now();
      writeSync(file, new Uint8Array(512));
      fdatasyncSync(file);
      times.push(performance.now() - startedMs);
    }
    closeSync(file);
  } finally {
    rmSync(scratch, { recursive: true });
  }
  const median = times.sort((a, b) => a - b)[times.length >> 1] ?? NaN;
  const text = `the median of ${times.length} syncs is ${median.toFixed(2)} ms`;
  if (median <= SYNC_SLOW_MS) return finding("disk sync", "ok", text);
  return finding("disk sync", "warning", `${text}; every vote waits for a sync, so use a faster disk`);
}

/** `dataDirectory` need not exist yet. Its nearest existing parent is then measured. */
export async function checkMachine(dataDirectory: string, reserveBytes: number): Promise<readonly Finding[]> {
  let directory = resolve(dataDirectory);
  while (!existsSync(directory)) directory = dirname(directory);
  return [
    finding("node", "ok", process.versions.node), // No command starts on an older Node.
    await checkDatabase(),
    checkSignatures(),
    checkOpenFiles(),
    checkSpace(directory, reserveBytes),
    await attempt("disk sync", () => checkSyncs(directory)),
  ];
}
