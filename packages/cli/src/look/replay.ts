/** Executes a history again in a temporary folder, to learn what its blocks do not record. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { StateMachine } from "@narses/core";
import { replayBefore, type ChainReplay } from "@narses/mirror";
import type { CommandContext } from "../context.ts";
import { count } from "../table.ts";
import type { History } from "./history.ts";

const LONG_REPLAY_BLOCKS = 10_000;

interface Replaying {
  readonly history: History;
  readonly app: StateMachine;
  readonly snapshot: string | undefined;
}

/** Calls `use` with a replay whose next block is `before`. With Infinity, it has the history's last block or a later one. */
export async function withReplay(
  { output, signal }: CommandContext,
  { history, app, snapshot }: Replaying,
  before: number,
  use: (replay: ChainReplay) => Promise<void>,
): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), "narses-replay-"));
  const onPages = (): void => output.progress("fetching the state of the last checkpoint", false);
  let replay: ChainReplay | undefined;
  try {
    replay = await replayBefore(before, { ...history, app, snapshot, directory, signal, onPages });
    const first = replay.head.header.seq + 1;
    const last = Math.min(before - 1, history.last);
    if (last - first > LONG_REPLAY_BLOCKS && snapshot === undefined && before !== Infinity)
      output.note(`executing blocks ${count(first)} to ${count(last)} again; a later --snapshot would shorten that`);
    for await (const { block } of first <= last ? history.blocks(first, last) : []) {
      await replay.next(block);
      const { seq } = block.header;
      output.progress(`executed block ${count(seq)} of ${count(last)} again`, seq % LONG_REPLAY_BLOCKS === 0);
    }
    // No replica confirms an archive, in which anybody could mark an operation as abandoned.
    if (history.client === undefined) replay.abandoned();
    await use(replay);
  } finally {
    await replay?.close();
    rmSync(directory, { recursive: true, force: true });
  }
}
