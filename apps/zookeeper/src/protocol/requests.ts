/** Decodes what clients send. */
import { MULTI_PARTS_MAX, type Part, type Write } from "../state-machine/operations.ts";
import { ERROR } from "../state-machine/vocabulary.ts";
import { JuteReader } from "./jute.ts";

/** The types of requests. */
export const OP = {
  CREATE: 1,
  DELETE: 2,
  EXISTS: 3,
  GET_DATA: 4,
  SET_DATA: 5,
  GET_ACL: 6,
  SET_ACL: 7,
  GET_CHILDREN: 8,
  SYNC: 9,
  PING: 11,
  GET_CHILDREN2: 12,
  CHECK: 13,
  MULTI: 14,
  CREATE2: 15,
  RECONFIG: 16,
  CHECK_WATCHES: 17,
  REMOVE_WATCHES: 18,
  CREATE_CONTAINER: 19,
  CREATE_TTL: 21,
  MULTI_READ: 22,
  AUTH: 100,
  SET_WATCHES: 101,
  SASL: 102,
  GET_EPHEMERALS: 103,
  GET_ALL_CHILDREN_NUMBER: 104,
  SET_WATCHES2: 105,
  ADD_WATCH: 106,
  WHO_AM_I: 107,
  CLOSE_SESSION: -11,
} as const;

export interface Greeting {
  readonly lastZxid: number;
  readonly timeoutMs: number;
  /** The session to resume, or the empty text. */
  readonly session: string;
  readonly password: Uint8Array;
  /** The greeting ends with the flag for read-only servers, so the answer must too. The Go client leaves it out. */
  readonly hasReadOnlyFlag: boolean;
}

export function readGreeting(frame: Buffer): Greeting {
  const reader = new JuteReader(frame);
  reader.int();
  const [lastZxid, timeoutMs, session] = [reader.long(), reader.int(), reader.session()];
  const password = reader.buffer() ?? new Uint8Array(0);
  return { lastZxid, timeoutMs, session, password, hasReadOnlyFlag: !reader.isAtEnd };
}

/** A read of one path. */
export interface PathRead {
  readonly op: number;
  readonly path: string;
  readonly watch: boolean;
}

export interface WatchLists {
  readonly data: readonly string[];
  readonly exists: readonly string[];
  readonly children: readonly string[];
  readonly lasting: readonly string[];
  readonly recursive: readonly string[];
}

/** The requests that the gateway answers from its mirror. */
export type Local =
  | (PathRead & { readonly kind: "read" })
  | { readonly kind: "multi-read"; readonly parts: readonly PathRead[] }
  | { readonly kind: "add-watch" | "check-watches" | "remove-watches"; readonly path: string; readonly mode: number }
  | { readonly kind: "set-watches"; readonly zxid: number; readonly lists: WatchLists }
  | { readonly kind: "ephemerals"; readonly prefix: string }
  | { readonly kind: "ping" }
  | { readonly kind: "who-am-i" };

/** `op` is the type of the write, and `partOps` are those of a multi's answers. They decide the answer's form. */
export interface WriteBody {
  readonly kind: "write";
  readonly op: number;
  readonly write: Write;
  readonly partOps?: readonly number[];
}

export type Body =
  | Local
  | WriteBody
  | { readonly kind: "sync"; readonly path: string }
  | { readonly kind: "auth"; readonly scheme: string; readonly secret: Uint8Array }
  | { readonly kind: "close" }
  | { readonly kind: "refused"; readonly error: number; readonly reason: string; readonly closes: boolean };

export interface Request {
  readonly xid: number;
  readonly body: Body;
  readonly bytes: number;
}

const CONTAINER_FLAG = 4;
const TTL_FLAGS: readonly number[] = [5, 6];

function readPart(reader: JuteReader, op: number): Part | undefined {
  switch (op) {
    case OP.CREATE:
    case OP.CREATE2:
    case OP.CREATE_CONTAINER:
    case OP.CREATE_TTL: {
      const [path, data, acl, flags] = [reader.string(), reader.buffer(), reader.acl(), reader.int()];
      return { type: "create", path, data, acl, flags, ttl: op === OP.CREATE_TTL ? reader.long() : -1 };
    }
    case OP.DELETE:
    case OP.CHECK:
      return { type: op === OP.DELETE ? "delete" : "check", path: reader.string(), version: reader.int() };
    case OP.SET_DATA:
      return { type: "set-data", path: reader.string(), data: reader.buffer(), version: reader.int() };
    case OP.SET_ACL:
      return { type: "set-acl", path: reader.string(), acl: reader.acl(), version: reader.int() };
    default:
      return undefined;
  }
}

/** Outside a multi, the type of the request makes a container, and the flag alone does not. */
function readSingle(reader: JuteReader, op: number): Part | undefined {
  const part = readPart(reader, op);
  if (part?.type !== "create" || (part.flags !== 0 && part.flags !== CONTAINER_FLAG)) return part;
  return { ...part, flags: op === OP.CREATE_CONTAINER ? CONTAINER_FLAG : 0 };
}

