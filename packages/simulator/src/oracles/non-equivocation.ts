/**
 * Checks that a correct replica never equivocates, even across restarts. It never signs two values for one key. After
 * VIEW-CHANGE(v′) it neither proposes nor votes in any view below v′.
 *
 * A replica that lost the last sync of its vote log may contradict the statements that it lost, and no others. That
 * excuse ends for a statement when the replica signs it again, and for all of them when it rejoins with an empty disk.
 */
import type { LogRecord, SignedBody } from "@narses/core";
import { bodyText } from "../engine/content.ts";
import { fail, type Oracle, type Watched } from "./oracle.ts";

/** Returns each statement in a signed body as a [key, value] pair. */
export function statements(body: SignedBody): readonly (readonly [string, string])[] {
  switch (body.type) {
    case "pre-prepare":
      return [[`PP v${body.view} n${body.seq}`, body.digest]];
    case "votes":
      return body.votes.map((v) => [`${v.phase} v${v.view} n${v.seq}`, v.digest] as const);
    case "checkpoint":
      return [[`CP n${body.seq}`, body.root]];
    case "view-change":
      return [[`VC v${body.view}`, bodyText(body)]];
    case "new-view":
      return [[`NV v${body.view}`, bodyText(body)]];
    case "outcome":
      return [[`outcome n${body.seq}`, body.block]];
  }
}

/** Returns the keys of the statements that a replica remembers through this record. */
function rememberedBy(record: LogRecord): readonly string[] {
  switch (record.type) {
    case "pre-prepared":
      return [`PP v${record.view} n${record.seq}`, `prepare v${record.view} n${record.seq}`];
    case "prepared": {
      const { view, seq } = record.certificate.prePrepare.body;
      return [`commit v${view} n${seq}`];
    }
    case "view-left":
      return [`VC v${record.view}`];
    case "new-view":
      return [`NV v${record.view}`];
    default:
      return [];
  }
}

/** Checkpoints and outcomes follow from the agreed log, so no lost record can change them. */
const followsFromLog = (key: string): boolean => /^(?:CP|outcome) /.test(key);

/** Two epochs can have the same view, so a statement about a view belongs to its epoch. */
const keyIn = (epoch: number, key: string): string =>
  epoch === 0 || followsFromLog(key) ? key : `${key} of epoch ${epoch}`;

/** Orders the views of all epochs. No run reaches view 2^40. */
const EPOCH_PLACES = 2 ** 40;
const placeOf = (epoch: number | undefined, view: number): number => (epoch ?? 0) * EPOCH_PLACES + view;

/** What one replica has signed. Its views are kept as their `placeOf`. */
interface Statements {
  readonly values: Map<string, string>;
  /** The highest view for which it has sent a VIEW-CHANGE. */
  leftView: number;
  /** The highest such view that it has not lost. */
  bindingView: number;
  /** The highest such view whose VIEW-CHANGE it has signed since it started. */
  signedView: number;
  /** The keys of the statements that it has lost. */
  readonly lost: Set<string>;
}

function excuseLost(signed: Statements, records: readonly LogRecord[], epoch: number): void {
  const remembered = new Set(records.flatMap(rememberedBy).map((key) => keyIn(epoch, key)));
  for (const key of signed.values.keys()) if (!remembered.has(key) && !followsFromLog(key)) signed.lost.add(key);
  const views = records.map((record) =>
    record.type === "view-left" || record.type === "new-view" ? placeOf(epoch, record.view) : 0,
  );
  signed.bindingView = Math.min(signed.bindingView, Math.max(0, ...views));
}

export function nonEquivocationOracle(): Oracle {
  const byReplica = new Map<string, Statements>();
  const of = ({ name }: Watched): Statements => {
    const signed: Statements = byReplica.get(name) ?? {
      values: new Map(),
      leftView: 0,
      bindingView: 0,
      signedView: 0,
      lost: new Set(),
    };
    byReplica.set(name, signed);
    return signed;
  };
  const checkView = (replica: Watched, what: string, view: number): void => {
    const leftView = of(replica).bindingView;
    if (placeOf(replica.epoch, view) < leftView)
      fail(
        "non-equivocation",
        `${replica.name} ${what} in view ${view} after its view-change to view ${leftView % EPOCH_PLACES}`,
      );
  };
  return {
    name: "non-equivocation",
    onStart: (replica, { records, lostLastSync, epoch = 0 }) => {
      of(replica).signedView = 0;
      if (lostLastSync === true) excuseLost(of(replica), records, epoch);
    },
    onSigned: (replica, { body }) => {
      const { values, lost, signedView } = of(replica);
      // The effects may be in order while the runtime signs them in another.
      if (body.type === "view-change") of(replica).signedView = Math.max(signedView, placeOf(body.epoch, body.view));
      if (body.type === "votes" && body.votes.some(({ view }) => placeOf(body.epoch, view) < signedView))
        fail(
          "non-equivocation",
          `${replica.name} signs a vote of an old view after its view-change to view ${signedView % EPOCH_PLACES}`,
        );
      for (const [statement, value] of statements(body)) {
        const key = keyIn(body.epoch, statement);
        const full = `${replica.name} ${key}`;
        const held = values.get(key);
        const wasLost = lost.delete(key);
        if (held === undefined || wasLost) values.set(key, value);
        else if (held !== value)
          fail("non-equivocation", `${full}: the replica signed both ${held.slice(0, 60)} and ${value.slice(0, 60)}`);
      }
    },
    onEffect: (replica, effect) => {
      if (effect.type === "view-change") {
        const signed = of(replica);
        signed.leftView = Math.max(signed.leftView, placeOf(replica.epoch, effect.view));
        signed.bindingView = Math.max(signed.bindingView, placeOf(replica.epoch, effect.view));
      } else if (effect.type === "memory" && effect.state === "lost") {
        const signed = of(replica);
        signed.lost.clear();
        signed.bindingView = signed.leftView;
      } else if (effect.type === "vote") checkView(replica, `sends a ${effect.vote.phase} vote`, effect.vote.view);
      else if (effect.type === "pre-prepare" || effect.type === "new-view")
        checkView(replica, `sends ${effect.type}`, effect.view);
    },
  };
}
