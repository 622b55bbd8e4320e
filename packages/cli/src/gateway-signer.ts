/** Chooses the key with which `serve` signs for each caller. */
import { hkdfSync } from "node:crypto";
import { toHex, type SigningKey } from "@narses/core";
import { loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import {
  awaitQuorum,
  createSigner,
  createSignerPool,
  requireUsers,
  type ClosingSigner,
  type KeyedTokens,
  type KeyJournal,
  type Tokens,
} from "@narses/gateway";
import { loadClientKey, openWithKey, type Connection, type Opening } from "./connection.ts";
import { keyPath, readPassphrase, type ClientFlags } from "./options.ts";

/** Retries depend on the key that this text leads to, so it never changes. */
const STRANGERS_INFO = "narses gateway: the key for callers without a token";

interface Parts {
  readonly flags: ClientFlags;
  readonly opening: Opening;
  readonly journal: KeyJournal | undefined;
  /** The tokens of `--tokens`. */
  readonly tokens: KeyedTokens | undefined;
  /** Without `tokens`, only these get the gateway's own key. */
  readonly ownTokens: Tokens | undefined;
}

export interface ServeSigner extends ClosingSigner {
  publicKeyOf(token: string | undefined): Uint8Array;
}

/** Returns the key of a token, unless the gateway signs for it with its own. */
type KeyOf = (token: string | undefined) => SigningKey | undefined;

/** Loads the keys of all tokens now, so that a bad key file stops the start. */
async function keysOfTokens(connection: Connection, flags: ClientFlags, tokens: KeyedTokens): Promise<KeyOf> {
  const keys = new Map<string | undefined, SigningKey>();
  for (const file of tokens.keyFiles) {
    const key = await loadClientKey({ ...flags, key: file });
    if (toHex(key.publicKey) !== connection.publicKey) keys.set(file, key);
  }
  requireUsers(tokens, (file) => toHex((keys.get(file) ?? connection.key).publicKey));
  return (token = "") => keys.get(tokens.keyFileOf(token));
}

/**
 * No cluster knows this key, so it has the rights of any stranger's. It is derived from the gateway's key, so that a
 * retry executes once at every gateway with that key.
 */
function keyForStrangers(flags: ClientFlags): SigningKey {
  const passphrase = readPassphrase(flags.passphraseFile);
  const { seed } = loadKeyFile(keyPath(flags), passphrase === undefined ? {} : { passphrase });
  return signingKeyFromSeed(new Uint8Array(hkdfSync("sha256", seed, "", STRANGERS_INFO, seed.length)));
}

function keysWithoutTokens({ flags, ownTokens }: Parts): KeyOf {
  const key = keyForStrangers(flags);
  return (token = "") => (ownTokens?.roleOf(token) === undefined ? key : undefined);
}

export async function signerOf(connection: Connection, parts: Parts): Promise<ServeSigner> {
  const { flags, opening, journal, tokens } = parts;
  const { app } = opening;
  const keyOf = tokens === undefined ? keysWithoutTokens(parts) : await keysOfTokens(connection, flags, tokens);
  const userOf = (token = ""): string | undefined => tokens?.userOf(token);
  const shared = createSigner(connection, { app, journal, userOf });
  const ofOtherKey =
    tokens === undefined ? { earlierAnswer: shared.answerBeforeUpgrade } : { journal, userOf, isOfToken: true };
  const pool = createSignerPool({
    shared,
    keyOf,
    async open(key) {
      await awaitQuorum(connection);
      const own = await openWithKey(flags, { ...opening, cluster: connection.epochs.file }, key);
      const isStopped = (): boolean => own.client.status().stopped !== undefined;
      return { ...createSigner(own, { app, ...ofOtherKey }), isStopped, close: () => own.close() };
    },
  });
  return { ...pool, publicKeyOf: (token) => (keyOf(token) ?? connection.key).publicKey };
}
