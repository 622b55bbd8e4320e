/**
 * Writes the fields of a proof, and alters one of them before the hashes, lengths and checksums around it are computed.
 * Such a proof passes the outer checks, at which nearly every randomly damaged proof fails.
 */
import { createHash, sign, type KeyObject } from "node:crypto";
import type { Random } from "../../../packages/wire/test/support/mutate.ts";
import { alteredBytes, alteredJson, alteredNumber } from "./alterations.ts";

export type Piece = Uint8Array | string;

export const joined = (...pieces: readonly Piece[]): Buffer => Buffer.concat(pieces.map((each) => Buffer.from(each)));
export const sha256 = (...pieces: readonly Piece[]): Buffer =>
  createHash("sha256")
    .update(joined(...pieces))
    .digest();

export function unsigned(length: number, value: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt.asUintN(64, BigInt(value)));
  return bytes.subarray(8 - length);
}

interface Plan {
  readonly random: Random;
  /** The position of the field to alter. */
  readonly target: number;
  /** A forger without keys can only copy the signatures that this pen has made for the genuine proof. */
  readonly copiesFrom?: Pen;
}

export class Pen {
  fields = 0;
  readonly #signatures: Buffer[] = [];
  readonly #plan: Plan | undefined;

  /** A pen without a plan writes a genuine proof. */
  constructor(plan?: Plan) {
    this.#plan = plan;
  }

  #field<T>(value: T, alter: (random: Random, value: T) => T): T {
    const position = this.fields++;
    return this.#plan?.target === position ? alter(this.#plan.random, value) : value;
  }

  number(value: number): number {
    return this.#field(value, alteredNumber);
  }

  unsigned(length: number, value: number): Buffer {
    return unsigned(length, this.number(value));
  }

  bytes(...pieces: readonly Piece[]): Buffer {
    return this.#field(joined(...pieces), alteredBytes);
  }

  /** Writes a field of a fixed length, which stays the same. */
  fixed(bytes: Buffer): Buffer {
    return this.#field(bytes, (random) =>
      random.pick([Buffer.alloc(bytes.length), Buffer.from(random.bytes(bytes.length))]),
    );
  }

  sized(lengthBytes: number, bytes: Buffer): Buffer {
    return joined(this.unsigned(lengthBytes, bytes.length), bytes);
  }

  /** Returns the items, of which one may be left out, repeated or moved to the end. */
  list<T>(items: readonly T[]): readonly T[] {
    return this.#field(items, (random) => {
      const position = random.next(Math.max(1, items.length));
      const chosen = items.slice(position, position + 1);
      const others = items.filter((_, index) => index !== position);
      return random.pick([others, [...items, ...chosen], [...others, ...chosen]]);
    });
  }

  counted(countBytes: number, items: readonly Buffer[]): Buffer {
    const written = this.list(items);
    return joined(this.unsigned(countBytes, written.length), ...written);
  }

  /** Writes a count, the length of each item, and then the items. */
  table(items: readonly Buffer[]): Buffer {
    return joined(this.unsigned(2, items.length), ...items.map(({ length }) => this.unsigned(4, length)), ...items);
  }

  prefix(tag: number, epoch: number): Buffer {
    return joined(this.unsigned(1, 1), this.unsigned(1, tag), this.unsigned(4, epoch));
  }

  json(value: object): string {
    return JSON.stringify(this.#field<unknown>(value, alteredJson));
  }

  signed(key: KeyObject, domain: Buffer, ...pieces: readonly Piece[]): Buffer {
    const message = joined(...pieces);
    const genuine = this.#plan?.copiesFrom;
    const signature = genuine ? genuine.#signatures[this.#signatures.length] : sign(null, joined(domain, message), key);
    this.#signatures.push(signature ?? Buffer.alloc(64));
    return joined(message, this.fixed(signature ?? Buffer.alloc(64)));
  }
}
