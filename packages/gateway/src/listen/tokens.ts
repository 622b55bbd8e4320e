/**
 * Reads the gateway's access tokens from a file with one token per line. Without such a file, anybody who reaches the
 * gateway may use all of it.
 */
import { createHash, timingSafeEqual } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { CommandError, EXIT } from "@narses/core/internal";

/** The rank of each role. A role has the rights of all lower ranks. */
const RANKS = { reader: 0, writer: 1, payer: 1, operator: 2 } as const;

/**
 * A "reader" may query and follow events, and a "writer" may also submit. "payer" is the ledger's word for a writer. An
 * "operator" may also use the buttons of the ledger's demo.
 */
export type TokenRole = keyof typeof RANKS;
const TOKEN_ROLES = Object.keys(RANKS) as readonly TokenRole[];

/** The minimum length of a token. Shorter tokens could be guessed. */
const TOKEN_LENGTH_MIN = 24;
/** The most tokens in one file. A server does not start with more. */
const TOKENS_MAX = 1_000;

/** The access tokens of a gateway. */
export interface Tokens {
  /** Returns the role of a token, or undefined if the token is unknown. */
  roleOf(token: string): TokenRole | undefined;
}

export const mayAct = (role: TokenRole, needed: TokenRole): boolean => RANKS[role] >= RANKS[needed];

const hashOf = (token: string): Buffer => createHash("sha256").update(token).digest();

/**
 * Reads lines of the form "ROLE TOKEN". A # starts a comment.
 * @throws CommandError TOKENS_INVALID, which names the line but never the token.
 * @example
 * const tokens = readTokens("gateway.tokens");
 */
export function readTokens(path: string): Tokens {
  const refuse = (problem: string): CommandError =>
    new CommandError("TOKENS_INVALID", EXIT.setup, `--tokens ${path}: ${problem}`, { field: "tokens", path });
  const text = readFileSync(path, "utf8");
  if (process.platform !== "win32" && (statSync(path).mode & 0o007) !== 0)
    throw refuse("every user of this machine can read the file; restrict it with chmod 600");
  return parseTokens(text, refuse);
}

/** Returns the token in the value of an Authorization header. */
export const bearerToken = (header: string | null | undefined): string | undefined =>
  /^Bearer (\S+)$/i.exec(header ?? "")?.[1];

/** Accepts a text whose first line is a token without a role, as the admin endpoint does. */
export function parseSingleToken(text: string): Tokens | undefined {
  const [token = "", ...rest] = text.trim().split(/\r?\n/);
  const isComment = token.startsWith("#") && rest.length > 0;
  if (token.length < TOKEN_LENGTH_MIN || /\s/.test(token) || isComment) return undefined;
  return { roleOf: (given) => (timingSafeEqual(hashOf(given), hashOf(token)) ? "reader" : undefined) };
}

export function parseTokens(text: string, refuse: (problem: string) => Error): Tokens {
  const known: { readonly role: TokenRole; readonly hash: Buffer }[] = [];
  for (const [i, line] of text.split(/\r?\n/).entries()) {
    const words = line.replace(/#.*/, "").trim().split(/\s+/);
    if (words[0] === "") continue;
    const [name, token = ""] = words;
    const role = TOKEN_ROLES.find((each) => each === name);
    if (role === undefined || words.length !== 2)
      throw refuse(`line ${i + 1} must be a role (${TOKEN_ROLES.join(", ")}) and a token`);
    if (token.length < TOKEN_LENGTH_MIN)
      throw refuse(
        `the token in line ${i + 1} has fewer than ${TOKEN_LENGTH_MIN} characters; make one with: openssl rand -hex 24`,
      );
    known.push({ role, hash: hashOf(token) });
  }
  if (known.length === 0 || known.length > TOKENS_MAX)
    throw refuse(`it has ${known.length} tokens, but it must have from 1 to ${TOKENS_MAX}`);
  return {
    roleOf: (token) => {
      const hash = hashOf(token);
      return known.find((each) => timingSafeEqual(each.hash, hash))?.role;
    },
  };
}
