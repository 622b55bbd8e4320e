/** Sends the messages of modes that the epoch does not use. Each of them would be well formed in its own mode. */
import {
  compactContents,
  reportOf,
  seqNum,
  type NewView,
  type PeerMessage,
  type Signed,
  type ViewChange,
} from "@narses/core";
import { falseCollector } from "./collector.ts";
import type { PolicyFactory, Powers } from "./policy.ts";
import { restingOn } from "./reports.ts";

function otherViewChange({ signer, config }: Powers, body: ViewChange): Signed<ViewChange> {
  const { report, ...classic } = body;
  if (report === undefined) return signer.sign({ ...body, ...compactContents(reportOf(body)) });
  return signer.sign({ ...classic, stable: { seq: seqNum(0), root: config.genesisRoot, proof: [] } });
}

/** A receiver that read this NEW-VIEW in its other form would find no certificates, and would drop prepared slots. */
function otherNewView(powers: Powers, body: NewView): Signed<NewView> {
  const compact = restingOn(powers, body, body.viewChanges, []);
  const { certificates: _none, ...classic } = compact;
  return powers.signer.sign(body.certificates === undefined ? compact : classic);
}

export const otherMode: PolicyFactory = (powers) => {
  const { random, self } = powers;
  const changesReports = random.chance(0.5);
  const collector = random.chance(0.3) ? falseCollector(powers) : undefined;
  const translate = (message: PeerMessage): PeerMessage => {
    if (message.type === "view-change" && message.signed.body.sender === self && changesReports)
      return { type: "view-change", signed: otherViewChange(powers, message.signed.body) };
    if (message.type === "new-view" && message.signed.body.sender === self)
      return { type: "new-view", signed: otherNewView(powers, message.signed.body) };
    return message;
  };
  return {
    name: "other-mode",
    outgoing: (out) => {
      const message = translate(out.message);
      return message === out.message ? (collector?.outgoing?.(out) ?? [out]) : [{ to: out.to, message }];
    },
    tick: () => collector?.tick?.() ?? [],
  };
};
