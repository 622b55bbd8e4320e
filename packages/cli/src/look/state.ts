/**
 * Implements `read --prefix` and `timers`, which print lists from the present state. Replicas prove only the state of a
 * checkpoint, and a new checkpoint needs new blocks. These commands therefore execute the blocks after the last one.
 */
import { setImmediate as yieldToEventLoop } from "node:timers/promises";
import type { StateReader } from "@narses/core";
import { pendingTimers, rowsUnder } from "@narses/mirror";
import type { CommandContext } from "../context.ts";
import { usage } from "../failure.ts";
import { toJson } from "../output.ts";
import { appOf, type Product } from "../product.ts";
import { count, plural } from "../table.ts";
import type { LookFlags } from "./flags.ts";
import { withHistory } from "./history.ts";
import { withReplay } from "./replay.ts";
import { line, nameText, timeText } from "./text.ts";

/** A signal, or the end of a pipe, is noticed after this many lines. */
const LINES_PER_TURN = 1_000;

interface List<Item> {
  readonly noun: string;
  readonly items: (reading: {
    readonly state: StateReader;
    readonly ordered: boolean;
  }) => Iterable<{ readonly item: Item }>;
  readonly text: (item: Item) => string;
}

async function printList<Item extends object>(
  context: CommandContext,
  flags: LookFlags,
  product: Product,
  list: List<Item>,
): Promise<void> {
  const { output, signal } = context;
  const app = await appOf(product, flags);
  if (app === undefined)
    throw usage(
      `listing ${list.noun}s executes the last blocks again, so add --app with the folder of the rules`,
      "app",
    );
  await withHistory(context, flags, (history) => {
    const ordered = history.epochs.first.cluster.parameters.orderedKeys === true;
    return withReplay(context, { history, app, snapshot: flags.snapshot }, Infinity, async ({ state, head }) => {
      const block = head.header.seq;
      let printed = 0;
      for (const { item } of list.items({ state, ordered })) {
        output.result({ ...item, block }, output.json ? "" : list.text(item));
        if (++printed % LINES_PER_TURN === 0) await yieldToEventLoop();
        signal.throwIfAborted();
        if ((await output.drained?.(signal)) === false) return;
      }
      output.note(`${plural(printed, list.noun)} as of block ${count(block)}`);
    });
  });
}

export const printRows = (context: CommandContext, prefix: string, flags: LookFlags, product: Product): Promise<void> =>
  printList(context, flags, product, {
    noun: "row",
    items: (reading) => rowsUnder(reading, prefix),
    text: ({ key, value }) => line(nameText(key), toJson(value)),
  });

export const printPendingTimers = (context: CommandContext, flags: LookFlags, product: Product): Promise<void> =>
  printList(context, flags, product, {
    noun: "pending timer",
    items: ({ state }) => pendingTimers(state),
    text: ({ id, at, signer, operation }) =>
      line(timeText(at), `id ${nameText(id)}`, `key ${signer.slice(0, 16)}`, toJson(operation)),
  });
