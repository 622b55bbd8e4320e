/** Rules that call whatever a sealed file may use, and the odd input for them. Each result is a text. */
import { Random } from "../../packages/wire/test/support/mutate.ts";

/** An operation names a receiver, the position of one of its members, and the arguments. */
export const ODD_RULES = String.raw`
import crypto from "node:crypto";

const bytesOf = (a) => Buffer.from(String(a));
const RECEIVERS = {
  date: (a) => new Date(a),
  text: (a) => String(a),
  number: (a) => Number(a),
  bytes: (a) => new TextEncoder().encode(String(a)),
  buffer: bytesOf,
  list: (a) => [...String(a)],
  Date: () => Date,
  Buffer: () => Buffer,
  Uint8Array: () => Uint8Array,
  Math: () => Math,
  JSON: () => JSON,
  Number: () => Number,
  String: () => String,
  other: () => ({
    atob, btoa, decodeURIComponent, encodeURIComponent, escape, parseFloat, parseInt, structuredClone,
    parts: (...parts) => new Date(...parts),
    decoded: (a) => new TextDecoder().decode(Buffer.from(String(a), "latin1")),
    hashed: (a, encoding) => crypto.createHash("sha256").update(String(a), encoding).digest(),
    url: (a, b) => new URL(String(b), "http://" + a).href,
    query: (a) => [...new URLSearchParams(String(a))],
    stack: (a) => new RangeError(String(a)).stack,
  }),
};
/** These take as long as a number says. */
const SKIPPED = /^(alloc.*|repeat|pad.*|(read|write)U?[Ii]nt[BL]E|constructor|__.*)$/;

/** A later Node may add a method, so the names come from the test. */
function call([receiver, name, first, ...args]) {
  const value = RECEIVERS[receiver](first);
  return [value[name](...args), typeof value === "function" ? "" : value];
}

function show(value) {
  if (value instanceof Date) return "date " + value.getTime();
  if (value instanceof Uint8Array) return "bytes " + Array.from(value.subarray(0, 64));
  if (Array.isArray(value)) return "[" + value.slice(0, 64).map(show) + "]";
  return typeof value === "object" || typeof value === "function" ? typeof value : String(value).slice(0, 200).toWellFormed();
}

function namesOf(value) {
  const names = [];
  for (let at = Object(value); at !== null && at !== Object.prototype && at !== Function.prototype; at = Object.getPrototypeOf(at))
    for (const name of Object.getOwnPropertyNames(at))
      if (typeof Object.getOwnPropertyDescriptor(at, name).value === "function") names.push(name);
  return [...new Set(names)].filter((name) => !SKIPPED.test(name)).sort();
}

export const app = {
  apply(operation, { store }) {
    let text;
    try {
      text = show(call(operation));
    } catch (error) {
      text = error.name;
    }
    store?.put("digest", crypto.hash("sha256", store.get("digest") + text));
    return text;
  },
  query: () => Object.entries(RECEIVERS).map(([receiver, make]) => [receiver, namesOf(make("1"))]),
};
`;

const TEXTS = [
  ...["2026-10-25T01:30:45.123Z", "2026-10-25T02:30", "2026-03-29T02:30:00", "2026-13-01", "2026-02-30", "2026-00-10"],
  ...[
    "1893-04-01T00:00:01Z",
    "-000000-01-01",
    "+275760-09-13T00:00:00Z",
    "1 May 2020",
    "2026-01-01 10:00",
    "10/25/2026",
  ],
  ...["hex", "base64", "base64url", "latin1", "ascii", "utf16le", "utf8", "NFKC", "NFD"],
  ...[
    "",
    " ",
    "ff0",
    "0g",
    "YQ==YQ==",
    "Y Q\n",
    "-_+/",
    "%",
    "%e0%a4",
    "a=1&b=%ff",
    "{",
    '{"a":1e400}',
    "0x1f",
    "1e21",
  ],
  ...["а1", "İi", "ıI", "ß", "ǅ", "ΑΣ", "é", "ÿþ", "\u0000", "😀", "١٢٣", "1.234,5"],
];
const NUMBERS = [0, 1, -1, 2, 3, 16, 31, 59, 0.5, -2.5, 255, 2026, 1e21, 1_792_891_845_123, -2_422_054_408_000];

export type Members = readonly (readonly [receiver: string, names: readonly string[]])[];

/** Returns operations that call the members in turn. */
export function oddOperations(members: Members, count: number, seed: number): readonly unknown[][] {
  const random = new Random(seed);
  const all = members.flatMap(([receiver, names]) => names.map((name) => [receiver, name]));
  const value = () => (random.next(2) === 0 ? random.pick(TEXTS) : random.pick(NUMBERS));
  return Array.from({ length: count }, (_, i) => [
    ...all[i % all.length]!,
    ...Array.from({ length: 1 + random.next(4) }, value),
  ]);
}

/** Turkish has its own letter cases, and Lord Howe moves its clocks by half an hour. */
export const MACHINES = [
  { TZ: "UTC", LC_ALL: "en_US.UTF-8" },
  { TZ: "Europe/Berlin", LC_ALL: "tr_TR.UTF-8" },
  { TZ: "Australia/Lord_Howe", LC_ALL: "ar_EG.UTF-8" },
] as const;
