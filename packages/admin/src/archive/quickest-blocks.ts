/** Fetches encoded blocks in short runs, each from the replica that delivers it first. The caller must verify them. */
import { setMaxListeners } from "node:events";
import { setImmediate as yieldToEventLoop } from "node:timers/promises";
import type { Client, SourceRace } from "@narses/client";
import { fetchBlocks } from "@narses/mirror";

/** A run has as many blocks as fit `RUN_BYTES`, going by the run before it. */
const RUN_BYTES = 1 << 20;
const RUN_BLOCKS_MIN = 8;
const RUN_BLOCKS_MAX = 64;
/** A run ends early when it has this size. */
const RUN_BYTES_MAX = 16 << 20;

export interface SentBlock {
  readonly replica: number;
  readonly bytes: Uint8Array;
}

interface Run {
  readonly blocks: readonly SentBlock[];
  readonly nextLength: number;
}

async function runOf(client: Client, replica: number, first: number, last: number): Promise<Run> {
  const blocks: SentBlock[] = [];
  let size = 0;
  for await (const bytes of fetchBlocks(client, { replica, first, last })) {
    blocks.push({ replica, bytes });
    size += bytes.length;
    if (size >= RUN_BYTES_MAX) break;
  }
  const fitting = Math.floor((RUN_BYTES * blocks.length) / size);
  return { blocks, nextLength: Math.min(RUN_BLOCKS_MAX, Math.max(RUN_BLOCKS_MIN, fitting)) };
}

/** Yields the blocks `first` to `last` in order. */
export async function* quickestBlocks(
  client: Client,
  race: SourceRace,
  { first, last, signal }: { readonly first: number; readonly last: number; readonly signal: AbortSignal },
): AsyncGenerator<SentBlock> {
  const over = new AbortController();
  setMaxListeners(0, over.signal);
  signal.addEventListener("abort", () => race.close(), { signal: over.signal });
  const call: Client["call"] = (to, method, params) => client.call(to, method, params, { signal: over.signal });
  const askFrom = (seq: number, length: number): Promise<Run> =>
    race.run(async ({ source }) => {
      const run = await runOf({ call } as Client, source, seq, Math.min(last, seq + length - 1));
      return { value: run, share: run.blocks.length / run.nextLength };
    });
  try {
    let coming = askFrom(first, RUN_BLOCKS_MIN);
    for (let seq = first; seq <= last;) {
      const { blocks, nextLength } = await coming;
      seq += blocks.length;
      if (seq <= last) coming = askFrom(seq, nextLength);
      coming.catch(() => undefined); // The next iteration awaits this promise and sees its error.
      for (const block of blocks) {
        await yieldToEventLoop(); // The next run goes on while this one is verified.
        yield block;
      }
    }
  } finally {
    race.close();
    over.abort(); // The calls to a silent replica would otherwise use up the client's limit.
  }
}
