/**
 * Streams the newest certified state to a client that saves a snapshot. The state is held until the client has read it.
 *
 * The clients share one rate and one share of time, so that voting goes on. A client need not trust the replica,
 * because it verifies everything against the certificate.
 */
import { SUBPAGE_NAME, type ClientConnection, type SnapshotHead } from "@narses/core";
import { tableEntries, type StateCheckpoint } from "@narses/storage/portable";
import * as z from "zod";
import {
  SNAPSHOT_BUCKETS_MAX,
  SNAPSHOT_CHUNK_MS_MAX,
  SNAPSHOT_IDLE_MS_MAX,
  SNAPSHOT_MS_MAX,
  SNAPSHOT_TABLE_ENTRIES_MAX,
  SNAPSHOT_TAKERS_MAX,
} from "../limits.ts";
import type { Codec } from "../base/port.ts";
import type { ProvenReads } from "./proven-read.ts";
import type { Scheduler } from "../base/scheduler.ts";
import { CallError } from "../base/call-error.ts";
import type { SavedSnapshot } from "../base/stores.ts";
import type { TimeShare } from "../base/time-share.ts";
import { ended, SnapshotPace } from "./snapshot-pace.ts";
import { gatherInOrder, gatherNamed, gatherSlice, type Gathered } from "./snapshot-pages.ts";

export interface SnapshotsOptions {
  readonly codec: Pick<Codec, "encodeSnapshotHead">;
  readonly provenReads: Pick<ProvenReads, "newest">;
  readonly scheduler: Pick<Scheduler, "after" | "soon">;
  /** `nowMs` returns monotonic milliseconds, and `wallMs` returns Unix milliseconds. */
  readonly nowMs: () => number;
  readonly wallMs: () => number;
}

export interface Snapshots {
  /**
   * Answers one request of a snapshot client. The parts come in the order `head`, `table`, `pages`, `end`.
   * @throws CallError if the request cannot be served, and z.ZodError if it is malformed.
   */
  answer(question: unknown, taker?: ClientConnection): Promise<unknown>;
  /** Ends the snapshot that this connection is taking, if there is one. */
  release(taker: ClientConnection): void;
  /** Notes that a connection has closed. Its state stays for a reconnection, until another client needs the place. */
  forget(taker: ClientConnection): void;
  /** The last snapshot that a client reported as saved and verified. The replica cannot check that claim. */
  readonly last: SavedSnapshot | undefined;
  /** The share of time for snapshots. Whoever sends the answers charges that work to it too. */
  readonly time: TimeShare;
}

const seq = z.int().min(0);
const names = z.array(z.string().regex(SUBPAGE_NAME)).max(SNAPSHOT_BUCKETS_MAX);
const questions = z.discriminatedUnion("part", [
  z.strictObject({ part: z.literal("head") }),
  /** `from` is the first bucket to return. */
  z.strictObject({ part: z.literal("table"), seq, from: seq }),
  /** `subpages` come before that bucket. The client repeats them from the last answer. */
  z.strictObject({ part: z.literal("pages"), seq, from: seq, subpages: names.optional() }),
  z.strictObject({ part: z.literal("slice"), seq, bucket: seq, offset: seq }),
  /** A mirror asks only for the pages that it lacks. */
  z.strictObject({ part: z.literal("buckets"), seq, buckets: z.array(seq).max(SNAPSHOT_BUCKETS_MAX) }),
  z.strictObject({ part: z.literal("subpages"), seq, names }),
  z.strictObject({ part: z.literal("end"), seq, saved: z.boolean().default(false) }),
]);

/** The state that is held for one client. */
interface Held {
  readonly checkpoint: StateCheckpoint;
  readonly release: () => Promise<void>;
  readonly beganMs: number;
  usedMs: number;
  /** The connection that asked last. */
  taker: ClientConnection | undefined;
  /** Resolves when the last request for pages of this snapshot is answered. */
  queue: Promise<void>;
}

function notHeld(seq: number): CallError {
  return new CallError(
    "NOT_FOUND",
    `the state of block ${seq} is not held any more: ` +
      `a snapshot may take at most ${SNAPSHOT_MS_MAX / 60_000} minutes; begin again`,
  );
}

