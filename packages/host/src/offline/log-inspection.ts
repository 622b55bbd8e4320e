/**
 * Reads the vote log of a stopped replica without modifying the disk. The files are copied into memory and recovered
 * there, just as a start would recover them. An inspection therefore works on a read-only copy, and can be repeated.
 */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { NarsesError, recordSeq, type Batch, type ReplicaId, type Signed, type VoteRef } from "@narses/core";
import { lsnOf, MemoryFileSystem, openVoteLog, SEGMENT_BYTES_MIN, voteLogName } from "@narses/storage";
import { counted, type Codec, type LogRecord } from "@narses/runtime";
import { LOG_INSPECTION_BYTES_MAX } from "../limits.ts";
import { assertStopped } from "./holder.ts";

/** A record that a start would recover from the vote log. */
export interface InspectedRecord {
  /** The type of the record. */
  readonly type: LogRecord["type"];
  /** The view that the record refers to, or undefined if it has none, as with a checkpoint. */
  readonly view: number | undefined;
  /** The slot that the record refers to. For a checkpoint, this is the last slot that it covers. */
  readonly seq: number | undefined;
  /** The batch digest or the checkpoint root, in hex. */
  readonly digest: string | undefined;
  /** A short description of the record's other contents. */
  readonly holds: string;
  /** The size of the encoded record. */
  readonly bytes: number;
  /** The log sequence number, which counts records over the whole life of the log. */
  readonly lsn: number;
  /** The name of the segment file. `offset` is the position of the record's content in that file. */
  readonly segment: string;
  /** The position of the record's content in the segment file. */
  readonly offset: number;
  /** The decoded record. */
  readonly record: LogRecord;
}

export interface LogDamage {
  readonly file: string;
  readonly offset: number;
  readonly message: string;
}

/** The contents of a stopped replica's vote log. */
export interface LogInspection {
  /** The directory of the log. */
  readonly directory: string;
  /** The segment files and their sizes. */
  readonly segments: readonly { readonly file: string; readonly bytes: number }[];
  /** True if the replica closed the log. Otherwise the replica was killed, and any torn tail is ignored. */
  readonly closedCleanly: boolean;
  /** The records, in the order in which a start would read them. For a damaged log, only those before the damage. */
  readonly records: readonly InspectedRecord[];
  /** The damage that would make a start reject this log, if there is any. */
  readonly damage: LogDamage | undefined;
}

export interface InspectionOptions {
  readonly dataDirectory: string;
  readonly codec: Pick<Codec, "decodeRecord">;
  /** The epoch whose log is read, counted from the cluster's first epoch. The default is 0. */
  readonly epoch?: number;
}

/**
 * Reads and decodes the vote log in a data directory.
 * @throws NarsesError DATA_DIR_LOCKED while a replica runs on the directory, CONFIG_INVALID if it has no vote log,
 * REQUEST_TOO_LARGE above `LOG_INSPECTION_BYTES_MAX`, or DATA_VERSION.
 */
export async function inspectVoteLog({ dataDirectory, codec, epoch = 0 }: InspectionOptions): Promise<LogInspection> {
  assertStopped(dataDirectory);
  const directory = join(dataDirectory, voteLogName(epoch));
  const files = readSegments(directory);
  const { recovered, closedCleanly, damage } = await recover(directory, files);
  // Check again, because the files may be inconsistent if a replica started while they were read.
  assertStopped(dataDirectory);
  const locate = locator(files);
  const records: InspectedRecord[] = [];
  let undecodable: LogDamage | undefined;
  for (const bytes of recovered) {
    const position = locate(bytes);
    try {
      records.push({ ...summaryOf(codec.decodeRecord(bytes)), bytes: bytes.length, ...position });
    } catch (error) {
      if (!(error instanceof NarsesError) || error.code !== "DATA_CORRUPT") throw error;
      const file = join(directory, position.segment);
      undecodable = {
        file,
        offset: position.offset,
        message: `vote log ${file}, the record at byte ${position.offset}: ${error.message}`,
      };
      break;
    }
  }
  return {
    directory,
    closedCleanly,
    records,
    damage: damage ?? undecodable,
    segments: [...files].map(([path, bytes]) => ({ file: path.slice(directory.length + 1), bytes: bytes.length })),
  };
}

// ── files ────────────────────────────────────────────────────────────────────────────────────────────────────────

type Files = ReadonlyMap<string, Uint8Array>;

