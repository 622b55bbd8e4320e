/**
 * Defines and answers the call `plans`, which reaches a replica's mailbox. Each call proves its caller's key, because an
 * open cluster knows no keys of connections, and a joining replica is no reader.
 */
import { fromHex, REPLICAS_MAX, type Digest } from "@narses/core";
import { verifyingKey } from "@narses/crypto";
import { CallError } from "@narses/runtime";
import { DOMAIN } from "@narses/wire";
import * as z from "zod";
import type { Mailbox, MailboxAnswer } from "./mailbox.ts";

const hex = z.string().regex(/^[0-9a-f]{64}$/);
const signature = z.instanceof(Uint8Array).refine(({ length }) => length === 64);
/** The length comes first, because describing every invalid entry of a long list can overflow the stack. */
const listOf = <T>(item: z.ZodType<T>, max: number): z.ZodType<T[]> =>
  z.array(z.unknown()).max(max).pipe(z.array(item));
const signatures = listOf(z.object({ key: hex, signature }), 512);
const steps = listOf(z.object({ config: z.string(), signatures, trial: signatures }), REPLICAS_MAX).refine(
  ({ length }) => length > 0,
);
const proof = z.object({ key: hex, signature });
const question = z.union([proof.extend({ id: hex }), proof.extend({ steps })]);

/** The most plans that an approver reads from one answer of a mailbox. */
const PLANS_LISTED_MAX = 4_096;

export const mailboxAnswer: z.ZodType<MailboxAnswer> = z.object({
  steps: steps.optional(),
  withdrawn: listOf(hex, 512),
  isEnding: z.boolean(),
  waiting: listOf(hex, PLANS_LISTED_MAX),
  applied: listOf(z.object({ id: hex, first: z.int(), last: z.int() }), PLANS_LISTED_MAX),
});

/** Returns what a caller signs. It names the replica, which therefore cannot use the signature at another one. */
export const plansSigningInput = (clusterId: Digest, networkKey: string): Uint8Array =>
  Uint8Array.from([...DOMAIN.plans, ...fromHex(clusterId), ...fromHex(networkKey)]);

function isSigned({ key, signature }: z.infer<typeof proof>, message: Uint8Array): boolean {
  try {
    return verifyingKey(fromHex(key)).verify(message, signature);
  } catch {
    return false; // The signature suite does not accept these bytes as a key.
  }
}

export function createPlansCall(
  mailbox: Mailbox,
  clusterId: Digest,
  networkKey: string,
): (params: unknown) => MailboxAnswer {
  const message = plansSigningInput(clusterId, networkKey);
  return (params) => {
    const asked = question.parse(params);
    if (!isSigned(asked, message)) throw new CallError("SIGNATURE_INVALID", "the call is not signed for this replica");
    return "id" in asked ? mailbox.fetch(asked.key, asked.id) : mailbox.post(asked.key, asked.steps);
  };
}
