/** The endpoints under /v1/kv/. */
import { AnswerBuilder, type Steps } from "@narses/coordination/gateway";
import { badRequest, ConsulError } from "../protocol/errors.ts";
import { parseUint64 } from "../protocol/fields.ts";
import { entryJson } from "../protocol/shapes.ts";
import type { Datacenter } from "../service/datacenter.ts";
import type { Result } from "../service/waiting-queries.ts";
import {
  entriesUnder,
  entryOf,
  indexOfAbsence,
  indexOfDeletions,
  indexOfFates,
  KEYS,
  valueOf,
  type Entry,
} from "../state-machine/entries.ts";
import { KEY_LENGTH_MAX, type Step } from "../state-machine/operations.ts";
import type { View } from "../state-machine/work.ts";
import { datacenterOf, json, subjectOf, type Call, type Reply, type Routes } from "./call.ts";
import { joined } from "./json-steps.ts";
import { cleanPath, redirectTo } from "./paths.ts";
import { answerRead, modeOf, type Reader } from "./reads.ts";

const KV_PATH = "/v1/kv/";
/** The largest answer about a prefix. A larger one gets status 500. */
const ANSWER_BYTES_MAX: number = 128 << 20;
/** The memory that a listed entry takes besides its text. */
const ITEM_BYTES = 256;
const NO_BYTES = new Uint8Array();
/** A browser must show a raw value as text, whatever it holds. */
const RAW_HEADERS = {
  "content-type": "text/plain",
  "x-content-type-options": "nosniff",
  "content-security-policy": "sandbox",
};
/** Keys of at most this many characters are stored in the order of their bytes. */
const ORDERED_KEY_LENGTH = 66;

export function checkKey(key: string): string {
  if (key.length > KEY_LENGTH_MAX)
    throw badRequest(`the key has ${key.length} characters, and the most is ${KEY_LENGTH_MAX}`);
  return key;
}

/** An index that is too large for a number matches no entry, and neither does the one that stands for it. */
export const indexFrom = (decimal: string): number => Math.min(Number.MAX_SAFE_INTEGER, Number(decimal));

/** A longer text cannot be the id of a session, and is cut to keep operations small. */
export const sessionFrom = (text: string): string =>
  text
    .slice(0, 64)
    .toLowerCase()
    .replace(/\P{ASCII}/gu, "?");

interface Listed {
  readonly key: string;
  readonly text: string;
}

function* inKeyOrder(items: Listed[]): Steps<string[]> {
  const sorted = items.some(({ key }) => key.length > ORDERED_KEY_LENGTH)
    ? yield* AnswerBuilder.sorted(items, (a, b) => Buffer.compare(Buffer.from(a.key), Buffer.from(b.key)))
    : items;
  return sorted.map(({ text }) => text);
}

function* readOne(view: View, key: string, isRaw: boolean): Steps<Result> {
  const entry = entryOf(view, key);
  if (entry === undefined) return { index: indexOfAbsence(view, key), body: undefined };
  const value = valueOf(view, entry);
  yield value.length;
  return { index: entry.modifyIndex, body: isRaw ? value : `[${entryJson(entry, value)}]` };
}

function* lastRemovalUnder(view: View, prefix: string): Steps<number> {
  return Math.max(indexOfDeletions(view, prefix), yield* indexOfFates(view, prefix));
}

/** `list` returns undefined for an entry that the answer leaves out. */
function* readMany(
  view: View,
  { quietPrefixes }: Datacenter,
  prefix: string,
  list: (entry: Entry) => Listed | undefined,
): Steps<Result> {
  const items: Listed[] = [];
  let [bytes, count, newest] = [0, 0, 0];
  for (const entry of entriesUnder(view, prefix)) {
    if (entry !== undefined) count++;
    newest = Math.max(newest, entry?.modifyIndex ?? 0);
    const item = entry && list(entry);
    yield item === undefined ? 0 : ITEM_BYTES + item.text.length;
    if (item === undefined) continue;
    bytes += item.text.length;
    if (bytes > ANSWER_BYTES_MAX)
      throw new ConsulError(
        500,
        `the answer would have more than ${ANSWER_BYTES_MAX} bytes; ask for a narrower prefix`,
      );
    items.push(item);
  }
  const reading = { count, newest, index: Math.max(newest, yield* lastRemovalUnder(view, prefix)) };
  const index = quietPrefixes.indexOf(prefix, reading, view.meta.floor);
  return { index, body: items.length === 0 ? undefined : yield* joined(yield* inKeyOrder(items)) };
}

