/**
 * Attacks on the view change: floods of VIEW-CHANGEs, VIEW-CHANGEs that hide or forge certificates, and NEW-VIEWs that
 * drop, shift or replace slots. P, V and O are the sets of the PBFT paper.
 */
import type { NewView, PeerMessage, PreparedCertificate, Signed, StableCheckpoint, ViewChange } from "@narses/core";
import { NULL_DIGEST, seqNum, view as toView } from "@narses/core";
import { checkPrepared, selectProposals } from "@narses/pbft";
import { hashText } from "../base/hash.ts";
import type { Outgoing, PolicyFactory, Powers } from "./policy.ts";
import { othersOf, randomSide, toAll } from "./policy.ts";
import { emptyViewChange, restingOn } from "./reports.ts";

const genesis = (powers: Powers): StableCheckpoint => ({ seq: seqNum(0), root: powers.config.genesisRoot, proof: [] });

const sendViewChange = (powers: Powers, body: Omit<ViewChange, "type" | "epoch" | "sender">): PeerMessage => ({
  type: "view-change",
  signed: powers.signer.sign({ type: "view-change", epoch: powers.config.epoch, sender: powers.self, ...body }),
});

/** Keeps sending VIEW-CHANGEs for the next view or for a distant one. */
export const viewChangeSpam: PolicyFactory = (powers) => ({
  name: "view-change-spam",
  tick: () => {
    if (!powers.random.chance(0.1)) return [];
    const now = powers.status()?.view ?? 0;
    const target = powers.random.pick([
      now + 1,
      now + 2,
      now + 1 + powers.random.int(1, 50),
      Number.MAX_SAFE_INTEGER - powers.random.int(0, 9),
    ]);
    const message: PeerMessage = { type: "view-change", signed: emptyViewChange(powers, toView(target)) };
    return [...randomSide(powers)].map((to) => ({ to, message }));
  },
});

/** Ways to corrupt the prepared set P of a VIEW-CHANGE. The last two make the message invalid. */
const SPOIL: readonly ((powers: Powers, prepared: readonly PreparedCertificate[]) => readonly PreparedCertificate[])[] =
  [
    () => [],
    (powers, p) => p.filter(() => powers.random.chance(0.5)),
    (_powers, p) => p.slice(0, -1),
    (_powers, p) => p.map((c) => ({ ...c, prepares: c.prepares.slice(1) })),
    (_powers, p) =>
      p.map((c) => ({ ...c, prepares: c.prepares.map(() => c.prepares[0] as (typeof c.prepares)[number]) })),
  ];

/** Hides prepared certificates or claims an older checkpoint. Each receiver may get a different lie. */
export const falseViewChange: PolicyFactory = (powers) => ({
  name: "view-change-liar",
  outgoing: (out) => {
    if (out.message.type !== "view-change" || out.message.signed.body.sender !== powers.self) return [out];
    const { view, stable, prepared } = out.message.signed.body;
    const corrupted = powers.random.pick(SPOIL)(powers, prepared);
    const h = powers.random.chance(0.3) ? genesis(powers) : stable;
    return [{ to: out.to, message: sendViewChange(powers, { view, stable: h, prepared: corrupted }) }];
  },
});

type NewViewSpoiler = (powers: Powers, body: NewView) => NewView;

const mapProposals = (
  powers: Powers,
  body: NewView,
  change: (pp: NewView["prePrepares"][number]["body"], i: number) => NewView["prePrepares"][number]["body"],
): NewView => ({
  ...body,
  prePrepares: body.prePrepares.map((pp, i) => powers.signer.sign(change(pp.body, i))),
});

const SPOIL_NEW_VIEW: readonly NewViewSpoiler[] = [
  (_powers, body) => ({ ...body, prePrepares: body.prePrepares.slice(1) }),
  (_powers, body) => ({ ...body, prePrepares: body.prePrepares.slice(0, -1) }),
  (powers, body) => mapProposals(powers, body, (pp) => ({ ...pp, digest: NULL_DIGEST })),
  (powers, body) => mapProposals(powers, body, (pp) => ({ ...pp, digest: hashText(`spoilt|${pp.seq}`) })),
  (powers, body) => mapProposals(powers, body, (pp) => ({ ...pp, seq: seqNum(pp.seq + 1) })),
  (_powers, body) => ({ ...body, viewChanges: body.viewChanges.slice(1) }),
  (_powers, body) => ({ ...body, viewChanges: body.viewChanges.map(() => body.viewChanges[0] as Signed<ViewChange>) }),
  (powers, body) => ({
    ...body,
    prePrepares: [
      ...body.prePrepares,
      powers.signer.sign({
        type: "pre-prepare",
        epoch: body.epoch,
        sender: powers.self,
        view: body.view,
        seq: seqNum((body.prePrepares.at(-1)?.body.seq ?? 0) + 1),
        digest: NULL_DIGEST,
      }),
    ],
  }),
];

