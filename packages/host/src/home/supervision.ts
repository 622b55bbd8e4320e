/**
 * Supplies the time limit and the two files with which a replica survives an operation that does not end.
 *
 * `executing` holds one padded line of JSON that names the slot under way. It is never synced, because it has to
 * survive only the death of the process. `abandoned.json` holds the signed decisions, which a replay needs again.
 */
import { closeSync, constants, openSync, readFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { createContext, Script, type Context } from "node:vm";
import { fromHex, NarsesError, toHex, type ClientId } from "@narses/core";
import type { Attempt, Supervision } from "@narses/runtime";
import { replaceFile } from "@narses/storage";
import * as z from "zod";

const LINE_BYTES = 512;
const TIMER_ID_LENGTH_SHOWN = 32;

const count = z.int().min(0);
const hex = z.string().regex(/^(?:[0-9a-f]{2})+$/);
const attemptSchema = z.object({
  seq: count,
  operation: z
    .object({
      seq: count,
      batch: hex,
      bundle: count.nullable(),
      index: count,
      client: hex.transform((id) => id as ClientId),
      rid: count,
      timer: z.string().optional(),
    })
    .optional(),
  begun: count.optional(),
  timedOut: z.boolean().optional(),
});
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

function lineOf({ operation, ...attempt }: Attempt): Buffer {
  const timer = operation?.timer?.slice(0, TIMER_ID_LENGTH_SHOWN);
  const line = Buffer.alloc(LINE_BYTES, " ");
  line.write(JSON.stringify({ ...attempt, operation: operation && { ...operation, timer } }));
  return line;
}

const CALL = new Script("run()");
let context: Context | undefined;

/** The time limit of `node:vm` is the only way to end a running function and keep the process. */
function within<T>(limitMs: number, run: () => T): { readonly value: T } | undefined {
  if (limitMs === 0) return { value: run() };
  context ??= createContext();
  context["run"] = run;
  try {
    return { value: CALL.runInContext(context, { timeout: limitMs, displayErrors: false }) as T };
  } catch (error) {
    if ((error as { code?: unknown } | null)?.code === "ERR_SCRIPT_EXECUTION_TIMEOUT") return undefined;
    throw error;
  } finally {
    context["run"] = undefined;
  }
}

export interface SupervisionOptions {
  readonly limitMs: number;
  /** If true, an operation that did not end before is run again. */
  readonly retry: boolean;
}

export function openSupervision(
  directory: string,
  { limitMs, retry }: SupervisionOptions,
): Supervision & { close(): void } {
  const attemptPath = join(directory, "executing");
  const decisionsPath = join(directory, "abandoned.json");
  const earlier = readFile(attemptPath, attemptSchema);
  let file: number | undefined;
  return {
    limitMs,
    within: (run) => within(limitMs, run),
    earlier: retry && earlier !== undefined ? { seq: earlier.seq } : earlier,
    note(attempt) {
      try {
        file ??= openSync(attemptPath, constants.O_WRONLY | constants.O_CREAT, 0o600);
        writeSync(file, lineOf(attempt), 0, LINE_BYTES, 0);
      } catch {
        // A disk that fails here also fails the vote log, which reports it.
      }
    },
    decisions: readFile(decisionsPath, decisionsSchema) ?? [],
    store(decisions) {
      const json = decisions.map(({ config, signatures }) => ({
        config,
        signatures: signatures.map(({ key, signature }) => ({ key, signature: toHex(signature) })),
      }));
      try {
        replaceFile(decisionsPath, `${JSON.stringify(json, undefined, 2)}\n`);
      } catch (cause) {
        const message = `cannot write ${decisionsPath}: ${String(cause)}; free some space, and apply the decision again`;
        throw new NarsesError("DISK_FAILED", message, { path: decisionsPath }, { cause });
      }
    },
    close() {
      if (file !== undefined) closeSync(file);
      file = undefined;
    },
  };
}
