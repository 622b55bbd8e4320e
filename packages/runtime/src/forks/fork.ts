/** Describes a fork to operators: its first block, its operation, and the program on each side. */
import { FORK_RESULTS_MAX, VERSION, type Block, type Hasher, type StateReader } from "@narses/core";
import { approvalIn } from "@narses/execution";
import { listed } from "../base/words.ts";

/** A fork that f + 1 peers have shown to a replica. It signs no results meanwhile. */
export interface Fork {
  /** The lowest block that is known to differ. */
  readonly seq: number;
  /** False while an earlier block may differ too. */
  readonly isFirst: boolean;
  /** The operation of that block that differs, as far as it is known. */
  readonly operation: string;
  /** The last block whose results this replica may have signed. */
  readonly signedSeq: number;
  /** This replica's rules, Node and Narses. */
  readonly program: string;
  /** The peers that differ, each with the program that it names. */
  readonly others: readonly { readonly replica: number; readonly program: string }[];
}

export const UNKNOWN_OPERATION = "an operation that is not known yet";
export const UNKNOWN_PROGRAM = "a program that is not known yet";

/** The repair of a fork replaces the state, which cannot be read meanwhile. Reports and the status must go on. */
function rulesIn(state: StateReader): string {
  try {
    const { appVersion, appHash } = approvalIn(state);
    const file = appHash === undefined ? "without an approved file" : `in file ${appHash.slice(0, 12)}`;
    return `version ${appVersion} of the rules ${file}`;
  } catch {
    return "rules that cannot be read now";
  }
}

export const programOf = (state: StateReader): string =>
  `${rulesIn(state)}, Node ${process.versions.node}, Narses ${VERSION}`;

/** Returns a short hash of each result. A collision only hides which operation differs. */
export const resultHashesOf = (hasher: Hasher, { results }: Block): readonly number[] =>
  results
    .flat()
    .slice(0, FORK_RESULTS_MAX)
    .map((result) => Buffer.from(hasher.sha256(result)).readUInt32BE());

/** Names the operations of a block, in the order of its results. The timers come last. */
export function operationsOf({ batch, results }: Block): readonly string[] {
  return results
    .flatMap((own, at) =>
      own.map((_, index) => {
        const bundle = batch?.bundles[at];
        if (bundle === undefined) return `timer ${index}`;
        return `operation ${index} of bundle ${at} (request ${bundle.ridFirst + index} of client ${bundle.client.slice(0, 12)})`;
      }),
    )
    .slice(0, FORK_RESULTS_MAX);
}

/** `own` and `theirs` are the hashes of the results. */
export function differingOperation(
  operations: readonly string[],
  own: readonly number[],
  theirs: readonly number[],
): string {
  const differing = operations.find((_, at) => own[at] !== theirs[at]);
  if (differing !== undefined) return `the result of ${differing}`;
  return operations.length === 1
    ? `the state after ${operations[0]}`
    : "the state, although the compared results are equal";
}

export function forkText({ seq, isFirst, operation, signedSeq, program, others }: Fork): string {
  const sides = [...new Set(others.map((other) => other.program))].map((theirs) => {
    const replicas = others.filter((other) => other.program === theirs).map(({ replica }) => replica);
    return `${replicas.length === 1 ? "replica" : "replicas"} ${listed(replicas)}: ${theirs}`;
  });
  return (
    `its chain differs from that of other replicas in block ${seq}${isFirst ? "" : " or earlier"}, in ${operation}. ` +
    `It has signed no result after block ${signedSeq}. This replica: ${program}; ${sides.join("; ")}`
  );
}
