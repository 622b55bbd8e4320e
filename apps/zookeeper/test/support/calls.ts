/** ZooKeeper's calls as values, so that a test can send the same call to two servers. */
import type { JuteReader, JuteWriter } from "../../src/protocol/jute.ts";
import { OP } from "../../src/protocol/requests.ts";
import { OPEN_ACL } from "../../src/state-machine/acl.ts";
import type { Acl, Stat } from "../../src/state-machine/vocabulary.ts";

/** The body of an answer. Data is Latin-1 text, and lists whose order ZooKeeper leaves open are sorted. */
export interface Fields {
  readonly path?: string;
  readonly data?: string | null;
  readonly stat?: Stat;
  readonly acl?: Acl;
  readonly names?: readonly string[];
  readonly count?: number;
  readonly parts?: readonly (Fields & { readonly op: number; readonly error?: number })[];
}

export interface Call {
  readonly op: number;
  /** The fields of the request, in order. */
  readonly args: readonly Argument[];
}

type Argument =
  | string
  | number
  | boolean
  | { readonly data: string | null }
  | { readonly long: number }
  | { readonly acl: Acl }
  | { readonly paths: readonly string[] }
  | { readonly parts: readonly Call[] };

export const MODE = {
  PERSISTENT: 0,
  EPHEMERAL: 1,
  SEQUENTIAL: 2,
  EPHEMERAL_SEQUENTIAL: 3,
  CONTAINER: 4,
  TTL: 5,
} as const;

export const call = (op: number, ...args: readonly Argument[]): Call => ({ op, args });
export const create = (path: string, data: string | null = "", mode = 0, acl: Acl = OPEN_ACL): Call =>
  call(OP.CREATE2, path, { data }, { acl }, mode);
export const remove = (path: string, version = -1): Call => call(OP.DELETE, path, version);
export const setData = (path: string, data: string | null, version = -1): Call =>
  call(OP.SET_DATA, path, { data }, version);
export const exists = (path: string, watch = false): Call => call(OP.EXISTS, path, watch);
export const getData = (path: string, watch = false): Call => call(OP.GET_DATA, path, watch);
export const getChildren = (path: string, watch = false): Call => call(OP.GET_CHILDREN2, path, watch);
export const getAcl = (path: string): Call => call(OP.GET_ACL, path);
export const multi = (parts: readonly Call[]): Call => call(OP.MULTI, { parts });
export const logIn = (login: string): Call => call(OP.AUTH, 0, "digest", login);
export const PING = call(OP.PING);
export const SYNC = call(OP.SYNC, "/");
export const CLOSE = call(OP.CLOSE_SESSION);

export function writeBody(writer: JuteWriter, { args }: Call): JuteWriter {
  for (const arg of args) {
    if (typeof arg === "string") writer.string(arg);
    else if (typeof arg === "number") writer.int(arg);
    else if (typeof arg === "boolean") writer.boolean(arg);
    else if ("data" in arg) writer.buffer(arg.data === null ? null : Buffer.from(arg.data, "latin1"));
    else if ("long" in arg) writer.long(arg.long);
    else if ("acl" in arg) writer.acl(arg.acl);
    else if ("paths" in arg) writer.strings(arg.paths);
    else {
      for (const part of arg.parts) writeBody(writer.int(part.op).boolean(false).int(-1), part);
      writer.int(-1).boolean(true).int(-1);
    }
  }
  return writer;
}

function readParts(reader: JuteReader): Fields {
  const parts = [];
  for (;;) {
    const [op, isDone] = [reader.int(), reader.boolean(), reader.int()];
    if (isDone) return { parts };
    parts.push(op === -1 ? { op, error: reader.int() } : { op, ...readBody(reader, op) });
  }
}

export function readBody(reader: JuteReader, op: number): Fields {
  switch (op) {
    case OP.CREATE:
    case OP.SYNC:
      return { path: reader.string() };
    case OP.CREATE2:
    case OP.CREATE_CONTAINER:
    case OP.CREATE_TTL:
      return { path: reader.string(), stat: reader.stat() };
    case OP.EXISTS:
    case OP.SET_DATA:
    case OP.SET_ACL:
      return { stat: reader.stat() };
    case OP.GET_DATA: {
      const data = reader.buffer();
      return { data: data && Buffer.from(data).toString("latin1"), stat: reader.stat() };
    }
    case OP.GET_ACL:
      return { acl: reader.acl(), stat: reader.stat() };
    case OP.GET_CHILDREN:
    case OP.GET_EPHEMERALS:
      return { names: reader.strings().sort() };
    case OP.GET_CHILDREN2:
      return { names: reader.strings().sort(), stat: reader.stat() };
    case OP.WHO_AM_I:
      return { names: reader.list(() => `${reader.string()}:${reader.string()}`).sort() };
    case OP.GET_ALL_CHILDREN_NUMBER:
    case OP.ADD_WATCH:
      return { count: reader.int() };
    case OP.MULTI:
    case OP.MULTI_READ:
      return readParts(reader);
    default:
      return {};
  }
}
