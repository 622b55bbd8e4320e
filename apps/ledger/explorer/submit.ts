/** Signs an operation, sends it through the gateway, and finds out what became of it. */
import type { SigningKey } from "narses/client";
import { requestId, seqNum, sessionNumber, SESSIONS_PER_ANCHOR } from "@narses/core";
import { encodePayload } from "@narses/wire";
import type { ClusterView, Outcome } from "../src/gateway/api.ts";
import type { LedgerOperation } from "../src/state-machine/operations.ts";
import { causeOf, get, NO_ANSWER, post, Refused } from "./gateway.ts";
import type { Result } from "./payment-state.ts";
import { epochsOf, provenOutcome } from "./proofs.ts";
import { trusted } from "./trust.ts";
import { publicKeyOf } from "./wallet.ts";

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
 * This is safe because the ledger applies an operation only once.
 */
const TRIES = 4;
const LATER_MS = 500;

interface Attempt {
  readonly result: Result;
  readonly isWorthRepeating: boolean;
}

async function attempt(operation: LedgerOperation, signer: SigningKey): Promise<Attempt> {
  const owner = publicKeyOf(signer);
  let isPosted = false;
  try {
    if (trusted.value === undefined) throw new TypeError("no cluster is trusted yet");
    if (session?.owner !== owner) session = await newSession(owner);
    const rid = session.next++;
    const { bytes } = epochsOf(trusted.value.cluster).current.codec.makeBundle({
      key: signer,
      session: session.number,
      ridFirst: requestId(rid),
      ackLow: rid - 1,
      operations: [{ kind: "apply", payload: encodePayload(operation) }],
    });
    isPosted = true;
    const { outcomes } = await post<{ readonly outcomes: readonly Outcome[] }>("operations", {
      bundle: bytes.toBase64(),
    });
    const outcome = provenOutcome(outcomes[0] ?? { status: "unknown" }, trusted.value.cluster, operation, bytes);
    const { status, code, message } = outcome;
    if (status === "ok" || status === "refused") return { result: { ...outcome, status }, isWorthRepeating: false };
    // No receipt proves that replicas turn a key away, so the outcome stays unknown. Only the message names that cause.
    const isStranger = message?.includes("ACCESS_DENIED") === true;
    const cause = isStranger ? "the replicas do not admit this key; ask an admin to add it" : NO_ANSWER;
    return { result: { status: "unknown", code, message: cause }, isWorthRepeating: !isStranger };
  } catch (error) {
    const refused = error instanceof Refused ? error : undefined;
    const status = isPosted && refused?.isDefinite !== true ? "unknown" : "unsent";
    const message =
      status === "unknown" && refused?.status === 0 ? "the connection to the gateway broke" : causeOf(error);
    return { result: { status, code: refused?.code, message }, isWorthRepeating: (refused?.status ?? 0) >= 500 };
  }
}

async function submitNow(operation: LedgerOperation, signer: SigningKey): Promise<Result> {
  let mayHaveArrived = false;
  for (let tried = 1; ; tried++) {
    const { result, isWorthRepeating } = await attempt(operation, signer);
    if (result.status === "ok" || result.status === "refused") return result;
    session = undefined;
    mayHaveArrived ||= result.status === "unknown";
    if (!isWorthRepeating || tried === TRIES) return mayHaveArrived ? { ...result, status: "unknown" } : result;
    await new Promise((resolve) => setTimeout(resolve, LATER_MS));
  }
}

/** Never rejects. A success or a refusal is taken from its receipt. */
export function submit(operation: LedgerOperation, signer: SigningKey): Promise<Result> {
  const own = turn.then(() => submitNow(operation, signer));
  turn = own;
  return own;
}
