/** Answers the page `/inspect` from a mirror. It remembers the mirror's recent blocks, and asks no replica. */
import { withoutCertificate, type AgreedBlock, type InspectedPage, type InspectRequest } from "@narses/client";
import type { Block } from "@narses/core";
import type { ExecutedSlot, FailedTimer } from "@narses/execution";
import { hasFailed } from "@narses/wire";
import { bytesOfBlock } from "../follow/lazy-block.ts";
import type { RunningMirror } from "../follow/mirror.ts";
import { operationsOf, reportOf, type EncodedReport, type Execution } from "./operations.ts";
import { pendingTimers, rowsUnder, type Listed } from "./state-lists.ts";

/** The memory of the remembered blocks. It also bounds the work of a search among them. */
const RECENT_BYTES_MAX = 16 << 20;
/** The memory of the objects that describe a timer. */
const TIMER_BYTES = 1_024;
/** A page ends with this many items, or once their values have this size. */
const PAGE_ITEMS_MAX = 100;
const PAGE_BYTES_MAX = 1 << 18;
const SYNC_MS = 10_000;

interface Recent {
  readonly block: Block;
  readonly execution: Execution;
  readonly bytes: number;
}

function pageOf(list: Iterable<Listed<object>>): Pick<InspectedPage, "items" | "next"> {
  const items: object[] = [];
  let size = 0;
  let next = "";
  for (const { item, bytes, cursor } of list) {
    if (items.length === PAGE_ITEMS_MAX || size >= PAGE_BYTES_MAX) return { items, next };
    items.push(item);
    size += bytes;
    next = cursor;
  }
  return { items };
}

function matches({ signer = "", party, result }: EncodedReport, { filter, onlyRefused }: InspectRequest): boolean {
  if (onlyRefused && !hasFailed(result)) return false;
  // A short name of a party, such as "a", must not also find every key that begins with it.
  return filter === "" || party === filter || (filter.length >= 8 && signer.startsWith(filter.toLowerCase()));
}

export class Inspector {
  /** The oldest block is first. */
  readonly #recent = new Map<number, Recent>();
  #recentBytes = 0;
  /** Failures are rare, so they are kept for longer than their blocks. The newest is first. */
  #failed: readonly (FailedTimer & { readonly time: number })[] = [];
  #failedSince = 0;
  #nextSeq = 0;

  /** Call this for each block that the mirror executes. */
  readonly onExecuted = (agreed: AgreedBlock, { bundles, timers = [], failedTimers = [] }: ExecutedSlot): void => {
    const { block } = withoutCertificate(agreed);
    const { seq, timestampMs: time } = block.header;
    if (seq !== this.#nextSeq) this.#restartAt(seq);
    this.#nextSeq++;
    const execution = { timers, bundles: bundles.map(({ party, repeated }) => ({ party, repeated })) };
    const bytes = timers.reduce((sum, { payload }) => sum + TIMER_BYTES + payload.length, bytesOfBlock(agreed));
    this.#recent.set(seq, { block, execution, bytes });
    this.#recentBytes += bytes;
    for (const [oldest, recent] of this.#recent) {
      if (this.#recentBytes <= RECENT_BYTES_MAX || oldest === seq) break;
      this.#recent.delete(oldest);
      this.#recentBytes -= recent.bytes;
    }
    if (failedTimers.length === 0) return;
    const failed = [...failedTimers.map((timer) => ({ ...timer, time })).reverse(), ...this.#failed];
    this.#failed = failed.slice(0, PAGE_ITEMS_MAX);
    const dropped = failed[PAGE_ITEMS_MAX];
    if (dropped !== undefined) this.#failedSince = dropped.seq + 1;
  };

  async answer(mirror: RunningMirror, request: InspectRequest): Promise<InspectedPage> {
    const { list, filter, after, atLeastSeq } = request;
    // A linearizable read may order an empty operation.
    await mirror.sync({ consistency: "local", atLeastSeq, timeoutMs: SYNC_MS });
    const { seq } = mirror;
    // The mirror has just started, or a snapshot has replaced its state.
    if (seq + 1 !== this.#nextSeq) this.#restartAt(seq + 1);
    switch (list) {
      case "rows":
        return { seq, ...mirror.readState((reading) => pageOf(rowsUnder(reading, filter, after))) };
      case "timers":
        return { seq, ...mirror.readState(({ state }) => pageOf(pendingTimers(state, after))) };
      case "failed-timers":
        return { seq, since: this.#failedSince, items: this.#failed };
      case "operations": {
        const [since = seq + 1] = this.#recent.keys();
        return { seq, since, ...pageOf(this.#operations(mirror, request)) };
      }
    }
  }

  /** The lists have no gap, so they begin again after blocks that the mirror has skipped. */
  #restartAt(seq: number): void {
    this.#recent.clear();
    this.#recentBytes = 0;
    this.#failed = [];
    this.#failedSince = seq;
    this.#nextSeq = seq;
  }

  /** The newest operation comes first. A cursor names a block, and a position in its list. */
  *#operations({ client, seq: head }: RunningMirror, request: InspectRequest): Generator<Listed<object>> {
    const [last = head, end] = request.after?.split(":").map(Number) ?? [];
    for (let seq = last; ; seq--) {
      const recent = this.#recent.get(seq);
      if (recent === undefined) return;
      const all = operationsOf(recent.block, client.epochs.at(seq).cluster.parameters, recent.execution);
      for (const [position, encoded] of [...all.slice(0, seq === last ? end : undefined).entries()].reverse()) {
        if (!matches(encoded, request)) continue;
        const bytes = (encoded.operation?.length ?? 0) + encoded.result.length;
        yield { item: reportOf(encoded), bytes, cursor: `${seq}:${position}` };
      }
    }
  }
}
