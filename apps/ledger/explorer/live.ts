/**
 * The current state of the cluster, which the gateway's feed keeps up to date, and the blocks that this page has
 * verified.
 */
import { computed, signal, type ReadonlySignal, type Signal } from "@preact/signals";
import type { Arrow, BlockSummary, ClusterView, DemoView } from "../src/gateway/api.ts";
import type { Digest } from "narses/client";
import { events, get, Refused, token } from "./gateway.ts";
import { epochsOf, proveBlock, proveResults, type Proof, type ProvenBlock } from "./proofs.ts";
import { rateOf, type Point } from "./series.ts";
import { impostor, judgeCluster, rememberDemo, trusted } from "./trust.ts";

export const view: Signal<ClusterView | undefined> = signal(undefined);
/** The view that this page saw before the current one. */
export const formerView: Signal<number | undefined> = signal(undefined);
/** A proof that this page has verified. A replica id holds only within its epoch. */
interface Conviction {
  readonly name: string;
  readonly accused: number;
  readonly epoch: number;
}
export const convicted: Signal<readonly Conviction[]> = signal([]);
/** The recent blocks, latest first. */
export const blocks: Signal<readonly BlockSummary[]> = signal([]);
export const arrows: Signal<readonly Arrow[]> = signal([]);
/** Set only in the demo. */
export const demo: Signal<DemoView | undefined> = signal(undefined);
/** The reason why the feed is interrupted. */
export const lost: Signal<string | undefined> = signal(undefined);
// The reason may have been the former token.
token.subscribe(() => {
  lost.value = undefined;
});

const BLOCKS_MAX = 200;

/**
 * The block that answers on the page must reflect. It follows state changes with a delay, because every refresh of an
 * account is ordered and creates a block too.
 */
export const changed: Signal<number> = signal(0);
const FOLLOW_MS = 3_000;
let following: ReturnType<typeof setTimeout> | undefined;

/** Requires answers on the page to reflect block `seq` or a later one from now on. */
export const showFrom = (seq: number): void => void (changed.value = Math.max(changed.value, seq));

function followChanges(): void {
  const newest = blocks.peek().find(({ operations, questions }) => operations > questions)?.seq ?? 0;
  if (changed.peek() === 0) showFrom(newest);
  if (newest <= changed.peek() || following !== undefined) return;
  following = setTimeout(() => {
    following = undefined;
    showFrom(blocks.peek().find(({ operations, questions }) => operations > questions)?.seq ?? 0);
  }, FOLLOW_MS);
}

/** The time since the last block arrived. It is measured here, because this browser's clock may be off. */
const quietMs = signal(0);
let arrivedMs = performance.now();
setInterval(() => (quietMs.value = performance.now() - arrivedMs), 1_000);

/** The demo pays several times a second, so its payments wait if no block has come for this long. */
const STALLED_MS = 1_000;
export const stalled: ReadonlySignal<boolean> = computed(() => demo.value !== undefined && quietMs.value > STALLED_MS);

export const rate: ReadonlySignal<readonly Point[]> = computed(() => rateOf(blocks.value, quietMs.value));

export interface Decision {
  readonly seq: number;
  readonly atMs: number;
  /** Milliseconds from the proposal until a replica had the commits of a quorum. */
  readonly tookMs: number;
}
const DECISIONS_MAX = 240;
const DECISIONS_MS = 60_000;
export const decisions: Signal<readonly Decision[]> = signal([]);

function decisionOf(seq: number, all: readonly Arrow[], quorum: number): Decision | undefined {
  const own = all.filter((arrow) => arrow.seq === seq);
  const proposed = Math.min(
    ...own.flatMap((arrow) => (arrow.type.endsWith("pre-prepare") && arrow.sentMs !== undefined ? [arrow.sentMs] : [])),
  );
  const commits = own.flatMap((arrow) =>
    arrow.type === "commit" && arrow.receivedMs !== undefined ? [{ to: arrow.to, atMs: arrow.receivedMs }] : [],
  );
  const decided = [...new Set(commits.map(({ to }) => to))].flatMap((replica) => {
    const came = commits
      .filter(({ to }) => to === replica)
      .map(({ atMs }) => atMs)
      .sort((a, b) => a - b);
    return came[quorum - 2] ?? []; // A replica's own commit is not among the messages.
  });
  const tookMs = Math.min(...decided) - proposed;
  return Number.isFinite(tookMs) && tookMs >= 0 ? { seq, atMs: proposed, tookMs } : undefined;
}

