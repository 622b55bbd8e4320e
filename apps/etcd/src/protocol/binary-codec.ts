/** Converts between protobuf bytes and messages. It drives protobufjs's reader and writer, so no object is made twice. */
import type { Steps } from "@narses/coordination/gateway";
import protobuf from "protobufjs";
import {
  assign,
  checkDepth,
  clamp,
  enumName,
  isFlat,
  isOmitted,
  type Field,
  type Message,
  type Schema,
} from "./schema.ts";
import { EtcdError } from "./service.ts";

const VARINT = 0;
const DELIMITED = 2;
const PART_BYTES: number = 64 << 10;

const wireTypeOf = ({ kind }: Field): number =>
  kind === "bytes" || kind === "string" || kind === "message" ? DELIMITED : VARINT;

function readValue(reader: protobuf.Reader, field: Field, depth: number): unknown {
  switch (field.kind) {
    case "bytes": {
      // A Buffer's `slice` would not copy, unlike that of a Uint8Array.
      const { buffer, byteOffset, length } = reader.bytes();
      return new Uint8Array(buffer, byteOffset, length);
    }
    case "string":
      return reader.string();
    case "bool":
      return reader.bool();
    case "uint32":
      return reader.uint32();
    case "number": {
      const { low, high } = reader.int64();
      return clamp((field.isUnsigned ? high >>> 0 : high) * 2 ** 32 + (low >>> 0));
    }
    case "id": {
      const { low, high } = reader.int64();
      return (BigInt(field.isUnsigned ? high >>> 0 : high) << 32n) | BigInt(low >>> 0);
    }
    case "enum":
      return enumName(field, reader.int32());
    case "message":
      return readMessage(reader, field.schema as Schema, endOfPart(reader), depth + 1);
  }
}

function endOfPart(reader: protobuf.Reader): number {
  const length = reader.uint32();
  return reader.pos + length;
}

function readMessage(reader: protobuf.Reader, schema: Schema, end: number, depth: number): Message {
  checkDepth(depth);
  const message = { ...schema.defaults };
  while (reader.pos < end) {
    const tag = reader.uint32();
    const wireType = tag & 7;
    const field = schema.byId[tag >>> 3];
    if (field === undefined) {
      reader.skipType(wireType);
    } else if (wireType === wireTypeOf(field)) {
      assign(message, field, readValue(reader, field, depth));
    } else if (field.isRepeated && wireType === DELIMITED) {
      const packedEnd = endOfPart(reader);
      while (reader.pos < packedEnd) assign(message, field, readValue(reader, field, depth));
    } else {
      throw new RangeError(`the field ${field.name} has the wire type ${wireType}`);
    }
  }
  if (reader.pos !== end) throw new RangeError("a field runs past the end of its message");
  return message;
}

/**
 * Decodes a message. Its byte strings are views of `bytes`.
 * @throws EtcdError if the bytes are no such message.
 */
export function decode(schema: Schema, bytes: Uint8Array): Message {
  try {
    return readMessage(protobuf.Reader.create(bytes), schema, bytes.length, 0);
  } catch (error) {
    if (error instanceof EtcdError) throw error;
    throw new EtcdError(13, `grpc: error unmarshalling request: ${(error as Error).message}`);
  }
}

function writeValue(writer: protobuf.Writer, field: Field, value: unknown): void {
  writer.uint32((field.id << 3) | wireTypeOf(field));
  switch (field.kind) {
    case "bytes":
      writer.bytes(value as Uint8Array);
      return;
    case "string":
      writer.string(value as string);
      return;
    case "bool":
      writer.bool(value as boolean);
      return;
    case "uint32":
      writer.uint32(value as number);
      return;
    case "number":
      writer.int64(value as number);
      return;
    case "id": {
      const low = Number(BigInt.asIntN(32, value as bigint));
      const high = Number(BigInt.asIntN(32, (value as bigint) >> 32n));
      writer.int64({ low, high, unsigned: false });
      return;
    }
    case "enum":
      writer.uint32(field.names.indexOf(value as string));
      return;
    case "message":
      writeMessage(writer.fork(), field.schema as Schema, value as Message).ldelim();
      return;
  }
}

function writeMessage(writer: protobuf.Writer, schema: Schema, message: Message): protobuf.Writer {
  for (const field of schema.fields) {
    const value = message[field.name];
    if (isOmitted(field, value)) continue;
    if (field.isRepeated) for (const item of value as readonly unknown[]) writeValue(writer, field, item);
    else writeValue(writer, field, value);
  }
  return writer;
}

export const encode = (schema: Schema, message: object): Buffer =>
  writeMessage(protobuf.Writer.create(), schema, message as Message).finish() as Buffer;

/** Returns the bytes of `encode` in parts. */
export function* encodeInSteps(schema: Schema, message: object): Steps<Uint8Array[]> {
  const parts: Uint8Array[] = [];
  let writer = protobuf.Writer.create();
  const flush = (): void => {
    parts.push(writer.finish());
    writer = protobuf.Writer.create();
  };
  for (const field of schema.fields) {
    const value = (message as Message)[field.name];
    if (isOmitted(field, value)) continue;
    for (const item of field.isRepeated ? (value as readonly unknown[]) : [value]) {
      if (isFlat(field)) writeValue(writer, field, item);
      else {
        const inner = yield* encodeInSteps(field.schema as Schema, item as Message);
        writer.uint32((field.id << 3) | DELIMITED).uint32(inner.reduce((sum, { length }) => sum + length, 0));
        flush();
        for (const part of inner) parts.push(part);
      }
      if (writer.len > PART_BYTES) flush();
      yield 0;
    }
  }
  flush();
  return parts;
}
