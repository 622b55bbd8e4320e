/**
 * Checks that no slot belongs to two epochs. All replicas must name the same last slot of an epoch. No replica may ever
 * propose, vote for or execute a later slot in that epoch, even before the last slot is known. This is why consecutive
 * epochs need no common quorum.
 */
import type { Effect, SeqNum } from "@narses/core";
import type { EpochBook } from "../epochs/book.ts";
import { fail, type Oracle, type Watched } from "./oracle.ts";

export function epochsOracle(book: EpochBook): Oracle {
  /** The highest slot that any replica proposed, voted for or executed, by epoch. */
  const highest = new Map<number, { readonly seq: SeqNum; readonly what: string }>();
  const checkEpoch = (number: number): void => {
    const end = book.endOf(number);
    const held = highest.get(number);
    if (end !== undefined && held !== undefined && held.seq > end)
      fail("epochs", `${held.what} slot ${held.seq} in epoch ${number}, which ends at slot ${end}`);
  };
  const recordSlot = (replica: Watched, how: string, seq: SeqNum): void => {
    const { number } = book.ofNode(replica.epoch);
    if (seq <= (highest.get(number)?.seq ?? 0)) return;
    highest.set(number, { seq, what: `${replica.name} ${how}` });
    checkEpoch(number);
  };
  const ends = (replica: Watched, seq: SeqNum): void => {
    const { number } = book.at(seq);
    const end = book.endOf(number);
    if (end !== undefined && end !== seq)
      fail(
        "epochs",
        `${replica.name} ends epoch ${number} at slot ${seq}, but the epoch is already known to end at slot ${end}`,
      );
    book.end(number, seq);
    checkEpoch(number);
  };
  return {
    name: "epochs",
    // A record may be durable even though its replica died before the oracle saw the effect.
    onStart: (replica, { records }) => {
      for (const record of records) if (record.type === "last-slot") ends(replica, record.seq);
    },
    onEffect: (replica: Watched, effect: Effect) => {
      if (effect.type === "vote") recordSlot(replica, `sends a ${effect.vote.phase} vote for`, effect.vote.seq);
      else if (effect.type === "pre-prepare") recordSlot(replica, "proposes", effect.seq);
      else if (effect.type === "execute") recordSlot(replica, "executes", effect.seq);
      else if (effect.type === "persist" && effect.record.type === "last-slot") ends(replica, effect.record.seq);
    },
  };
}
