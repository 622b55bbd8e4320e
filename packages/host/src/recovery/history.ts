/**
 * Reconstructs the single history of a lost cluster from its remains. Every decision is verified, executed again, and
 * compared with what each source holds.
 */
import { checkCertificate, type Epochs } from "@narses/client";
import {
  NarsesError,
  NULL_DIGEST,
  seqNum,
  traitsOf,
  unawaited,
  view,
  type SeqNum,
  type StateMachine,
  type StateStore,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { AbandonedInChain, checkAppVersion, createExecutor, type Executor, type Head } from "@narses/execution";
import { silentLogger } from "@narses/runtime";
import type { SlotCopy, Remains, Salvage } from "./remains.ts";

export interface History {
  readonly epochs: Epochs;
  readonly remains: readonly Remains[];
  readonly app: StateMachine;
  /** The last block to consider. */
  readonly until: number;
  /** If true, a log entry counts as decided when no source holds a decision for its slot. */
  readonly trustLog: boolean;
  readonly salvage: Salvage;
  readonly onBlock: (seq: number) => void;
}

type Named = SlotCopy & { readonly name: string };

/**
 * Checks that all copies of a slot agree.
 * @throws NarsesError RECEIPT_INVALID, listing which source holds which value.
 */
function requireAlike(
  seq: number,
  what: string,
  copies: readonly Named[],
  valueOf: (copy: SlotCopy) => string | undefined,
): void {
  const sides: Record<string, string[]> = {};
  for (const copy of copies) {
    const value = valueOf(copy);
    if (value !== undefined) (sides[value] ??= []).push(copy.name);
  }
  if (Object.keys(sides).length < 2) return;
  const who = Object.entries(sides)
    .map(([value, names]) => `\n  ${what} ${value}: ${names.join(", ")}`)
    .join("");
  const remedy =
    "Nothing was created. Check that the application is the one that the cluster ran. If it is, leave out " +
    "the sources that you do not trust, or stop before the histories differ (--until)";
  throw new NarsesError("RECEIPT_INVALID", `there are different histories at block ${seq}:${who}\n${remedy}`, {
    check: "contradiction",
    seq,
    sides,
  });
}

/**
 * Collects every source's copy of a slot, leaving out those with an invalid commit certificate.
 * @throws NarsesError RECEIPT_INVALID if two valid certificates name different batches.
 */
async function copiesAt({ epochs, remains, salvage }: History, seq: number): Promise<readonly Named[]> {
  const epoch = epochs.at(seq);
  const copies: Named[] = [];
  for (const one of remains) {
    await salvage(one.name, async () => {
      const copy = await one.at(seq);
      const decided = { seq: seqNum(seq), batchDigest: copy?.batch?.digest ?? NULL_DIGEST };
      if (copy?.certificate !== undefined && traitsOf(epoch.cluster).certifiesBlocks)
        checkCertificate(decided, copy.certificate, epoch);
      copies.push({ ...copy, name: one.name });
    });
  }
  requireAlike(seq, "batch", copies, ({ certificate }) => certificate?.digest);
  return copies;
}

function loggedAt({ remains, trustLog }: History, seq: SeqNum): SlotCopy | undefined {
  const [best] = remains.flatMap(({ log }) => log?.get(seq) ?? []).sort((a, b) => b.rank - a.rank);
  if (!trustLog || best === undefined) return undefined;
  return {
    batch: best.batch,
    certificate: { view: view(0), seq, digest: best.batch?.digest ?? NULL_DIGEST, commits: [] },
  };
}

export interface Reached extends Head {
  /**
   * The last block whose hash a source holds, which confirms its results and state. For later blocks, only the order of
   * operations survived.
   */
  readonly compared: number;
  /** The first block that was taken from a log on trust, or null if there is none. */
  readonly trustedFrom: number | null;
}

/**
 * Executes the decided slots after `base` until one is missing. `state` must be the state after `base`. The state after
 * the last block is durable on return.
 */
export async function executeOn(state: StateStore, base: Head, history: History): Promise<Reached> {
  const { epochs, remains, app, until, onBlock } = history;
  const compare = (copies: readonly Named[], { header, hash }: Head): void =>
    requireAlike(header.seq, "hash", [...copies, { name: "as computed here", hash }], (copy) => copy.hash);
  // A block hash covers all earlier blocks, so a source that is behind `base` is compared only at its last block.
  for (const { last } of remains)
    if (last < base.header.seq) requireAlike(last, "hash", await copiesAt(history, last), ({ hash }) => hash);
  compare(await copiesAt(history, base.header.seq), base);
  const abandoned = new AbandonedInChain(epochs);
  let head = base;
  let compared = base.header.seq;
  let trustedFrom: number | null = null;
  let executor: Executor | undefined;
  for (let seq = seqNum(base.header.seq + 1); seq <= until; seq = seqNum(seq + 1)) {
    const copies = await copiesAt(history, seq);
    const decided = copies.find((copy) => copy.certificate !== undefined);
    const { batch, certificate } = decided ?? loggedAt(history, seq) ?? {};
    if (certificate === undefined) break;
    if (decided === undefined) trustedFrom ??= seq;
    const epoch = epochs.at(seq);
    const { parameters } = epoch.cluster;
    if (executor === undefined || seq === epoch.start.seq + 1) {
      checkAppVersion(state, app, epoch.cluster);
      executor = createExecutor({
        state,
        app,
        hasher,
        parameters,
        logger: silentLogger,
        head,
        epoch,
        intercept: abandoned.intercept,
      });
    }
    abandoned.next({ batch, results: copies.find(({ results }) => results !== undefined)?.results ?? [] });
    executor.execute(seq, batch, certificate);
    head = executor.head;
    compare(copies, head);
    if (copies.some(({ hash }) => hash !== undefined)) compared = seq;
    // This lets the changed pages leave memory.
    if (seq % parameters.checkpointInterval === 0) await state.checkpoint(seq);
    unawaited(onBlock(seq));
  }
  abandoned.requireApproved();
  if (state.durableSeq < head.header.seq) await state.checkpoint(head.header.seq);
  return { ...head, compared, trustedFrom };
}
