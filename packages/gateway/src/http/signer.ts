/** Signs the requests of `narses serve` with the key of one connection. */
import { approvedRules, type AppClient, type Submitted } from "@narses/client";
import { conforming, NarsesError, toHex, type Application } from "@narses/core";
import type { SigningConnection, GatewaySigner, SignedAnswer } from "./options.ts";
import { receiptText } from "./receipts.ts";
import type { KeyJournal } from "./key-journal.ts";
import { journalOutcome } from "./journal-outcome.ts";
import { requireEncodable, submitOnce } from "./keyed-submits.ts";
import { awaitQuorum } from "./quorum.ts";

/** Returns what a stored receipt proves. @throws NarsesError APP_REJECTED if that is a refusal. */
async function answerIn(text: string, { client, epochs }: SigningConnection): Promise<SignedAnswer> {
  const bytes = new Uint8Array(Buffer.from(text, "base64"));
  const { result, seq } = await (client as AppClient).verify(bytes);
  if (result.status === "ok") return { result: result.value, seq, receipt: () => text };
  const decoded = epochs.in(bytes).codec.decodeReceipt(bytes);
  throw new NarsesError("APP_REJECTED", result.message, { ...result, seq, receipt: decoded.ok && decoded.value });
}

export function createSigner(
  connection: SigningConnection,
  journal: KeyJournal | undefined,
  app: Application | undefined,
  { isOfToken = false }: { readonly isOfToken?: boolean } = {},
): GatewaySigner {
  const { client, epochs } = connection;
  // No idempotency key contains a line break, so no user can reach the records of another.
  const journalPrefix = isOfToken ? `${toHex(connection.key.publicKey)}\n` : "";
  const answerOf = ({ result, seq, receipt }: Submitted): SignedAnswer => ({
    result,
    seq,
    receipt: () => receiptText(receipt, epochs.file),
  });
  return {
    app: () => Promise.resolve(approvedRules(app, epochs)),
    async submit(operation, key) {
      if (key === undefined) {
        await awaitQuorum(connection);
        return answerOf(await client.submit(operation));
      }
      conforming("operation", approvedRules(app, epochs)?.operation, operation);
      requireEncodable(operation);
      const held = await journal?.get(journalPrefix + key);
      const outcome = await (held
        ? journalOutcome(connection, held, operation)
        : submitOnce(connection, key, operation));
      return typeof outcome === "string" ? answerIn(outcome, connection) : answerOf(outcome);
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
