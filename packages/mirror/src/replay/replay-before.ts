/** Opens a replay on the latest state that can be had before a block. It submits nothing, so it causes no block. */
import { systemTimers, type AppClient, type Epochs } from "@narses/client";
import { NarsesError, originOf, type StateMachine } from "@narses/core";
import { hasher } from "@narses/crypto";
import { openStateStore, type AuthenticatedState } from "@narses/storage";
import { blockHash } from "@narses/wire";
import { catchUpFrom } from "../follow/catch-up.ts";
import { ChainReplay, openReplayAfter, replayFromGenesis } from "./replay.ts";

interface ReplayStart {
  readonly epochs: Epochs;
  readonly app: StateMachine;
  /** An empty directory for the state. The caller removes it after it has closed the replay. */
  readonly directory: string;
  /** With a client, the replay begins at the cluster's last checkpoint if that is early enough. */
  readonly client: AppClient | undefined;
  /** The path of a snapshot at which to begin. Its state is held in memory. */
  readonly snapshot: string | undefined;
  readonly signal: AbortSignal;
  readonly onPages: () => void;
}

const ignore = (): void => undefined;

/** Returns undefined if no replica gives a certified state before that block. */
async function fromCheckpoint(
  before: number,
  state: AuthenticatedState,
  start: ReplayStart,
): Promise<ChainReplay | undefined> {
  const { epochs, app, client, signal, onPages } = start;
  const left = new Set<number>(epochs.current.replicas);
  const onFailure = (replica: number): void => void left.delete(replica);
  while (client !== undefined && left.size > 0) {
    const asked = [...left];
    try {
      const options = { client, state, timers: systemTimers, after: 0, before, signal };
      const { header } = await catchUpFrom(asked, { ...options, onPages, onFailure, onSwitch: ignore });
      return new ChainReplay(epochs, app, state, { header, hash: blockHash(hasher, header) });
    } catch (error) {
      // A failure for which no replica is blamed is this machine's.
      if (signal.aborted || left.size === asked.length) throw error;
    }
  }
  return undefined;
}

async function fromSnapshot(before: number, snapshot: string, { epochs, app }: ReplayStart): Promise<ChainReplay> {
  const replay = await openReplayAfter(snapshot, epochs.file, app);
  const { seq } = replay.start.header;
  if (seq < before) return replay;
  await replay.close();
  const message = `${snapshot} holds the state after block ${seq}; pass a snapshot from before block ${before}`;
  throw new NarsesError("BLOCKS_MISSING", message, { seq });
}

function noGenesis(before: number): NarsesError {
  const advice =
    before === Infinity
      ? "it has given no checkpoint; `snapshot save` makes one"
      : `only the blocks after one of its own snapshots can be executed again; pass --snapshot with one from before block ${before}, or leave out --app`;
  return new NarsesError("BLOCKS_MISSING", `this cluster began with a restored state, and ${advice}`);
}

/** With Infinity, any checkpoint will do. The caller executes the remaining blocks, and closes the replay. */
export async function replayBefore(before: number, start: ReplayStart): Promise<ChainReplay> {
  const { epochs, app, directory, snapshot } = start;
  if (snapshot !== undefined) return fromSnapshot(before, snapshot, start);
  const { cluster } = epochs.first;
  const state = await openStateStore({ hasher, bucketBits: cluster.parameters.stateBits, directory });
  try {
    const replay = await fromCheckpoint(before, state, start);
    if (replay !== undefined) return replay;
    if (originOf(cluster) !== undefined) throw noGenesis(before);
    await state.unstage();
  } catch (error) {
    await state.close();
    throw error;
  }
  return replayFromGenesis(epochs, app, state);
}
