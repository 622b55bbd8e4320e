/** Makes the calls with which a snapshot is read, and checks the shape of their answers. */
import { NarsesError } from "@narses/core";
import type { CallOptions } from "../connection/calls.ts";
import type { LargePage } from "../verify/large-page.ts";

export type Call = (replica: number, method: string, params: unknown, options?: CallOptions) => Promise<unknown>;

/** The number of attempts per request. The replica or this process may be busy for longer than the timeout. */
export const TRIES = 3;

export const isTimeout = (error: unknown): boolean => error instanceof NarsesError && error.code === "TIMEOUT";

const isBytes = (value: unknown): value is Uint8Array => value instanceof Uint8Array;
const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;
const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> => (value ?? {}) as Record<string, unknown>;
const malformed = (): NarsesError =>
  new NarsesError("FRAME_INVALID", 'the replica sent a malformed answer to the "snapshot" call; ask another replica');

export function headIn(answer: unknown): { readonly seq: number; readonly head: Uint8Array } {
  const { seq, head } = fieldsOf(answer);
  if (!isCount(seq) || !isBytes(head)) throw malformed();
  return { seq, head };
}

export function tableIn(answer: unknown): { readonly entries: Uint8Array; readonly isLast: boolean } {
  const { entries, next } = fieldsOf(answer);
  if (!isBytes(entries)) throw malformed();
  return { entries, isLast: next === null };
}

export function pagesIn(answer: unknown): { readonly pages: readonly Uint8Array[]; readonly large?: LargePage } {
  const { pages, large } = fieldsOf(answer);
  if (!Array.isArray(pages) || !pages.every(isBytes)) throw malformed();
  if (large === undefined) return { pages };
  const { bucket, size } = fieldsOf(large);
  if (!isCount(bucket) || !isCount(size)) throw malformed();
  return { pages, large: { bucket, size } };
}

/** Frees the reader's place at a replica. If the call fails, the replica releases the state by itself later. */
export async function release(call: Call, replica: number, seq: number, saved: boolean = false): Promise<void> {
  await call(replica, "snapshot", { part: "end", seq, saved }).catch(() => undefined);
}
