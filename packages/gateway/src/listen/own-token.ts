/** The token that a gateway makes for its operator, if it has no `--tokens` and its cluster admits only known keys. */
import { randomBytes } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { CommandError, EXIT } from "@narses/core";
import { makeSyncedDirectory, replaceFile } from "@narses/storage";
import { parseTokens, type TokenRole, type Tokens } from "./tokens.ts";

const TOKEN_BYTES = 24;

/** Admits nobody until the token is made. The token is kept in a file, so that it outlasts a restart. */
export class OwnToken implements Tokens {
  readonly #path: string;
  #token: string | undefined;
  #tokens: Tokens | undefined;

  /** @throws CommandError TOKENS_INVALID if the directory has a damaged token. */
  constructor(directory: string) {
    this.#path = join(directory, "gateway.token");
    if (existsSync(this.#path)) this.#adopt(readFileSync(this.#path, "utf8").trim());
  }

  roleOf(token: string): TokenRole | undefined {
    return this.#tokens?.roleOf(token);
  }

  admitsTicket(ticket: string): boolean {
    return this.#tokens?.admitsTicket?.(ticket) === true;
  }

  /** Returns the token, and makes it if there is none. `note` learns if it cannot be stored. */
  make(note: (text: string) => void): string {
    if (this.#token !== undefined) return this.#token;
    const token = randomBytes(TOKEN_BYTES).toHex();
    this.#adopt(token);
    try {
      makeSyncedDirectory(dirname(this.#path));
      replaceFile(this.#path, `${token}\n`, 0o600);
    } catch (error) {
      note(`The token holds only until the gateway stops, because it cannot be stored: ${(error as Error).message}`);
    }
    return token;
  }

  #adopt(token: string): void {
    const message = `${this.#path} does not hold a token; delete that file, and the gateway makes a new one`;
    const refuse = (): CommandError => new CommandError("TOKENS_INVALID", EXIT.setup, message, { path: this.#path });
    // A damaged token could hold a character that no caller can send, or one that begins a comment.
    if (!/^[0-9a-f]+$/.test(token)) throw refuse();
    this.#tokens = parseTokens(`writer ${token}`, refuse);
    this.#token = token;
  }
}

/** Returns the lines that show the operator how to use the token, with a request for `url`. */
export const tokenAdvice = (token: string, url: string): string =>
  `This cluster admits only known keys. Callers with this token use the gateway's key:\n` +
  `  curl -H 'authorization: Bearer ${token}' '${url}'`;
