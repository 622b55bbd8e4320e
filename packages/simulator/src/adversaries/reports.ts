/** Attacks on the compact view change: false claims, missing or wrong certificates, and false bases. */
import {
  claimsOf,
  compactContents,
  NULL_DIGEST,
  primaryOf,
  reportOf,
  seqNum,
  view as toView,
  type NewView,
  type PeerMessage,
  type PreparedCertificate,
  type Report,
  type Signed,
  type View,
  type ViewChange,
} from "@narses/core";
import { hashText } from "../base/hash.ts";
import { forgePrepared, ledBelow } from "./certificates.ts";
import { randomSide, type Outgoing, type PolicyFactory, type Powers } from "./policy.ts";

type Certificates = readonly PreparedCertificate[];

const signReport = ({ signer, config, self }: Powers, view: View, report: Report): Signed<ViewChange> =>
  signer.sign({ type: "view-change", epoch: config.epoch, sender: self, view, ...compactContents(report) });

/** Signs a VIEW-CHANGE that hides everything, in the form that the epoch uses. */
export function emptyViewChange(powers: Powers, view: View): Signed<ViewChange> {
  const { signer, config, self } = powers;
  if (config.parameters.compactViewChange === true) return signReport(powers, view, { done: seqNum(0), claims: [] });
  const stable = { seq: seqNum(0), root: config.genesisRoot, proof: [] };
  return signer.sign({ type: "view-change", epoch: config.epoch, sender: self, view, stable, prepared: [] });
}

function inflated({ random, config }: Powers, done: number): Report {
  const near = done + random.pick([1, 1, 2, config.parameters.logWindow + 1]);
  const far = random.pick([2 ** 50, Number.MAX_SAFE_INTEGER]);
  return { done: seqNum(random.chance(0.7) ? Math.min(near, far) : far), claims: [] };
}

/** Raises or lowers its `done`, and hides, invents or postdates claims. It sometimes tells each receiver another lie. */
export const falseReport: PolicyFactory = (powers) => {
  const { random, self } = powers;
  const lie = (view: View, { done, claims }: Report): PeerMessage => {
    const next = seqNum(Math.min(done + 1, Number.MAX_SAFE_INTEGER));
    const led = ledBelow(powers, view);
    if (led !== undefined && random.chance(0.2)) {
      const certificates = [forgePrepared(powers, next, led, hashText(`forged|${next}`))];
      return {
        type: "view-change",
        signed: signReport(powers, view, { done, claims: claimsOf(certificates) }),
        certificates,
      };
    }
    const report = random.pick([
      inflated(powers, done),
      inflated(powers, done),
      { done: seqNum(0), claims: [] },
      { done, claims: claims.slice(1) },
      { done, claims: claims.map(({ seq }) => ({ seq, view: toView(view - 1) })) },
      { done, claims: [{ seq: next, view: toView(view - 1) }] },
    ]);
    return { type: "view-change", signed: signReport(powers, view, report) };
  };
  let told: { readonly view: View; readonly message: PeerMessage } | undefined;
  return {
    name: "report-liar",
    outgoing: (out) => {
      if (out.message.type !== "view-change") return [out];
      const { sender, view, report } = out.message.signed.body;
      if (sender !== self || report === undefined) return [out];
      if (told?.view !== view || random.chance(0.1)) told = { view, message: lie(view, report) };
      return [{ to: out.to, message: told.message }];
    },
  };
};

/** Each of these damages a list of certificates. The last one breaks signatures. */
const SPOIL: readonly ((list: Certificates) => Certificates)[] = [
  () => [],
  (list) => list.slice(1),
  (list) => list.slice(0, -1),
  (list) => list.map((one) => ({ ...one, prepares: one.prepares.slice(1) })),
  (list) => list.map((one) => ({ ...one, prepares: list[0]?.prepares ?? [] })),
  (list) =>
    list.map(({ prePrepare: { body, bytes }, prepares }) => ({
      prePrepare: { body, bytes: bytes.map((byte, i) => (i === bytes.length - 1 ? byte ^ 1 : byte)) },
      prepares,
    })),
];

/** Spoils its own certificates. It also hurries the reports of others to the new primary, with none or wrong ones. */
export const falseAttachments: PolicyFactory = (powers) => {
  const { random, config, self } = powers;
  let own: Certificates = [];
  const relays: Outgoing[] = [];
  return {
    name: "false-attachments",
    incoming: (_from, message) => {
      if (message.type !== "view-change" || message.signed.body.report === undefined) return true;
      const to = primaryOf(message.signed.body.view, config.quorums.n);
      if (to !== self && relays.length < config.quorums.n) relays.push({ to, message });
      return true;
    },
    tick: () => relays.splice(0),
    outgoing: (out) => {
      if (out.message.type !== "view-change" || out.message.signed.body.report === undefined) return [out];
      const { signed, certificates = own } = out.message;
      own = certificates;
      const attached = random.chance(0.7) && { certificates: random.pick(SPOIL)(certificates) };
      return [{ to: out.to, message: { type: "view-change", signed, ...attached } }];
    },
  };
};

/** Returns a NEW-VIEW whose proposals follow from these reports and certificates, whether or not they are valid. */
export function restingOn(
  powers: Powers,
  body: NewView,
  viewChanges: NewView["viewChanges"],
  shown: Certificates,
): NewView {
  const { epoch, view, sender } = body;
  const base = Math.max(0, ...viewChanges.map((vc) => reportOf(vc.body).done));
  const isInWindow = (seq: number): boolean => seq > base && seq <= base + powers.config.parameters.logWindow;
  const certificates = shown.filter(({ prePrepare }) => isInWindow(prePrepare.body.seq));
  const digests = new Map(certificates.map(({ prePrepare }) => [prePrepare.body.seq, prePrepare.body.digest]));
  const prePrepares = Array.from({ length: Math.max(base, ...digests.keys()) - base }, (_, i) => {
    const seq = seqNum(base + 1 + i);
    return powers.signer.sign({
      type: "pre-prepare",
      epoch,
      sender,
      view,
      seq,
      digest: digests.get(seq) ?? NULL_DIGEST,
    });
  });
  return { ...body, viewChanges, certificates, prePrepares };
}

/** As the new primary, raises the base with its own report, spoils the certificates, and keeps its decisions back. */
export const falseGrounds: PolicyFactory = (powers) => {
  const { random, self } = powers;
  const side = random.chance(0.5) ? randomSide(powers) : undefined;
  const lie = (body: NewView, certificates: Certificates): NewView => {
    if (certificates.length > 0 && random.chance(0.5))
      return restingOn(powers, body, body.viewChanges, random.pick(SPOIL)(certificates));
    const viewChanges = body.viewChanges.map((vc) =>
      vc.body.sender === self ? signReport(powers, body.view, inflated(powers, reportOf(vc.body).done)) : vc,
    );
    return restingOn(powers, body, viewChanges, certificates);
  };
  let told: Signed<NewView> | undefined;
  return {
    name: "false-grounds",
    outgoing: (out) => {
      const { to, message } = out;
      if (side?.has(to) === false) return [out];
      if (message.type === "decision") return [];
      if (message.type !== "new-view") return [out];
      const { body } = message.signed;
      if (body.sender !== self || body.certificates === undefined) return [out];
      if (told?.body.view !== body.view) told = powers.signer.sign(lie(body, body.certificates));
      return [{ to, message: { type: "new-view", signed: told } }];
    },
  };
};
