/**
 * Reads the gateway's access tokens from a file with one token per line. Without such a file, anybody who reaches the
 * gateway may use all of it.
 */
import { timingSafeEqual } from "node:crypto";
import { existsSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { CommandError, EXIT } from "@narses/core";
import { readInputFile } from "@narses/storage/input-file";
import { CREDENTIALS_POLL_MS } from "./certificates.ts";
import { createTicketCheck, hashOf, isTicketOf } from "./tickets.ts";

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
/** A larger file of tokens is refused. */
const TOKEN_FILE_BYTES_MAX = 4 << 20;

/** The access tokens of a gateway. */
export interface Tokens {
  /** Returns the role of a token, or undefined if the token is unknown. */
  roleOf(token: string): TokenRole | undefined;
  /** Returns whether a ticket from `POST /events/ticket` is valid. Without this method, a gateway gives no tickets. */
  admitsTicket?(ticket: string): boolean;
}

/** What a line of a token file says about its token. */
interface TokenLine {
  /** The number of the line, from 1. */
  readonly line: number;
  readonly role: TokenRole;
  readonly hash: Buffer;
  readonly keyFile: string | undefined;
  /** The lasting name of the token's user. */
  readonly user: string | undefined;
}

/** Tokens whose lines may name the file of a signing key, and a user. */
export interface KeyedTokens extends Tokens {
  readonly keyFiles: ReadonlySet<string>;
  /** It also takes a ticket that has been checked. */
  keyFileOf(token: string): string | undefined;
  userOf(token: string): string | undefined;
  /** The first line of each token that may submit. */
  readonly writers: readonly TokenLine[];
}

type Refuse = (problem: string) => Error;

export const mayAct = (role: TokenRole, needed: TokenRole): boolean => RANKS[role] >= RANKS[needed];

/**
 * Reads lines of the form "ROLE TOKEN". A # starts a comment. A token that is later removed from the file ends within
 * two seconds.
 * @throws CommandError TOKENS_INVALID, which names the line but never the token.
 * @example
 * const tokens = readTokens("gateway.tokens");
 */
export function readTokens(path: string): Tokens {
  return readTokenFile(path, { withKeys: false });
}

export const readTokenText = (path: string, refuse?: Refuse): string =>
  readInputFile(path, TOKEN_FILE_BYTES_MAX, refuse).toString();

/** A server that does not sign with the keys of tokens must refuse them, or its users would share one identity. */
export function readTokenFile(path: string, { withKeys }: { readonly withKeys: boolean }): KeyedTokens {
  const refuse = (problem: string): CommandError =>
    new CommandError("TOKENS_INVALID", EXIT.setup, `--tokens ${path}: ${problem}`, { field: "tokens", path });
  const text = readTokenText(path, refuse);
  if (process.platform !== "win32" && (statSync(path).mode & 0o007) !== 0)
    throw refuse("every user of this machine can read the file; restrict it with chmod 600");
  // A pipe can be read only once.
  const isListed = statSync(path).isFile() ? listedIn(path) : undefined;
  return parseTokens(text, refuse, withKeys ? dirname(path) : undefined, isListed);
}

const wordsOf = (line: string): readonly string[] => line.replace(/#.*/, "").trim().split(/\s+/);

/** Returns whether the file still has a token with its role. It has none while it cannot be read. */
function listedIn(path: string): (line: TokenLine) => boolean {
  let listed: ReadonlySet<string> = new Set();
  let readMs = -Infinity;
  return ({ role, hash }) => {
    if (performance.now() - readMs >= CREDENTIALS_POLL_MS) {
      readMs = performance.now();
      try {
        const lines = readTokenText(path).split(/\r?\n/).map(wordsOf);
        listed = new Set(lines.map(([name, token = ""]) => `${name} ${hashOf(token).toHex()}`));
      } catch {
        listed = new Set();
      }
    }
    return listed.has(`${role} ${hash.toHex()}`);
  };
}

/** Returns the token in the value of an Authorization header. */
export const bearerToken = (header: string | null | undefined): string | undefined =>
  /^Bearer (\S+)$/i.exec(header ?? "")?.[1];

/** Matches a line with a role and a token, even one that was turned into a comment. */
const ROLE_LINE = new RegExp(`^[#\\s]*(${TOKEN_ROLES.join("|")})\\s+\\S{${TOKEN_LENGTH_MIN}}`);

/** Accepts a text whose first line is a token without a role, as the admin endpoint does. */
export function parseSingleToken(text: string): Tokens | undefined {
  const [token = "", ...rest] = text.trim().split(/\r?\n/);
  // A token may begin with #. But anybody could guess the heading of a file with roles, or a line such as "#------".
  const isRuler = rest.length > 0 && /^[#=*_-]+$/.test(token);
  const isComment = token.startsWith("#") && (isRuler || rest.some((line) => ROLE_LINE.test(line)));
  if (token.length < TOKEN_LENGTH_MIN || /\s/.test(token) || isComment) return undefined;
  return { roleOf: (given) => (timingSafeEqual(hashOf(given), hashOf(token)) ? "reader" : undefined) };
}

/** Parses "ROLE TOKEN [KEY_FILE] [user=NAME]". Any word may be a token, so no message shows one. */
function parseLine(all: readonly string[], line: number, refuse: Refuse, keysIn: string | undefined): TokenLine {
  const user = /^user=(.*)$/.exec(all.at(-1) ?? "")?.[1];
  const words = user === undefined ? all : all.slice(0, -1);
  const [name, token = "", keyName] = words;
  const role = TOKEN_ROLES.find((each) => each === name);
  if (role === undefined || words.length < 2 || words.length > 3)
    throw refuse(`line ${line} must be a role (${TOKEN_ROLES.join(", ")}) and a token`);
  if (token.length < TOKEN_LENGTH_MIN)
    throw refuse(
      `the token in line ${line} has fewer than ${TOKEN_LENGTH_MIN} characters; make one with: openssl rand -hex 24`,
    );
  if (user !== undefined && !/^[\w.@-]{1,64}$/.test(user))
    throw refuse(`the user's name in line ${line} must have 1 to 64 characters from A-Z a-z 0-9 . _ @ -`);
  if (keyName !== undefined && keysIn === undefined)
    throw refuse(`line ${line} has a third word, but this server does not sign with the keys of tokens; remove it`);
  const keyFile = keyName === undefined ? undefined : resolve(keysIn ?? "", keyName);
  if (keyFile !== undefined && !existsSync(keyFile))
    throw refuse(`the third word in line ${line} must be user=NAME, or the path of a key file relative to this file`);
  return { line, role, hash: hashOf(token), keyFile, user };
}

export function parseTokens(
  text: string,
  refuse: Refuse,
  keysIn?: string,
  isListed: (line: TokenLine) => boolean = () => true,
): KeyedTokens {
  const known: TokenLine[] = [];
  for (const [i, line] of text.split(/\r?\n/).entries()) {
    const words = wordsOf(line);
    if (words[0] === "") continue;
    const own = parseLine(words, i + 1, refuse, keysIn);
    const earlier = known.find(({ hash }) => hash.equals(own.hash));
    if (earlier === undefined) known.push(own);
    else if (earlier.keyFile !== own.keyFile || earlier.user !== own.user)
      throw refuse(`the token in line ${own.line} has another key or user in line ${earlier.line}; give each its own`);
  }
  if (known.length === 0 || known.length > TOKENS_MAX)
    throw refuse(`it has ${known.length} tokens, but it must have from 1 to ${TOKENS_MAX}`);
  const find = (token: string): TokenLine | undefined => {
    const hash = hashOf(token);
    return known.find((each) => timingSafeEqual(each.hash, hash));
  };
  const isValidTicket = createTicketCheck(known.map(({ hash }) => hash));
  return {
    roleOf(token) {
      const line = find(token);
      return line !== undefined && isListed(line) ? line.role : undefined;
    },
    admitsTicket: (ticket) =>
      isValidTicket(ticket) && known.some((line) => isTicketOf(line.hash, ticket) && isListed(line)),
    keyFiles: new Set(known.flatMap(({ keyFile }) => keyFile ?? [])),
    keyFileOf: (token) => (find(token) ?? known.find(({ hash }) => isTicketOf(hash, token)))?.keyFile,
    userOf: (token) => find(token)?.user,
    writers: known.filter(({ role }) => mayAct(role, "writer")),
  };
}