function noteDecisions(all: readonly Arrow[]): void {
  const quorum = view.value?.quorum ?? 0;
  const known = new Set(decisions.value.map(({ seq }) => seq));
  const fresh = [...new Set(all.flatMap(({ seq }) => (seq === undefined || known.has(seq) ? [] : [seq])))].flatMap(
    (seq) => decisionOf(seq, all, quorum) ?? [],
  );
  const since = Math.max(0, ...fresh.map(({ atMs }) => atMs)) - DECISIONS_MS;
  if (fresh.length > 0)
    decisions.value = [...decisions.value, ...fresh]
      .filter(({ atMs }) => atMs > since)
      .sort((a, b) => a.seq - b.seq)
      .slice(-DECISIONS_MAX);
}

const TAKERS: Readonly<Record<string, (data: never) => void>> = {
  cluster: (data: ClusterView) => {
    if (data.view !== view.value?.view) formerView.value = view.value?.view;
    view.value = data;
  },
  blocks: ({ blocks: fresh }: { readonly blocks: readonly BlockSummary[] }) => {
    if (fresh.some(({ seq }) => seq > (blocks.value[0]?.seq ?? 0))) {
      arrivedMs = performance.now();
      quietMs.value = 0;
    }
    const newest = new Map([...blocks.value, ...fresh].map((block) => [block.seq, block]));
    blocks.value = [...newest.values()].sort((a, b) => b.seq - a.seq).slice(0, BLOCKS_MAX);
    followChanges();
  },
  messages: (data: readonly Arrow[]) => {
    arrows.value = data;
    noteDecisions(data);
  },
  demo: (data: DemoView) => {
    demo.value = data;
    rememberDemo();
  },
};

const AGAIN_MS = 1_000;
const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Reloads the cluster file after a reconfiguration, to learn the new replicas' keys. The previous epoch signs the link
 * to them.
 */
async function keepUp({ epoch }: ClusterView): Promise<void> {
  const { cluster } = trusted.value ?? {};
  if (cluster !== undefined && epochsOf(cluster).current.cluster.epoch < epoch)
    judgeCluster(JSON.stringify(await get("cluster-file")));
}

/**
 * Follows the feed while the page is shown. Nothing is shown until the cluster file has been checked. A hidden tab gives
 * up its connection, because all tabs share six of them.
 */
export async function follow(): Promise<never> {
  for (;;) {
    while (document.hidden)
      await new Promise((shown) => document.addEventListener("visibilitychange", shown, { once: true }));
    const abort = new AbortController();
    document.addEventListener("visibilitychange", () => abort.abort(), { signal: abort.signal });
    try {
      judgeCluster(JSON.stringify(await get("cluster-file", abort.signal)));
      if (impostor.value === undefined) {
        for await (const { event, data } of events(abort.signal)) {
          lost.value = undefined;
          if (event === "cluster") await keepUp(data as ClusterView);
          TAKERS[event]?.(data as never);
        }
        lost.value = "the gateway has ended the feed";
      }
    } catch (error) {
      if (abort.signal.aborted) continue;
      lost.value = error instanceof Refused ? error.message : "the connection to the gateway was lost";
    } finally {
      abort.abort();
    }
    await pause(AGAIN_MS);
  }
}

/** The cache of blocks that this page has verified, by number. The oldest entries are evicted first. */
const proven = new Map<number, Promise<Proof<ProvenBlock>>>();
const PROVEN_MAX = 500;
const hashes = new Map<number, Digest>();

/**
 * Blocks are verified one at a time, yielding to the page in between, because each signature takes a few milliseconds.
 */
let turn: Promise<unknown> = Promise.resolve();
function inTurn<T>(work: () => T): Promise<T> {
  const own = turn.then(() => pause(0)).then(work);
  turn = own.catch(() => undefined);
  return own;
}

/**
 * Fetches and verifies a block, and caches the result.
 * @throws Refused.
 */
export function provenBlock(seq: number): Promise<Proof<ProvenBlock>> {
  const held = proven.get(seq);
  if (held !== undefined) return held;
  const { cluster } = trusted.value ?? {};
  if (cluster === undefined) return Promise.reject(new TypeError("no cluster is trusted yet"));
  const proof = get<{ readonly block: string; readonly receipt?: string }>(`blocks/${seq}`).then(({ block, receipt }) =>
    inTurn(() => {
      const judged = proveResults(proveBlock(Uint8Array.fromBase64(block), cluster, hashes.get(seq - 1)), cluster, {
        seq,
        receipt,
      });
      if (judged.value !== undefined) hashes.set(seq, judged.value.hash);
      else proven.delete(seq); // The replicas may be able to sign a receipt next time.
      return judged;
    }),
  );
  proof.catch(() => proven.delete(seq)); // A failed fetch is retried next time.
  proven.set(seq, proof);
  const [first] = proven.keys();
  if (proven.size > PROVEN_MAX && first !== undefined) {
    proven.delete(first);
    hashes.delete(first);
  }
  return proof;
}
