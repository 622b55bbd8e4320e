/**
 * A Byzantine replica that observes the progress of all correct replicas and tries to drive them apart. It helps only
 * the most advanced replica, its favourite, to decide. It then starves the others, asks for a new view and hides the
 * slots that it has prepared.
 */
import type { PreparedCertificate, ReplicaId } from "@narses/core";
import { NULL_DIGEST, view as toView } from "@narses/core";
import { selectProposals } from "@narses/pbft";
import type { Outgoing, PolicyFactory, Powers } from "./policy.ts";
import { othersOf } from "./policy.ts";
import { emptyViewChange } from "./reports.ts";

/** Returns the correct replica that has executed the most slots. The lowest id wins a tie. */
function leaderOf(powers: Powers): ReplicaId | undefined {
  let best: { readonly id: ReplicaId; readonly executed: number } | undefined;
  for (const { id, status } of powers.observe()) {
    if (best === undefined || status.executedSeq > best.executed) best = { id, executed: status.executedSeq };
  }
  return best?.id;
}

/** In "feed" the favourite is helped ahead. In "starve" the others are kept from catching up. */
type Phase = "feed" | "starve";

export const adaptive: PolicyFactory = (powers) => {
  let phase: Phase = "feed";
  let ticks = 0;
  let favourite: ReplicaId | undefined;
  const hide = (prepared: readonly PreparedCertificate[]): readonly PreparedCertificate[] =>
    phase === "starve" ? [] : prepared.slice(1);
  return {
    name: "adaptive",
    outgoing: (out): readonly Outgoing[] => {
      const { message, to } = out;
      if (message.type === "pre-prepare") return phase === "starve" && to !== favourite ? [] : [out];
      if (message.type === "votes") return to === favourite ? [out] : [];
      if (message.type === "view-change" && message.signed.body.sender === powers.self) {
        const { body } = message.signed;
        if (body.report !== undefined)
          return [{ to, message: { type: "view-change", signed: emptyViewChange(powers, body.view) } }];
        return [
          {
            to,
            message: { type: "view-change", signed: powers.signer.sign({ ...body, prepared: hide(body.prepared) }) },
          },
        ];
      }
      if (
        message.type === "new-view" &&
        message.signed.body.sender === powers.self &&
        message.signed.body.viewChanges.length > 0 &&
        powers.random.chance(0.5)
      ) {
        // Erases the favourite's slots by proposing the null batch where the VIEW-CHANGEs require a real one.
        const { body } = message.signed;
        const { proposals } = selectProposals(
          body.viewChanges.map((vc) => vc.body),
          body.certificates,
        );
        const { epoch, view } = body;
        const prePrepares = proposals.map(({ seq }) =>
          powers.signer.sign({ type: "pre-prepare", epoch, sender: powers.self, view, seq, digest: NULL_DIGEST }),
        );
        return [{ to, message: { type: "new-view", signed: powers.signer.sign({ ...body, prePrepares }) } }];
      }
      if (message.type === "decision" || message.type === "batch" || message.type === "stable") return [];
      return [out];
    },
    tick: (): readonly Outgoing[] => {
      ticks++;
      const ahead = leaderOf(powers);
      if (favourite === undefined || phase === "feed") favourite = ahead ?? othersOf(powers)[0];
      if (ticks % 20 !== 0) return [];
      const seen = powers.observe().map(({ status }) => status.executedSeq);
      const apart = seen.length > 0 ? Math.max(...seen) - Math.min(...seen) : 0;
      phase = phase === "feed" && apart > 0 ? "starve" : "feed";
      const now = powers.status();
      if (phase !== "starve" || now === undefined) return [];
      // Push the others into a new view while only the favourite knows what it decided.
      const signed = emptyViewChange(powers, toView(now.view + 1));
      return othersOf(powers)
        .filter((to) => to !== favourite)
        .map((to) => ({ to, message: { type: "view-change", signed } }));
    },
  };
};
