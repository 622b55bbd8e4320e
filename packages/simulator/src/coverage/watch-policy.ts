/** Detects when a policy has an effect, by dropping, altering, redirecting, hiding or inventing a message. */
import { bytesEqual, type PeerMessage, type Signed, type SignedBody } from "@narses/core";
import type { Policy } from "../adversaries/policy.ts";
import { bodyText } from "../engine/content.ts";

/** Returns whether a message was changed. Signing the same content again does not count. */
function isOther(before: PeerMessage, after: PeerMessage): boolean {
  if (before === after) return false;
  if (before.type === "pre-prepare" && after.type === "pre-prepare")
    return before.batch.digest !== after.batch.digest || bodiesDiffer(before.signed, after.signed);
  if (before.type === "votes" && after.type === "votes") return bodiesDiffer(before.signed, after.signed);
  return true;
}

const bodiesDiffer = (before: Signed<SignedBody>, after: Signed<SignedBody>): boolean =>
  bodyText(before.body) !== bodyText(after.body) || !bytesEqual(before.bytes, after.bytes);

export function watchPolicy(policy: Policy, effective: () => void): Policy {
  const { outgoing, incoming, state, tick, ticked } = policy;
  return {
    ...policy,
    ...(outgoing && {
      outgoing: (out) => {
        const sent = outgoing(out);
        if (
          sent.length !== 1 ||
          sent[0] === undefined ||
          sent[0].to !== out.to ||
          isOther(out.message, sent[0].message)
        )
          effective();
        return sent;
      },
    }),
    ...(state && {
      state: (to, message) => {
        const sent = state(to, message);
        if (sent.length !== 1 || sent[0] !== message) effective();
        return sent;
      },
    }),
    ...(incoming && {
      incoming: (from, message) => {
        const shown = incoming(from, message);
        if (!shown) effective();
        return shown;
      },
    }),
    ...(tick && {
      tick: () => {
        const made = tick();
        if (made.length > 0) effective();
        return made;
      },
    }),
    ...(ticked && { ticked: () => ticked() }),
  };
}
