/**
 * Supplies the time limit and the files with which a replica survives an operation that does not end.
 *
 * `executing` holds one padded line of JSON that names the slot under way and the highest finished slot. Syncing it for
 * every slot would be slow, so the line also names the boot of the machine, which reveals a power cut.
 * `abandoned.json` holds the signed decisions, which a replay needs again. A copy of it and `pledge.json` lie beside
 * the vote marker, because they must bind a replica that has lost its data directory too.
 */
import { closeSync, constants, fdatasyncSync, openSync, readFileSync, unlinkSync, writeSync } from "node:fs";
import { uptime } from "node:os";
import { join } from "node:path";
import { fromHex, NarsesError, toHex, type ClientId } from "@narses/core";
import type { Attempt, Supervision } from "@narses/runtime";
import { replaceFile } from "@narses/storage";
import * as z from "zod";
import { within } from "./time-limit.ts";

const LINE_BYTES = 640;
const SPACE = 32;
/** Replaces the boot in the last line of an instance, after which no note can have been lost. */
const CLOSED = "closed";
const TIMER_ID_LENGTH_SHOWN = 32;

const count = z.int().min(0);
const hex = z.string().regex(/^(?:[0-9a-f]{2})+$/);
const operationSchema = z.object({
  seq: count,
  batch: hex,
  bundle: count.nullable(),
  index: count,
  client: hex.transform((id) => id as ClientId),
  rid: count,
  timer: z.string().optional(),
});
const attemptSchema = z.object({
  seq: count,
  operation: operationSchema.optional(),
  begun: count.optional(),
  timedOut: z.boolean().optional(),
});
const finishedSchema = z.object({ finished: count, boot: z.string() });
const pledgeSchema = z.object({ operation: operationSchema, decision: z.string() });
const decisionsSchema = z.array(
  z.object({ config: z.string(), signatures: z.array(z.object({ key: hex, signature: hex.transform(fromHex) })) }),
);

/** A missing or damaged file is ignored. At worst, the replica then finds the same operation again. */
function readFile<T>(path: string, schema: z.ZodType<T>): T | undefined {
  try {
    return schema.parse(JSON.parse(readFileSync(path, "utf8")));
  } catch {
    return undefined;
  }
}

function writeFile(path: string, json: unknown): void {
  try {
    replaceFile(path, `${JSON.stringify(json, undefined, 2)}\n`);
  } catch (cause) {
    const message = `cannot write ${path}: ${String(cause)}; free some space, and apply the decision again`;
    throw new NarsesError("DISK_FAILED", message, { path }, { cause });
  }
}

/** Without Linux's id, the time of the boot serves. If it seems to change, the replica only becomes more careful. */
function bootId(): string {
  try {
    return readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
  } catch {
    return String(Math.round((Date.now() / 1_000 - uptime()) / 30));
  }
}

const line = Buffer.alloc(LINE_BYTES);

/** The next call overwrites the result. */
function lineOf({ seq, operation, begun, timedOut }: Attempt, finished: number, boot: string): Buffer {
  const shown = operation && { ...operation, timer: operation.timer?.slice(0, TIMER_ID_LENGTH_SHOWN) };
  const length = line.write(JSON.stringify({ seq, begun, timedOut, finished, boot, operation: shown }));
  return line.fill(SPACE, length);
}

export interface SupervisionOptions {
  readonly markerDirectory: string;
  /** True if the replica has never run in this epoch. */
  readonly isNew: boolean;
  readonly limitMs: number;
  /** If true, an operation that did not end before is run again. */
  readonly retry: boolean;
}

export function openSupervision(
  directory: string,
  { markerDirectory, isNew, limitMs, retry }: SupervisionOptions,
): Required<Supervision> & { close(): void } {
  const attemptPath = join(directory, "executing");
  const pledgePath = join(markerDirectory, "pledge.json");
  const decisionsPaths = [markerDirectory, directory].map((folder) => join(folder, "abandoned.json"));
  const decisions = decisionsPaths.flatMap((path) => readFile(path, decisionsSchema) ?? []);
  const found = readFile(attemptPath, attemptSchema);
  const earlier = retry && found !== undefined ? { seq: found.seq } : found;
  const noted = readFile(attemptPath, finishedSchema);
  const thisBoot = bootId();
  let attempt: Attempt = found ?? { seq: 0 };
  let finished = isNew ? 0 : (noted?.finished ?? 0);
  let mustSync = noted?.boot === CLOSED;
  let file: number | undefined;
  /** The note that ends a slot also announces the next one, which then needs no write of its own. */
  let announced: Attempt | undefined;
  const write = (boot: string): void => {
    try {
      file ??= openSync(attemptPath, constants.O_WRONLY | constants.O_CREAT, 0o600);
      writeSync(file, lineOf(announced ?? attempt, finished, boot), 0, LINE_BYTES, 0);
      if (mustSync) fdatasyncSync(file);
      mustSync = boot === CLOSED;
    } catch {
      discard();
    }
  };
  const closeFile = (): void => {
    const open = file;
    file = undefined;
    if (open !== undefined) closeSync(open);
  };
  /** An outdated line must not pass for a complete one. */
  const discard = (): void => {
    try {
      closeFile();
      unlinkSync(attemptPath);
    } catch {
      // A disk that fails here also fails the vote log, which reports it.
    }
  };
  return {
    limitMs,
    within: (run, ownMs = limitMs) => within(Math.min(ownMs, limitMs), run),
    earlier,
    note(next) {
      const isWritten = file !== undefined && next.seq === announced?.seq && next.operation === undefined;
      attempt = next;
      announced = undefined;
      if (!isWritten) write(thisBoot);
    },
    finished: { seq: finished, isComplete: isNew || noted?.boot === thisBoot || noted?.boot === CLOSED },
    noteFinished(seq) {
      finished = seq;
      if (attempt !== found && attempt.seq === seq) announced = { seq: seq + 1 };
      write(thisBoot);
    },
    pledge: readFile(pledgePath, pledgeSchema),
    storePledge: (pledge) => writeFile(pledgePath, pledge),
    decisions: [...new Map(decisions.map((decision) => [decision.config, decision])).values()],
    store(accepted) {
      const json = accepted.map(({ config, signatures }) => ({
        config,
        signatures: signatures.map(({ key, signature }) => ({ key, signature: toHex(signature) })),
      }));
      for (const path of decisionsPaths) writeFile(path, json);
    },
    close() {
      announced = undefined;
      if (file !== undefined) write(CLOSED);
      closeFile();
    },
  };
}
