/** Holds the user's key and signs operations with it. The key never leaves the browser. */
import { computed, signal, type ReadonlySignal } from "@preact/signals";
import { fromHex, generateSeed, signingKeyFromSeed, toHex, type ClusterConfig, type SigningKey } from "narses/client";
import { requestId, seqNum, sessionNumber, SESSIONS_PER_ANCHOR } from "@narses/core";
import { encodePayload } from "@narses/wire";
import type { LedgerOperation } from "../src/state-machine/operations.ts";
import type { ClusterView, Outcome } from "../src/gateway/api.ts";
import { get, post, Refused } from "./gateway.ts";
import { demo } from "./live.ts";
import { epochsOf, provenOutcome } from "./proofs.ts";
import { trusted } from "./trust.ts";

/** A demo's key is worthless in the next run, and must never replace the key of a real ledger at the same address. */
const storageName = computed(() => (demo.value === undefined ? "narses.key" : `narses.key.${trusted.value?.id}`));
/** Counts the changes of the stored key, because the storage does not announce them to its own page. */
const changes = signal(0);

export const key: ReadonlySignal<SigningKey | undefined> = computed(() => {
  void changes.value;
  const seed = localStorage.getItem(storageName.value);
  return seed !== null && /^[0-9a-f]{64}$/.test(seed) ? signingKeyFromSeed(fromHex(seed)) : undefined;
});
export const publicKeyOf = ({ publicKey }: SigningKey): string => toHex(publicKey);

function keep(seed: Uint8Array): SigningKey {
  localStorage.setItem(storageName.value, toHex(seed));
  changes.value++;
  return signingKeyFromSeed(seed);
}

export const makeKey = (): SigningKey => keep(generateSeed());

/**
 * Imports a key file written by `narses-ledger key create` or `init`.
 * @throws TypeError that describes the problem without quoting the file.
 */
export function takeKeyFile(text: string): SigningKey {
  let file: {
    readonly kind?: unknown;
    readonly seed?: unknown;
    readonly encrypted?: unknown;
    readonly publicKey?: unknown;
  };
  try {
    file = (JSON.parse(text) ?? {}) as typeof file;
  } catch {
    throw new TypeError("this is not a key file"); // The parser's message could quote the secret.
  }
  if (file.kind === "replica")
    throw new TypeError("this is the key of a replica; choose the key file of a client, such as admin.key");
  if (file.encrypted !== undefined)
    throw new TypeError("this key file is encrypted, and only the command line can open encrypted keys");
  if (typeof file.seed !== "string" || !/^[0-9a-f]{64}$/.test(file.seed)) throw new TypeError("this is not a key file");
  const seed = fromHex(file.seed);
  if (toHex(signingKeyFromSeed(seed).publicKey) !== file.publicKey)
    throw new TypeError("this key file is damaged: its public key does not match its private key");
  return keep(seed);
}

export function forgetKey(): void {
  localStorage.removeItem(storageName.value);
  changes.value++;
}

/** The current session and its next request id. Only one submission uses it at a time. */
interface Session {
  readonly owner: string;
  readonly number: number;
  next: number;
}
let session: Session | undefined;
let turn: Promise<unknown> = Promise.resolve();

async function newSession(owner: string): Promise<Session> {
  const { head } = await get<ClusterView>("cluster");
  const [word = 0] = crypto.getRandomValues(new Uint32Array(1));
  return { owner, number: sessionNumber(seqNum(head), word % SESSIONS_PER_ANCHOR), next: 1 };
}

/**
 * The maximum number of attempts. An operation is signed again if its session was evicted or no answer came in time.
 */
const TRIES = 4;
/** The outcomes after which an operation is retried. This is safe because the ledger applies an operation only once. */
const AGAIN: ReadonlySet<string> = new Set(["not-executed", "unknown"]);
const LATER_MS = 500;

async function submitNow(operation: LedgerOperation, signer: SigningKey, cluster: ClusterConfig): Promise<Outcome> {
  const owner = publicKeyOf(signer);
  for (let tried = 1; ; tried++) {
    const current: Session = session?.owner === owner ? session : (session = await newSession(owner));
    const rid = current.next++;
    const bundle = epochsOf(cluster).current.codec.makeBundle({
      key: signer,
      session: current.number,
      ridFirst: requestId(rid),
      ackLow: rid - 1,
      operations: [{ kind: "apply", payload: encodePayload(operation) }],
    });
    try {
      const { outcomes } = await post<{ readonly outcomes: readonly Outcome[] }>("operations", {
        bundle: bundle.bytes.toBase64(),
      });
      const [outcome] = outcomes;
      if (outcome !== undefined && !(AGAIN.has(outcome.status) && tried < TRIES))
        return provenOutcome(outcome, cluster, operation, bundle.bytes);
      session = undefined;
    } catch (error) {
      session = undefined;
      if (!(error instanceof Refused) || error.status < 500 || tried === TRIES) throw error;
      await new Promise((resolve) => setTimeout(resolve, LATER_MS));
    }
  }
}

/**
 * Signs the operation and submits it through the gateway. A success or a refusal is taken from its receipt.
 * @throws Refused.
 */
export function submit(operation: LedgerOperation, signer: SigningKey, cluster: ClusterConfig): Promise<Outcome> {
  const own = turn.then(() => submitNow(operation, signer, cluster));
  turn = own.catch(() => undefined);
  return own;
}
