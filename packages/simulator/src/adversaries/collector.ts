/** Policies against linear mode, in which the primary relays the certificates. */
import type { PeerMessage } from "@narses/core";
import { NULL_DIGEST, primaryOf, seqNum } from "@narses/core";
import { backing } from "./certificates.ts";
import { othersOf, randomSide, type Outgoing, type PolicyFactory } from "./policy.ts";

const RELAYS: readonly (readonly PeerMessage["type"][])[] = [["prepared"], ["committed"], ["prepared", "committed"]];

/** Keeps one or both kinds of certificate from some or all backups. */
export const hoardingCollector: PolicyFactory = (powers) => {
  const victims = powers.random.chance(0.5) ? new Set(othersOf(powers)) : randomSide(powers);
  const kept = powers.random.pick(RELAYS);
  return {
    name: "hoarding-collector",
    outgoing: (out) => (kept.includes(out.message.type) && victims.has(out.to) ? [] : [out]),
  };
};

/** Relays certificates that hold only its own votes. It follows each proposal with one, and invents decisions. */
export const falseCollector: PolicyFactory = (powers) => {
  const { strong, n } = powers.config.quorums;
  return {
    name: "false-collector",
    outgoing(out): readonly Outgoing[] {
      const { to, message } = out;
      if (message.type !== "pre-prepare" || primaryOf(message.signed.body.view, n) !== powers.self) return [out];
      const { view, seq, digest } = message.signed.body;
      const prepares = backing(powers, { phase: "prepare", view, seq, digest }, strong - 1);
      return [out, { to, message: { type: "prepared", certificate: { prePrepare: message.signed, prepares } } }];
    },
    tick(): readonly Outgoing[] {
      const now = powers.status();
      if (now === undefined || !powers.random.chance(0.1)) return [];
      const slot = { view: now.view, seq: seqNum(now.executedSeq + powers.random.int(1, 2)), digest: NULL_DIGEST };
      const certificate = { ...slot, commits: backing(powers, { phase: "commit", ...slot }, strong) };
      return [{ to: powers.random.pick(othersOf(powers)), message: { type: "committed", certificate } }];
    },
  };
};
