/** Compiles etcd's protobuf definitions into the tables that the binary and the JSON codec walk. */
import protobuf from "protobufjs";
import { PROTO_FILES } from "./proto.ts";
import { EtcdError } from "./service.ts";

/** A message in the form that messages.ts describes. */
export type Message = Record<string, unknown>;

/** An "id" is a 64-bit number that is kept as a bigint. */
export type Kind = "bytes" | "string" | "bool" | "uint32" | "number" | "id" | "enum" | "message";

export interface Field {
  readonly name: string;
  /** JSON clients may use this name instead. */
  readonly camelName: string;
  readonly id: number;
  readonly kind: Kind;
  readonly isUnsigned: boolean;
  readonly isRepeated: boolean;
  /** The other members of the field's oneof, or undefined if it is in none. */
  readonly rivals: readonly string[] | undefined;
  /** The names of an enum's values, which count from 0. */
  readonly names: readonly string[];
  /** The schema of a field of the kind "message". */
  readonly schema: Schema | undefined;
}

export interface Schema {
  readonly fields: readonly Field[];
  /** The fields by their numbers. */
  readonly byId: readonly (Field | undefined)[];
  /** The message in which no field was sent. */
  readonly defaults: Readonly<Message>;
}

const IDS = new Set(["ID", "lease", "memberID", "targetID", "leader", "cluster_id", "member_id", "watch_id"]);

/** The shared default of every repeated field. */
export const NONE: readonly unknown[] = Object.freeze([]);
const ZERO = { bytes: new Uint8Array(0), string: "", bool: false, uint32: 0, number: 0, id: 0n } as const;

/** Each level of a nested transaction is two messages, and uses up one of the 128 operations. */
const DEPTH_MAX = 2 * 128 + 4;

export const DEFINITIONS: protobuf.Root = new protobuf.Root();
for (const text of PROTO_FILES) protobuf.parse(text, DEFINITIONS, { keepCase: true });
DEFINITIONS.resolveAll();

function kindOf({ name, type, resolvedType }: protobuf.Field): Kind {
  if (resolvedType !== null) return resolvedType instanceof protobuf.Enum ? "enum" : "message";
  if (type === "int64" || type === "uint64") return IDS.has(name) ? "id" : "number";
  return type as Kind;
}

function fieldOf(field: protobuf.Field): Field {
  const { name, resolvedType } = field;
  return {
    name,
    camelName: name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase()),
    id: field.id,
    kind: kindOf(field),
    isUnsigned: field.type.startsWith("u"),
    isRepeated: field.repeated,
    rivals: field.partOf?.oneof.filter((other) => other !== name),
    names: resolvedType instanceof protobuf.Enum ? Object.keys(resolvedType.values) : [],
    schema: resolvedType instanceof protobuf.Type ? compile(resolvedType) : undefined,
  };
}

function defaultOf({ kind, isRepeated, rivals, names }: Field): unknown {
  if (isRepeated) return NONE;
  if (kind === "message" || rivals !== undefined) return undefined;
  return kind === "enum" ? names[0] : ZERO[kind];
}

const compiled = new Map<protobuf.Type, Schema>();

function compile(type: protobuf.Type): Schema {
  const known = compiled.get(type);
  if (known !== undefined) return known;
  // The schema is registered before its fields exist, because a transaction contains transactions.
  const schema = { fields: [] as Field[], byId: [] as Field[], defaults: {} };
  compiled.set(type, schema);
  schema.fields = type.fieldsArray.map(fieldOf);
  for (const field of schema.fields) schema.byId[field.id] = field;
  schema.defaults = Object.fromEntries(schema.fields.map((field) => [field.name, defaultOf(field)]));
  return schema;
}

/** Returns the schema of a message, by a full name such as "mvccpb.KeyValue". */
export const schemaOf = (name: string): Schema => compile(DEFINITIONS.lookupType(name));

/** Returns whether proto3 leaves the value out. A member of a oneof is sent even if it is zero. */
export function isOmitted(field: Field, value: unknown): boolean {
  if (value === undefined) return true;
  if (field.isRepeated) return (value as readonly unknown[]).length === 0;
  if (field.rivals !== undefined || field.kind === "message") return false;
  if (field.kind === "bytes") return (value as Uint8Array).length === 0;
  return field.kind === "enum" ? value === field.names[0] : !value;
}

/** Returns whether a value of the field holds no further messages, and is therefore small. */
export const isFlat = ({ schema }: Field): boolean => schema?.fields.every(({ kind }) => kind !== "message") ?? true;

/** Stores a decoded value in its message. The last member of a oneof wins. */
export function assign(message: Message, field: Field, value: unknown): void {
  if (field.isRepeated) {
    if (message[field.name] === NONE) message[field.name] = [];
    (message[field.name] as unknown[]).push(value);
    return;
  }
  if (field.rivals !== undefined) for (const rival of field.rivals) message[rival] = undefined;
  message[field.name] = value;
}

/** No revision, limit or TTL comes near 2^53, so a larger number means the same as the largest exact one. */
export const clamp = (value: number): number =>
  Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number.MAX_SAFE_INTEGER, value));

/** @throws EtcdError if the enum has no such value. */
export function enumName(field: Field, value: number): string {
  const name = field.names[value];
  if (name !== undefined) return name;
  if (field.name.startsWith("sort_")) throw new EtcdError(3, "etcdserver: invalid sort option");
  throw new EtcdError(3, `the field ${field.name} has no value ${value}`);
}

/** @throws EtcdError if messages are nested deeper than any valid transaction is. */
export function checkDepth(depth: number): void {
  if (depth > DEPTH_MAX) throw new EtcdError(3, "etcdserver: too many operations in txn request");
}