function* readKeys(view: View, datacenter: Datacenter, prefix: string, separator: string): Steps<Result> {
  const seen = new Set<string>();
  const { index, body } = yield* readMany(view, datacenter, prefix, (entry) => {
    const at = separator === "" ? -1 : entry.key.indexOf(separator, prefix.length);
    const key = at < 0 ? entry.key : entry.key.slice(0, at + separator.length);
    if (seen.has(key)) return undefined;
    seen.add(key);
    return { key, text: JSON.stringify(key) };
  });
  // The list of all keys exists even when it is empty.
  return { index, body: body ?? (prefix === "" ? "[]" : undefined) };
}

function readerOf(call: Call, key: string): Reader {
  const { query } = call;
  const topic = KEYS + key;
  if (query.has("keys")) {
    const separator = query.get("separator") ?? query.get("seperator") ?? "";
    return { topic, isPrefix: true, read: (view, datacenter) => readKeys(view, datacenter, key, separator) };
  }
  if (query.has("recurse")) {
    const read: Reader["read"] = (view, datacenter) =>
      readMany(view, datacenter, key, (entry) => ({ key: entry.key, text: entryJson(entry, valueOf(view, entry)) }));
    return { topic, isPrefix: true, read };
  }
  subjectOf(call, "key name");
  const isRaw = query.has("raw");
  return { topic, read: (view) => readOne(view, key, isRaw), ...(isRaw && { headers: RAW_HEADERS }) };
}

/** Returns the index until which a key or prefix had data. It is infinite if there is data now. */
function* lastUseOf(view: View, key: string, isPrefix: boolean): Steps<number> {
  for (const entry of isPrefix ? entriesUnder(view, key) : [entryOf(view, key)]) {
    if (entry !== undefined) return Infinity;
    yield 0;
  }
  return isPrefix ? yield* lastRemovalUnder(view, key) : indexOfAbsence(view, key);
}

/** Consul always redirects to the clean path. Here keys such as "a//b" can be written, and they must stay readable. */
async function redirectOf(call: Call, isPrefix: boolean): Promise<Reply | undefined> {
  const clean = cleanPath(call.path);
  if (clean === call.path || !clean.startsWith(KV_PATH)) return undefined;
  const datacenter = datacenterOf(call);
  if (modeOf(call, datacenter) !== "stale") await datacenter.sync();
  const meansClean = await datacenter.readInTurns(function* (view) {
    const asWritten = yield* lastUseOf(view, call.rest, isPrefix);
    return (yield* lastUseOf(view, clean.slice(KV_PATH.length), isPrefix)) > asWritten;
  });
  return meansClean ? redirectTo(clean, call.query) : undefined;
}

async function get(call: Call): Promise<Reply> {
  const key = checkKey(call.rest);
  const reader = readerOf(call, key);
  const { isPrefix = false } = reader;
  if (isPrefix) datacenterOf(call).quietPrefixes.noteClientIndex(key, Number(call.query.get("index")));
  return (await redirectOf(call, isPrefix)) ?? answerRead(call, reader);
}

function numberOf({ query }: Call, name: string): string {
  const text = query.get(name) ?? "0";
  const decimal = parseUint64(text);
  if (decimal !== undefined) return decimal;
  const problem = /^\d+$/.test(text) ? "value out of range" : "invalid syntax";
  throw new ConsulError(500, `strconv.ParseUint: parsing ${JSON.stringify(text)}: ${problem}`);
}

/** Returns the option that chooses the verb, of which a request may have one. */
function choiceOf<Name extends string>({ query }: Call, names: readonly Name[]): Name | undefined {
  const [first, second] = names.filter((name) => query.has(name));
  if (second !== undefined) throw badRequest(`Conflicting flags: ${first} and ${second}`);
  return first;
}

async function submit(call: Call, step: Omit<Step, "key" | "index">): Promise<Reply> {
  const key = checkKey(step.verb === "delete-tree" ? call.rest : subjectOf(call, "key name"));
  const index = indexFrom(numberOf(call, "cas"));
  return json(await datacenterOf(call).submit({ type: "write", step: { ...step, key, index } }));
}

function put(call: Call): Promise<Reply> {
  const choice = choiceOf(call, ["cas", "acquire", "release"] as const);
  const verb = choice === undefined ? "set" : ({ cas: "cas", acquire: "lock", release: "unlock" } as const)[choice];
  const session = sessionFrom(call.query.get("acquire") ?? call.query.get("release") ?? "");
  if (session === "" && (verb === "lock" || verb === "unlock")) throw new ConsulError(500, "missing session");
  return submit(call, { verb, value: call.body, flags: numberOf(call, "flags"), session });
}

function remove(call: Call): Promise<Reply> {
  const choice = choiceOf(call, ["recurse", "cas"] as const);
  const verb = choice === undefined ? "delete" : ({ recurse: "delete-tree", cas: "delete-cas" } as const)[choice];
  return submit(call, { verb, value: NO_BYTES, flags: "0", session: "" });
}

export const KV_ROUTES: Routes = { [KV_PATH]: { GET: get, PUT: put, DELETE: remove } };