export function createSnapshots({ codec, provenReads, scheduler, nowMs, wallMs }: SnapshotsOptions): Snapshots {
  const held = new Set<Held>();
  const gone = new WeakSet<ClientConnection>();
  let last: SavedSnapshot | undefined;
  const pace = new SnapshotPace(scheduler, nowMs);

  async function end(one: Held): Promise<void> {
    held.delete(one);
    await one.release();
  }

  /** Releases the held state after a timeout, because the client may disappear without notice. */
  function watch(mine: Held): void {
    scheduler.after(SNAPSHOT_IDLE_MS_MAX / 4, () => {
      if (!held.has(mine)) return;
      const now = nowMs();
      if (now - mine.usedMs < SNAPSHOT_IDLE_MS_MAX && now - mine.beganMs < SNAPSHOT_MS_MAX) return watch(mine);
      end(mine).catch(() => undefined); // If this fails, the store has closed and released the state already.
    });
  }

  async function begin(taker: ClientConnection | undefined): Promise<unknown> {
    const { checkpoint, header, checkpoints } = await provenReads.newest();
    const abandoned = [...held].find((one) => one.taker !== undefined && gone.has(one.taker));
    if (held.size >= SNAPSHOT_TAKERS_MAX && abandoned !== undefined) end(abandoned).catch(() => undefined);
    if (held.size >= SNAPSHOT_TAKERS_MAX) {
      const problem = `${held.size} snapshots are being taken from this replica`;
      throw new CallError("OVERLOADED", `${problem}; ask another replica, or try again in a minute`);
    }
    const mine = {
      checkpoint,
      release: checkpoint.hold(),
      beganMs: nowMs(),
      usedMs: nowMs(),
      taker,
      queue: Promise.resolve(),
    };
    held.add(mine);
    watch(mine);
    const head: SnapshotHead = { header, checkpoints, bits: checkpoint.nodes.bits };
    return { seq: checkpoint.seq, head: codec.encodeSnapshotHead(head) };
  }

  /** A client that has reconnected takes over the entry that was silent the longest, which is probably its own. */
  function use(seq: number, taker: ClientConnection | undefined): Held {
    const fitting = [...held].filter(({ checkpoint }) => checkpoint.seq === seq).sort((a, b) => a.usedMs - b.usedMs);
    const open = fitting.find((one) => one.taker === taker) ?? fitting[0];
    if (open === undefined) throw notHeld(seq);
    open.usedMs = nowMs();
    open.taker = taker;
    return open;
  }

  /** The clients divide the time of one answer, so that none of them times out while it waits for the others. */
  function timeOfAnswer(): () => boolean {
    const untilMs = nowMs() + SNAPSHOT_CHUNK_MS_MAX / held.size;
    return () => nowMs() < untilMs;
  }

  /** Each snapshot has one request in the shared queue, so a client gains nothing by sending many at once. */
  async function pages(open: Held, read: () => Promise<Gathered>): Promise<unknown> {
    const readIfHeld = (): Promise<Gathered> =>
      held.has(open) ? read() : Promise.reject(notHeld(open.checkpoint.seq));
    const answer = open.queue.then(() => pace.enqueue(readIfHeld));
    open.queue = ended(answer);
    return (await answer).toAnswer();
  }

  return {
    time: pace.time,
    get last() {
      return last;
    },
    forget: (taker) => void gone.add(taker),
    release(taker) {
      for (const one of held) if (one.taker === taker) end(one).catch(() => undefined);
    },
    async answer(asked, taker) {
      const question = questions.parse(asked);
      if (question.part === "head") return begin(taker);
      const open = use(question.seq, taker);
      if (question.part === "end") {
        if (question.saved) last = { seq: open.checkpoint.seq, savedMs: wallMs() };
        return end(open).then(() => null);
      }
      if (question.part === "pages")
        return pages(open, () => gatherInOrder(pace, open.checkpoint, question, timeOfAnswer()));
      if (question.part === "buckets") return pages(open, () => gatherNamed(pace, open.checkpoint, question.buckets));
      if (question.part === "subpages") return pages(open, () => gatherNamed(pace, open.checkpoint, question.names));
      if (question.part === "slice") return pages(open, () => gatherSlice(pace, open.checkpoint, question));
      const { entries, next } = tableEntries(open.checkpoint.nodes, question.from, SNAPSHOT_TABLE_ENTRIES_MAX);
      return { entries, next: next ?? null };
    },
  };
}
