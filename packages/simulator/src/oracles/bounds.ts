/** Checks that queues, open slots, the vote log and the messages sent per turn stay within their bounds. */
import type { EpochBook } from "../epochs/book.ts";
import { TURN_INPUTS_MAX } from "../engine/minimal-runtime.ts";
import { fail, type Oracle } from "./oracle.ts";

/**
 * The maximum number of messages that one input may cause. It allows for an answer with decided slots, proposals and
 * votes, plus some messages for views and checkpoints.
 */
const MESSAGES_PER_INPUT_MAX = 256;
/** The log records of one slot in one view (pre-prepared and prepared). Each slot also has one commit record. */
const RECORDS_PER_SLOT_AND_VIEW = 2;

export function boundsOracle(book: EpochBook): Oracle {
  const recordsOf = new Map<string, { views: Set<string> }>();
  const sentInTurn = new Map<string, number>();
  return {
    name: "bounds",
    onTurnEnd: (replica) => {
      const sent = sentInTurn.get(replica.name) ?? 0;
      if (sent > TURN_INPUTS_MAX * MESSAGES_PER_INPUT_MAX)
        fail("bounds", `${replica.name} sends ${sent} messages in one turn, which exceeds the limit`);
      sentInTurn.set(replica.name, 0);
    },
    onEffect: (replica, effect) => {
      if (effect.type === "send") sentInTurn.set(replica.name, (sentInTurn.get(replica.name) ?? 0) + 1);
      if (effect.type !== "persist" || (effect.record.type !== "view-left" && effect.record.type !== "new-view"))
        return;
      let held = recordsOf.get(replica.name);
      if (held === undefined) recordsOf.set(replica.name, (held = { views: new Set() }));
      held.views.add(`${replica.epoch} ${effect.record.view}`);
    },
    onTurn: (replica, status, disk) => {
      const {
        number,
        parameters: { logWindow, pendingBundlesMax },
      } = book.ofNode(replica.epoch);
      /** Two windows of open slots, plus the slots that one turn can hand to execution before it reports back. */
      const slotsMax = 2 * logWindow + TURN_INPUTS_MAX;
      if (status.pendingBundles > pendingBundlesMax)
        fail(
          "bounds",
          `${replica.name} holds ${status.pendingBundles} pending bundles, but the limit is ${pendingBundlesMax}`,
        );
      if (status.openSlots > slotsMax)
        fail("bounds", `${replica.name} has ${status.openSlots} open slots, but the limit is ${slotsMax}`);
      // The last slot of an epoch shortens the window. A replica may know that slot before executing it.
      const window = status.highWatermark - status.stableSeq;
      const isCut = window < logWindow && status.highWatermark === book.endOf(number);
      if (window !== logWindow && !isCut)
        fail("bounds", `${replica.name} has a log window of ${window} slots instead of ${logWindow}`);
      const views = 1 + (recordsOf.get(replica.name)?.views.size ?? 0);
      // Each view adds three records: view-left, and new-view both unsigned and signed. Each checkpoint adds a stable
      // record, which the next truncation replaces.
      const recordsMax = slotsMax * (1 + RECORDS_PER_SLOT_AND_VIEW * views) + 3 * views + slotsMax;
      if (disk.records.length > recordsMax)
        fail("bounds", `${replica.name} has ${disk.records.length} records in its log, but the limit is ${recordsMax}`);
    },
  };
}
