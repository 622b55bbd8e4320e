/**
 * Checks views and watermarks. Byzantine replicas cannot move a correct replica to a view that no correct replica asked
 * for. A replica never proposes or votes for a slot outside its window.
 */
import type { Effect, LogRecord } from "@narses/core";
import type { EpochBook } from "../epochs/book.ts";
import { fail, type Oracle, type Watched } from "./oracle.ts";

const lowOf = (records: readonly LogRecord[], base: number): number =>
  records.reduce((low, record) => (record.type === "stable" ? Math.max(low, record.stable.seq) : low), base);

export function viewsOracle(book: EpochBook): Oracle {
  /** The durable low watermark of each replica. */
  const low = new Map<string, number>();
  /** The highest view that any correct replica asked for or entered, by epoch. */
  const highestIn = new Map<number, number>();
  /** Records a view of the replica, and returns the highest one of its epoch before that. */
  const reach = ({ epoch }: Watched, view: number): number => {
    const { number, firstView } = book.ofNode(epoch);
    const highest = highestIn.get(number) ?? firstView;
    highestIn.set(number, Math.max(highest, view));
    return highest;
  };
  const inWindow = (replica: Watched, what: string, seq: number): void => {
    const h = low.get(replica.name) ?? 0;
    const {
      parameters: { logWindow },
    } = book.ofNode(replica.epoch);
    if (seq <= h || seq > h + logWindow)
      fail("views", `${replica.name} ${what} slot ${seq}, which is outside its window ${h + 1} … ${h + logWindow}`);
  };
  const onEffect = (replica: Watched, effect: Effect): void => {
    switch (effect.type) {
      case "truncate":
        low.set(replica.name, effect.seq);
        return;
      case "vote":
        return inWindow(replica, `sends a ${effect.vote.phase} vote for`, effect.vote.seq);
      case "pre-prepare":
        return inWindow(replica, "proposes", effect.seq);
      case "view-left": {
        const highest = reach(replica, effect.view);
        // A replica may skip at most f silent primaries.
        if (effect.view > highest + 1 + book.ofNode(replica.epoch).quorums.f) {
          fail(
            "views",
            `${replica.name} moves to view ${effect.view}, although no correct replica was beyond view ${highest}`,
          );
        }
        return;
      }
      case "view-entered":
        reach(replica, effect.view);
        return;
      default:
    }
  };
  const onStart: Oracle["onStart"] = (replica, { records, epoch = 0 }) => {
    const { base } = book.of(epoch) ?? book.current;
    low.set(replica.name, lowOf(records, base));
  };
  return { name: "views", onEffect, onStart };
}