/** Returns the contents of the segment files by path, in ascending order. */
function readSegments(directory: string): Files {
  if (!existsSync(directory)) {
    const message = `there is no vote log in ${directory}: this replica has never run here, or it has lost its data`;
    throw new NarsesError("CONFIG_INVALID", message, { path: directory });
  }
  const names = readdirSync(directory)
    .filter((name) => /^votes-\d+\.wal$/.test(name))
    .sort();
  const size = names.reduce((sum, name) => sum + statSync(join(directory, name)).size, 0);
  if (size > LOG_INSPECTION_BYTES_MAX) {
    const message = `vote log ${directory} has ${size} bytes, but at most ${LOG_INSPECTION_BYTES_MAX} can be inspected`;
    throw new NarsesError("REQUEST_TOO_LARGE", message, { path: directory, size });
  }
  return new Map(names.map((name) => [join(directory, name), readFileSync(join(directory, name))]));
}

interface Outcome {
  readonly recovered: readonly Uint8Array[];
  readonly closedCleanly: boolean;
  readonly damage: LogDamage | undefined;
}

/**
 * Recovers as much of the log as possible. A damaged log is cut off at the damage, repeatedly, until the remaining part
 * can be read.
 */
async function recover(directory: string, files: Files): Promise<Outcome> {
  let left = files;
  let damage: LogDamage | undefined;
  for (;;) {
    try {
      const log = await openVoteLog({
        directory,
        files: new MemoryFileSystem({}, left),
        segmentBytes: SEGMENT_BYTES_MIN,
      });
      return {
        recovered: left.size === 0 ? [] : log.recovered,
        closedCleanly: damage === undefined && left.size > 0 && log.closedCleanly,
        damage,
      };
    } catch (error) {
      if (!(error instanceof NarsesError) || error.code !== "DATA_CORRUPT" || left.size === 0) throw error;
      const file = String(error.data["file"]);
      const offset = Number(error.data["offset"]);
      damage ??= { file, offset, message: error.message };
      left = cutOff(left, file, offset);
    }
  }
}

/** Drops all files after `file`, and zeroes `file` from `offset` on. Each call removes something, so recovery ends. */
function cutOff(files: Files, file: string, offset: number): Files {
  const before = [...files].filter(([path]) => path < file);
  const bytes = files.get(file);
  const kept = bytes === undefined ? undefined : Uint8Array.from(bytes).fill(0, offset);
  const changed = bytes !== undefined && kept !== undefined && Buffer.compare(bytes, kept) !== 0;
  if (changed && offset > 0) return new Map([...before, [file, kept]]);
  return new Map(before.length < files.size ? before : before.slice(0, -1));
}

/**
 * Returns a function that finds a record's content in the files. Call it in log order, so that it can distinguish
 * records with equal contents.
 */
function locator(files: Files): (content: Uint8Array) => Pick<InspectedRecord, "segment" | "offset" | "lsn"> {
  const segments = [...files].map(([path, bytes]) => ({
    name: path.slice(path.lastIndexOf("/") + 1),
    bytes: Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length),
  }));
  let at = { segment: 0, offset: 0 };
  const find = (content: Uint8Array, from: typeof at): typeof at | undefined => {
    for (let i = from.segment; i < segments.length; i++) {
      const offset = segments[i]?.bytes.indexOf(content, i === from.segment ? from.offset : 0) ?? -1;
      if (offset >= 0) return { segment: i, offset };
    }
    return undefined;
  };
  return (content) => {
    // The base records of a truncation are recovered first but were written later, so the search may wrap around.
    const found = find(content, at) ?? find(content, { segment: 0, offset: 0 });
    const segment = found && segments[found.segment];
    if (found === undefined || segment === undefined) return { segment: "", offset: 0, lsn: 0 };
    at = { segment: found.segment, offset: found.offset + content.length };
    return { segment: segment.name, offset: found.offset, lsn: lsnOf(segment.bytes, found.offset) };
  };
}

// ── records ──────────────────────────────────────────────────────────────────────────────────────────────────────

