/** Signs the requests of `narses serve` with the key of one connection. */
import { approvedRules, type AppClient, type Submitted } from "@narses/client";
import { conforming, NarsesError, toHex, type Application } from "@narses/core";
import { HttpError } from "./http-error.ts";
import { journalOutcome, type Outcome } from "./journal-outcome.ts";
import type { KeyJournal } from "./key-journal.ts";
import { keyOfUser, requireEncodable, reserve, submitOnce } from "./keyed-submits.ts";
import type { SigningConnection, GatewaySigner, SignedAnswer } from "./options.ts";
import { awaitQuorum } from "./quorum.ts";
import { receiptText } from "./receipts.ts";

type EarlierAnswer = (key: string, operation: unknown) => Promise<SignedAnswer | undefined>;

interface SignerParts {
  readonly app: Application | undefined;
  readonly journal?: KeyJournal | undefined;
  /** True if the connection has the key of a token, and not the gateway's own. */
  readonly isOfToken?: boolean;
  /** Returns the name of a token's user, if its line has one. */
  readonly userOf?: (token: string | undefined) => string | undefined;
  /** Returns the answer to a request that another key has signed before. */
  readonly earlierAnswer?: EarlierAnswer;
}

interface Signer extends GatewaySigner {
  /**
   * A gateway that kept a journal signed for strangers with its own key. This returns the answer that such a request
   * got, for as long as the cluster may remember one. It executes no new operation.
   */
  readonly answerBeforeUpgrade: EarlierAnswer;
}

const usedWithoutName = (): HttpError =>
  new HttpError(
    410,
    "IN_DOUBT",
    "the same operation has executed under this idempotency key, but for a caller without a user's name, so nothing " +
      "was done now; if you are repeating that request, it has succeeded, and otherwise use a new key",
    "idempotency-key",
  );

/** Returns what a stored receipt proves. @throws NarsesError APP_REJECTED if that is a refusal. */
async function answerIn(text: string, { client, epochs }: SigningConnection): Promise<SignedAnswer> {
  const bytes = new Uint8Array(Buffer.from(text, "base64"));
  const { result, seq } = await (client as AppClient).verify(bytes);
  if (result.status === "ok") return { result: result.value, seq, receipt: () => text };
  const decoded = epochs.in(bytes).codec.decodeReceipt(bytes);
  throw new NarsesError("APP_REJECTED", result.message, { ...result, seq, receipt: decoded.ok && decoded.value });
}

export function createSigner(connection: SigningConnection, parts: SignerParts): Signer {
  const { client, epochs } = connection;
  const { app, journal, isOfToken = false, userOf, earlierAnswer } = parts;
  // No idempotency key contains a line break, so no user can reach the records of another.
  const journalPrefix = isOfToken ? `${toHex(connection.key.publicKey)}\n` : "";
  const answerOf = ({ result, seq, receipt }: Submitted): SignedAnswer => ({
    result,
    seq,
    receipt: () => receiptText(receipt, epochs.file),
  });
  const answerFrom = async (outcome: Outcome): Promise<SignedAnswer> =>
    typeof outcome === "string" ? answerIn(outcome, connection) : answerOf(outcome);

  async function inJournal(key: string, operation: unknown): Promise<Outcome | undefined> {
    const held = await journal?.get(journalPrefix + key);
    return held && journalOutcome(connection, held, operation);
  }

  /**
   * The same request may have been sent before its user had a name, or may yet go to a gateway that knows no names. It
   * then has the plain key, so that key is reserved first.
   */
  async function submitAs(user: string, key: string, operation: unknown): Promise<Submitted> {
    const earlier = (await inJournal(key, operation)) ?? (await reserve(connection, key, operation));
    if (earlier === undefined) return submitOnce(connection, keyOfUser(user, key), operation);
    await answerFrom(earlier); // A refusal is passed on.
    // The earlier caller may have been another user, and its result would hide that this write is lost.
    throw usedWithoutName();
  }

  async function answerBeforeUpgrade(key: string, operation: unknown): Promise<SignedAnswer | undefined> {
    const { idempotencyMs = 0 } = epochs.current.cluster.parameters;
    const mayBeInCluster = journal !== undefined && journal.ageMs() < idempotencyMs;
    let earlier = await inJournal(key, operation);
    if (mayBeInCluster) earlier ??= await reserve(connection, key, operation);
    return earlier === undefined ? undefined : answerFrom(earlier);
  }

  return {
    answerBeforeUpgrade,
    app: () => Promise.resolve(approvedRules(app, epochs)),
    async submit(operation, key, request) {
      if (key === undefined) {
        await awaitQuorum(connection);
        return answerOf(await client.submit(operation));
      }
      conforming("operation", approvedRules(app, epochs)?.operation, operation);
      requireEncodable(operation);
      const earlier = await earlierAnswer?.(key, operation);
      if (earlier !== undefined) return earlier;
      const user = userOf?.(request?.token);
      if (user !== undefined) return answerOf(await submitAs(user, key, operation));
      return answerFrom((await inJournal(key, operation)) ?? (await submitOnce(connection, key, operation)));
    },
    async query(question, request) {
      await awaitQuorum(connection);
      const { consistency = "ordered", signal } = request ?? {};
      const answer = await (client as AppClient).query(question, { consistency, ...(signal && { signal }) });
      // A request for a receipt is always ordered.
      return answer.consistency === "fast" ? { ...answer, receipt: () => "" } : { ...answer, ...answerOf(answer) };
    },
  };
}