/** Sends some replicas a NEW-VIEW that does not follow from its V, and sends the genuine one to the rest. */
export const falseNewView: PolicyFactory = (powers) => {
  const side = randomSide(powers);
  return {
    name: "new-view-liar",
    outgoing: (out) => {
      if (out.message.type !== "new-view" || out.message.signed.body.sender !== powers.self || !side.has(out.to))
        return [out];
      return [
        {
          to: out.to,
          message: {
            type: "new-view",
            signed: powers.signer.sign(powers.random.pick(SPOIL_NEW_VIEW)(powers, out.message.signed.body)),
          },
        },
      ];
    },
  };
};

/** Sends each side a valid NEW-VIEW with a different V. Their O sets may differ in uncommitted slots. */
export const twoNewViews: PolicyFactory = (powers) => {
  const side = randomSide(powers);
  const seen = new Map<string, Signed<ViewChange>>();
  const remember = (message: PeerMessage): void => {
    if (message.type !== "view-change") return;
    seen.set(`${message.signed.body.view} ${message.signed.body.sender}`, message.signed);
    const oldest = seen.keys().next();
    if (seen.size > 4 * powers.config.quorums.n && oldest.done !== true) seen.delete(oldest.value);
  };
  /** Another Byzantine replica's VIEW-CHANGE may be invalid, and then no valid NEW-VIEW can include it. */
  const isSound = ({ body }: Signed<ViewChange>): boolean =>
    body.prepared.every((certificate) => checkPrepared(powers.config, certificate) === undefined);
  const second = (body: NewView): NewView | undefined => {
    const others = [...seen.values()].filter(
      (vc) =>
        vc.body.view === body.view &&
        !body.viewChanges.some((held) => held.body.sender === vc.body.sender) &&
        isSound(vc),
    );
    const [extra] = others;
    if (extra === undefined) return undefined;
    const viewChanges = [...body.viewChanges.slice(1), extra].sort((a, b) => a.body.sender - b.body.sender);
    if (body.certificates !== undefined) return restingOn(powers, body, viewChanges, body.certificates);
    const { proposals } = selectProposals(viewChanges.map((vc) => vc.body));
    const prePrepares = proposals.map(({ seq, digest }) =>
      powers.signer.sign({ type: "pre-prepare", epoch: body.epoch, sender: powers.self, view: body.view, seq, digest }),
    );
    return { ...body, viewChanges, prePrepares };
  };
  const held: { readonly out: Outgoing; readonly body: NewView; ticks: number }[] = [];
  return {
    name: "two-new-views",
    incoming: (_from, message) => {
      remember(message);
      return true;
    },
    outgoing: (out) => {
      remember(out.message);
      if (out.message.type !== "new-view" || out.message.signed.body.sender !== powers.self || !side.has(out.to))
        return [out];
      if (held.length < powers.config.quorums.n) held.push({ out, body: out.message.signed.body, ticks: 0 });
      return [];
    },
    // The NEW-VIEW is held back until one more VIEW-CHANGE is known, or until a few ticks have passed.
    tick: () =>
      held.splice(0).flatMap((entry): readonly Outgoing[] => {
        const body = second(entry.body);
        if (body !== undefined)
          return [{ to: entry.out.to, message: { type: "new-view", signed: powers.signer.sign(body) } }];
        if (++entry.ticks > 5) return [entry.out];
        held.push(entry);
        return [];
      }),
  };
};

/** Sends invalid NEW-VIEWs for future views that it would lead, to lure replicas out of the current view. */
export const newViewBait: PolicyFactory = (powers) => ({
  name: "new-view-bait",
  tick: (): readonly Outgoing[] => {
    if (!powers.random.chance(0.05)) return [];
    const { n } = powers.config.quorums;
    const now = powers.status()?.view ?? 0;
    const target = (Math.floor(now / n) + powers.random.pick([1, 2, 1_000, 1_000_000])) * n + powers.self;
    const signed = powers.signer.sign({
      type: "new-view",
      epoch: powers.config.epoch,
      sender: powers.self,
      view: toView(target),
      viewChanges: [],
      prePrepares: [],
    });
    const message: PeerMessage = { type: "new-view", signed };
    return powers.random.chance(0.5) ? toAll(powers, message) : [{ to: powers.random.pick(othersOf(powers)), message }];
  },
});