function summaryOf(record: LogRecord): Pick<InspectedRecord, "type" | "view" | "seq" | "digest" | "holds" | "record"> {
  const { type } = record;
  const seq = recordSeq(record);
  switch (record.type) {
    case "pre-prepared": {
      const own = record.signed === undefined ? "own proposal" : `signed by replica ${record.signed.body.sender}`;
      return {
        type,
        view: record.view,
        seq,
        digest: record.digest,
        holds: `${own}, ${batchText(record.batch)}`,
        record,
      };
    }
    case "prepared": {
      const { prePrepare, prepares } = record.certificate;
      return {
        type,
        view: prePrepare.body.view,
        seq,
        digest: prePrepare.body.digest,
        holds: `prepares of ${senders(prepares)}`,
        record,
      };
    }
    case "committed": {
      const { view, digest, commits } = record.certificate;
      const batch = record.batch === undefined ? "" : `, ${batchText(record.batch)}`;
      return { type, view, seq, digest, holds: `commits of ${senders(commits)}${batch}`, record };
    }
    case "view-left":
      return {
        type,
        view: record.view,
        seq,
        digest: undefined,
        holds: `stable ${record.stable.seq}, ${record.done === undefined ? "" : `done ${record.done}, `}${record.prepared.length} prepared`,
        record,
      };
    case "new-view": {
      const own = record.signed === undefined ? ", this replica's own, stored without its signature" : "";
      return {
        type,
        view: record.view,
        seq,
        digest: undefined,
        holds: `view-changes of ${signers(record.viewChanges)}${own}`,
        record,
      };
    }
    case "stable": {
      const { seq: covered, root, proof } = record.stable;
      return {
        type,
        view: undefined,
        seq: covered,
        digest: root,
        holds: proof.length === 0 ? "genesis" : `checkpoints of ${signers(proof)}`,
        record,
      };
    }
    case "vouched":
      return { type, view: undefined, seq, digest: record.root, holds: "own checkpoint", record };
    case "amnesia": {
      const { view, floor } = record;
      const until =
        floor === undefined
          ? "it does not vote until its peers have reported their progress"
          : `it does not vote before checkpoint ${floor.seq} and view ${floor.view}`;
      return { type, view, seq: floor?.seq, digest: undefined, holds: `votes before this were lost; ${until}`, record };
    }
    case "last-slot":
      return {
        type,
        view: undefined,
        seq: record.seq,
        digest: undefined,
        holds: "the epoch ends with this slot",
        record,
      };
    case "term": {
      const { term, vote } = record;
      return {
        type,
        view: undefined,
        seq,
        digest: undefined,
        holds: `term ${term}, ${vote === undefined ? "no vote yet" : `vote for replica ${vote}`}`,
        record,
      };
    }
    case "entry": {
      const { term, batch } = record;
      return {
        type,
        view: undefined,
        seq,
        digest: batch?.digest,
        holds: `of term ${term}, ${batch === undefined ? "the null batch" : batchText(batch)}`,
        record,
      };
    }
    case "promised":
      return {
        type,
        view: record.ballot,
        seq,
        digest: undefined,
        holds: `takes part in no ballot below ${record.ballot}`,
        record,
      };
    case "accepted": {
      const { ballot, batch } = record;
      return {
        type,
        view: ballot,
        seq,
        digest: batch?.digest,
        holds: `vote in ballot ${ballot} for ${batch === undefined ? "the null batch" : batchText(batch)}`,
        record,
      };
    }
    case "decided":
      return {
        type,
        view: undefined,
        seq: record.seq,
        digest: undefined,
        holds: "its votes up to this slot are for the decided batches",
        record,
      };
    case "base":
    case "target": {
      const { target } = record;
      return {
        type,
        view: undefined,
        seq: target.seq,
        digest: target.root,
        holds: type === "base" ? "the log begins after this checkpoint" : "the replica must fetch this state",
        record,
      };
    }
    case "lost":
      return {
        type,
        view: undefined,
        seq,
        digest: undefined,
        holds: "votes before this were lost; the replica does not vote",
        record,
      };
    case "whole":
      return {
        type,
        view: undefined,
        seq,
        digest: undefined,
        holds: "the lost votes can no longer cause a conflict; the replica votes again",
        record,
      };
  }
}

const signers = (messages: readonly Signed<{ readonly sender: ReplicaId }>[]): string =>
  messages.map(({ body }) => body.sender).join(", ");
const senders = (refs: readonly VoteRef[]): string => signers(refs.map(({ frame }) => frame));

function batchText(batch: Batch | undefined): string {
  if (batch === undefined) return "without its batch";
  const operations = batch.bundles.reduce((sum, bundle) => sum + bundle.operationCount, 0);
  return `${counted(operations, "operation")} in ${counted(batch.bundles.length, "bundle")}, ${batch.bytes.length} bytes`;
}
