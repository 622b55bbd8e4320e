/** Hashes passwords in the gateway, so that no replica ever sees one. */
import { randomBytes, scrypt, timingSafeEqual } from "node:crypto";
import { promisify } from "node:util";
import { isBcrypt, matchesBcrypt } from "./bcrypt.ts";
import { tooManyRequests } from "./errors.ts";

/** The most passwords that may wait to be hashed. A further call gets "too many requests". */
const HASHES_WAITING_MAX = 256;
const HASH_BYTES = 32;

const derive = promisify<string, Uint8Array, number, Buffer>(scrypt);

/** Hashes one password at a time, because the mirror's disk needs the other threads of the pool. */
export class Passwords {
  #last: Promise<unknown> = Promise.resolve();
  #waiting = 0;

  async secretOf(password: string): Promise<string> {
    const salt = randomBytes(16);
    const hash = await this.#hash(password, salt);
    return `scrypt:${salt.toString("base64")}:${hash.toString("base64")}`;
  }

  async matches(password: string, secret: string): Promise<boolean> {
    if (isBcrypt(secret)) return this.#inTurn(() => matchesBcrypt(password, secret));
    const [, salt = "", expected = ""] = secret.split(":");
    const hash = await this.#hash(password, Buffer.from(salt, "base64"));
    const stored = Buffer.from(expected, "base64");
    return stored.length === HASH_BYTES && timingSafeEqual(hash, stored);
  }

  #hash(password: string, salt: Uint8Array): Promise<Buffer> {
    return this.#inTurn(() => derive(password, salt, HASH_BYTES));
  }

  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.#waiting >= HASHES_WAITING_MAX) throw tooManyRequests();
    this.#waiting++;
    const result = this.#last.then(work).finally(() => this.#waiting--);
    this.#last = result.catch(() => undefined);
    return result;
  }
}
