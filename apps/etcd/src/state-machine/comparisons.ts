/** Decides which steps of a transaction run. As in etcd, all comparisons see the store before the first write. */
import { contains, isAbbreviated, nameOf, nameRangeOf, namesIn } from "@narses/coordination/machine";
import type { OrderedReader } from "narses";
import type { Doomed } from "./marks.ts";
import type { Comparison, Step, Txn } from "./operations.ts";
import { headOf, keyNamed, LIVE, recordOf, revisionOf, sizeOf, valueIn, workFor, type Head } from "./records.ts";
import { refusal } from "./refusals.ts";
import { isSingle, rangeOf } from "./spans.ts";

/** The most keys that replicas compare for one transaction. A transaction that needs more is refused. */
const COMPARED_KEYS_MAX = 10_000;

/** The steps that run, in order, and the outcome of each transaction's comparisons on the way. */
export interface Plan {
  readonly path: readonly boolean[];
  readonly steps: readonly Step[];
}

/** Returns the heads of the keys that a comparison covers. */
type HeadsOf = (comparison: Comparison) => Iterable<Head>;

const leaseNumber = (lease: string): bigint => BigInt.asIntN(64, BigInt(`0x0${lease}`));

/** Returns a number with the sign of the difference between the key's field and the operand. */
function differenceOf(store: OrderedReader, comparison: Comparison, head: Head | undefined): number {
  switch (comparison.target) {
    case "VERSION":
      return (head?.version ?? 0) - comparison.operand;
    case "CREATE":
      return (head?.createRevision ?? 0) - comparison.operand;
    case "MOD":
      return (head === undefined ? 0 : revisionOf(head.id)) - comparison.operand;
    case "LEASE":
      return Number(leaseNumber(head?.lease ?? "") - leaseNumber(comparison.operand));
    case "VALUE":
      return Buffer.compare(valueIn(store, recordOf(store, head as Head)), comparison.operand);
  }
}

export function holdsFor(store: OrderedReader, comparison: Comparison, head: Head | undefined): boolean {
  if (head === undefined && comparison.target === "VALUE") return false;
  const difference = differenceOf(store, comparison, head);
  switch (comparison.result) {
    case "EQUAL":
      return difference === 0;
    case "NOT_EQUAL":
      return difference !== 0;
    case "GREATER":
      return difference > 0;
    case "LESS":
      return difference < 0;
  }
}

function holds(store: OrderedReader, comparison: Comparison, heads: Iterable<Head>): boolean {
  let isEmpty = true;
  for (const head of heads) {
    if (!holdsFor(store, comparison, head)) return false;
    isEmpty = false;
  }
  return !isEmpty || holdsFor(store, comparison, undefined);
}

export function planOf(store: OrderedReader, txn: Txn, doomed: Doomed): Plan {
  const headsOf = newestHeads(store, doomed);
  const path: boolean[] = [];
  const steps: Step[] = [];
  const visit = ({ compare, success, failure }: Txn): void => {
    const succeeded = compare.every((comparison) => holds(store, comparison, headsOf(comparison)));
    path.push(succeeded);
    for (const step of succeeded ? success : failure) {
      if (step.type === "txn") visit(step);
      else steps.push(step);
    }
  };
  visit(txn);
  return { path, steps };
}

/** Returns the newest heads, for the comparisons of one transaction on a replica. The work is bounded. */
function newestHeads(store: OrderedReader, doomed: Doomed): HeadsOf {
  let work = 0;
  return function* (comparison) {
    const range = isSingle(comparison) ? undefined : rangeOf(comparison);
    const names = range === undefined ? [nameOf(comparison.key)] : namesIn(store, LIVE, nameRangeOf(range));
    for (const name of names) {
      const head = headOf(store, name);
      if (head === undefined || doomed.skips(name)) continue;
      const readsRecord = comparison.target === "VALUE" || isAbbreviated(name);
      work += readsRecord ? workFor(sizeOf(recordOf(store, head))) : 1;
      if (work > COMPARED_KEYS_MAX) throw refusal("COMPARISON_TOO_WIDE");
      if (range === undefined || contains(range, keyNamed(store, name))) yield head;
    }
  };
}
