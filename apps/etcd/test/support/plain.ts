/**
 * Converts etcd's messages to and from plain objects, which tests can write and compare. Bytes are Latin-1 text, a
 * 64-bit number is text only if it is too large for a number, and a field with its default value is left out.
 */
import protobuf from "protobufjs";
import { PROTO_FILES } from "../../src/protocol/proto.ts";

export type Plain<T> = T extends Uint8Array
  ? string
  : T extends bigint
    ? number | string
    : T extends readonly (infer Item)[]
      ? readonly Plain<Item>[]
      : T extends object
        ? { readonly [K in keyof T]?: Plain<T[K]> | undefined }
        : T;

type Fields = Readonly<Record<string, unknown>>;

const root = new protobuf.Root();
for (const file of PROTO_FILES) protobuf.parse(file, root, { keepCase: true });
root.resolveAll();

export interface Method {
  readonly path: string;
  readonly encode: (request: object) => Buffer;
  readonly decode: (bytes: Buffer) => object;
}

/** Returns the method with a name such as "KV.Put". */
export function methodOf(name: string): Method {
  const [serviceName = "", methodName = ""] = name.split(".");
  const service = root.lookupService(serviceName);
  const { resolvedRequestType: input, resolvedResponseType: output } = service.methods[methodName] ?? {};
  if (!input || !output) throw new RangeError(`etcd has no method ${name}`);
  return {
    path: `/${service.fullName.slice(1)}/${methodName}`,
    encode: (request) => Buffer.from(input.encode(input.fromObject(convert(input, request, toWire))).finish()),
    decode: (bytes) =>
      convert(output, output.toObject(output.decode(bytes), { longs: String, enums: String }), toPlain),
  };
}

type Convert = (field: protobuf.Field, value: unknown) => unknown;

function convert(type: protobuf.Type, message: object, scalar: Convert): Fields {
  const converted: Record<string, unknown> = {};
  for (const field of type.fieldsArray) {
    const one = (value: unknown): unknown =>
      field.resolvedType instanceof protobuf.Type
        ? convert(field.resolvedType, value as object, scalar)
        : scalar(field, value);
    const given = (message as Fields)[field.name];
    if (given === undefined) continue;
    const value = Array.isArray(given) ? given.map(one) : one(given);
    if (value !== undefined) converted[field.name] = value;
  }
  return converted;
}

const toWire: Convert = ({ type }, value) => (type === "bytes" ? Buffer.from(value as string, "latin1") : value);

const toPlain: Convert = ({ type, repeated, resolvedType }, value) => {
  let plain = value;
  if (type === "bytes") plain = Buffer.from(value as Uint8Array).toString("latin1");
  if (type.endsWith("int64") && Number.isSafeInteger(Number(value))) plain = Number(value);
  const isDefault = resolvedType instanceof protobuf.Enum ? resolvedType.values[plain as string] === 0 : !plain;
  return isDefault && !repeated ? undefined : plain;
};
