/** The short list of what rules get from the modules of Node. Every other member is forbidden. */
import assert from "node:assert";
import crypto from "node:crypto";
import { EventEmitter } from "node:events";
import util from "node:util";
import { SealedBuffer } from "./buffer.ts";
import { forbid, forbidden, forbiddenMembers, RANDOM, VERSION } from "./forbidden.ts";

const HASHES = /^(md5|ripemd160|sha-?(1|224|256|384|512|512-224|512-256)|sha3-(224|256|384|512))$/i;

function known(algorithm: string): string {
  // The list of algorithms depends on how Node was built.
  return HASHES.test(algorithm) ? algorithm : forbid(`the hash ${algorithm}`, VERSION, "sha256");
}

type Data = string | Uint8Array;
const bytesOf = (data: Data, encoding?: BufferEncoding): Uint8Array =>
  typeof data === "string" && encoding !== undefined ? SealedBuffer.from(data, encoding) : (data as Uint8Array);

/** Keeps Node's `Buffer` and its decoders out of a hash. */
class Hash {
  readonly #hash: crypto.Hash | crypto.Hmac;

  constructor(hash: crypto.Hash | crypto.Hmac) {
    this.#hash = hash;
  }

  update(data: Data, encoding?: BufferEncoding): this {
    this.#hash.update(bytesOf(data, encoding));
    return this;
  }

  copy(): Hash {
    return new Hash((this.#hash as crypto.Hash).copy());
  }

  digest(encoding?: BufferEncoding | "buffer"): Buffer | string {
    const bytes = SealedBuffer.from(this.#hash.digest());
    return encoding === undefined || encoding === "buffer" ? bytes : bytes.toString(encoding);
  }
}

const createHash = (algorithm: string): Hash => new Hash(crypto.createHash(known(algorithm)));

export class Utf8Decoder extends TextDecoder {
  constructor(label = "utf-8", options?: ConstructorParameters<typeof TextDecoder>[1]) {
    const why = "versions of Node decode some bytes differently. Use UTF-8";
    super(/^utf-?8$/i.test(label) ? label : forbid("globalThis.TextDecoder", why, "utf-8"), options);
  }
}

const pick = (owner: object, names: string): object =>
  Object.fromEntries(names.split(" ").map((name) => [name, Reflect.get(owner, name)]));

/** A bundler copies a module's own members and keeps its prototype, so the forbidden ones stand there. */
const moduleOf = (name: string, members: object, target?: object): object =>
  Object.setPrototypeOf(
    Object.assign(target ?? {}, members),
    forbiddenMembers(name, VERSION, target && Function.prototype),
  );

function assertOf(from: typeof assert | typeof assert.strict): object {
  const names = "AssertionError deepEqual deepStrictEqual equal fail notEqual notStrictEqual strictEqual throws";
  // Node would read the caller's file for a message.
  const ok = (value: unknown, message: string | Error = "an assertion has failed"): void => assert.ok(value, message);
  return moduleOf("assert", { ...pick(from, names), ok }, ok.bind(undefined));
}

const RANDOM_NAMES = "getRandomValues randomBytes randomFillSync randomInt randomUUID".split(" ");

/** Returns a new object at each call, so that a polyfill of one instance reaches no other. */
export const MODULES: Readonly<Record<string, () => object>> = {
  assert: () => Object.assign(assertOf(assert), { strict: assertOf(assert.strict) }),
  "assert/strict": () => assertOf(assert.strict),
  buffer: () => moduleOf("buffer", { Buffer: SealedBuffer, atob, btoa }),
  crypto: () =>
    moduleOf("crypto", {
      ...Object.fromEntries(RANDOM_NAMES.map((name) => [name, forbidden(`crypto.${name}`, RANDOM)])),
      createHash,
      createHmac: (algorithm: string, key: Data) => new Hash(crypto.createHmac(known(algorithm), key)),
      hash: (algorithm: string, data: Data, encoding: BufferEncoding = "hex") =>
        createHash(algorithm).update(data).digest(encoding),
      timingSafeEqual: crypto.timingSafeEqual,
    }),
  events: () => EventEmitter,
  util: () => moduleOf("util", { ...pick(util, "inherits isDeepStrictEqual TextEncoder"), TextDecoder: Utf8Decoder }),
};