/** Reads the parts of a multi. Each has a header with its type, and a last header ends the list. */
function readParts<T>(reader: JuteReader, readOne: (op: number) => T | undefined): T[] {
  const parts: T[] = [];
  for (;;) {
    const [op, isDone] = [reader.int(), reader.boolean(), reader.int()];
    if (isDone) return parts;
    const part = readOne(op);
    if (part === undefined) throw new RangeError(`a multi has a part of the type ${op}`);
    parts.push(part);
  }
}

const refused = (error: number, reason: string, closes: boolean): Body => ({ kind: "refused", error, reason, closes });
const tooLong = (parts: number): Body =>
  refused(ERROR.BAD_ARGUMENTS, `a multi has ${parts} parts, but at most ${MULTI_PARTS_MAX} are allowed`, false);

/** In a multi, ZooKeeper lets the flags alone decide the kind of a new node. */
function readMultiPart(reader: JuteReader, op: number): Part | undefined {
  const part = op === OP.SET_ACL ? undefined : readPart(reader, op);
  return part?.type === "create" && !TTL_FLAGS.includes(part.flags) ? { ...part, ttl: -1 } : part;
}

/** Returns the type that the answer to a part has. Only containers and TTL nodes are answered with their Stat. */
function answerTypeOf(part: Part): number {
  if (part.type === "create") return part.flags >= CONTAINER_FLAG ? OP.CREATE2 : OP.CREATE;
  return { delete: OP.DELETE, check: OP.CHECK, "set-data": OP.SET_DATA, "set-acl": OP.SET_ACL }[part.type];
}

function readMulti(reader: JuteReader): Body {
  const parts = readParts(reader, (op) => readMultiPart(reader, op));
  if (parts.length > MULTI_PARTS_MAX) return tooLong(parts.length);
  return { kind: "write", op: OP.MULTI, write: { type: "multi", parts }, partOps: parts.map(answerTypeOf) };
}

function readMultiRead(reader: JuteReader): Body {
  const parts = readParts(reader, (op): PathRead | undefined => {
    if (op !== OP.GET_DATA && op !== OP.GET_CHILDREN) return undefined;
    // Each part has the flag for a watch, but ZooKeeper ignores it.
    const [path] = [reader.string(), reader.boolean()];
    return { op, path, watch: false };
  });
  return parts.length > MULTI_PARTS_MAX ? tooLong(parts.length) : { kind: "multi-read", parts };
}

function readSetWatches(reader: JuteReader, hasLasting: boolean): Body {
  const [zxid, data, exists, children] = [reader.long(), reader.strings(), reader.strings(), reader.strings()];
  const [lasting, recursive] = hasLasting ? [reader.strings(), reader.strings()] : [[], []];
  return { kind: "set-watches", zxid, lists: { data, exists, children, lasting, recursive } };
}

function readBody(reader: JuteReader, op: number): Body {
  switch (op) {
    case OP.EXISTS:
    case OP.GET_DATA:
    case OP.GET_CHILDREN:
    case OP.GET_CHILDREN2:
      return { kind: "read", op, path: reader.string(), watch: reader.boolean() };
    case OP.GET_ACL:
    case OP.GET_ALL_CHILDREN_NUMBER:
      return { kind: "read", op, path: reader.string(), watch: false };
    case OP.MULTI:
      return readMulti(reader);
    case OP.MULTI_READ:
      return readMultiRead(reader);
    case OP.ADD_WATCH:
      return { kind: "add-watch", path: reader.string(), mode: reader.int() };
    case OP.CHECK_WATCHES:
      return { kind: "check-watches", path: reader.string(), mode: reader.int() };
    case OP.REMOVE_WATCHES:
      return { kind: "remove-watches", path: reader.string(), mode: reader.int() };
    case OP.SET_WATCHES:
    case OP.SET_WATCHES2:
      return readSetWatches(reader, op === OP.SET_WATCHES2);
    case OP.GET_EPHEMERALS:
      return { kind: "ephemerals", prefix: reader.string() };
    case OP.SYNC:
      return { kind: "sync", path: reader.string() };
    case OP.PING:
      return { kind: "ping" };
    case OP.WHO_AM_I:
      return { kind: "who-am-i" };
    case OP.CLOSE_SESSION:
      return { kind: "close" };
    case OP.AUTH:
      reader.int();
      return { kind: "auth", scheme: reader.string(), secret: reader.buffer() ?? new Uint8Array(0) };
    case OP.RECONFIG:
      return refused(ERROR.RECONFIG_DISABLED, "reconfig is not offered; use `narses-zookeeper cluster plan`", false);
    case OP.SASL:
      return refused(ERROR.AUTH_FAILED, "SASL is not offered; use the scheme digest, or client certificates", true);
    default: {
      const write = readSingle(reader, op);
      if (write !== undefined) return { kind: "write", op, write };
      return refused(ERROR.UNIMPLEMENTED, `a request has the unknown type ${op}`, true);
    }
  }
}

/**
 * A request whose body is cut short is answered with "marshalling error".
 * @throws RangeError if the frame is too short for a header.
 */
export function readRequest(frame: Buffer): Request {
  const reader = new JuteReader(frame);
  const [xid, op] = [reader.int(), reader.int()];
  try {
    return { xid, body: readBody(reader, op), bytes: frame.length };
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    const reason = `a request of the type ${op} cannot be read: ${error.message}`;
    return { xid, body: refused(ERROR.MARSHALLING_ERROR, reason, false), bytes: frame.length };
  }
}
