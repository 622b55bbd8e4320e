/** Describes each scenario as a list of steps. The model and the real processes both play that list. */
import {
  compactLogWindowMax,
  DEFAULT_PARAMETERS,
  defaultParameters,
  logWindowMax,
  quorums,
  rejection,
  replicaId,
  type AnyProtocol,
  type Input,
  type Parameters,
  type Quorums,
} from "@narses/core";
import { RESULT } from "./clusters/executed.ts";
import { PROTOCOLS, type Cluster, type Load, type Protocol } from "./costs.ts";
import { bundleBytes, shapeOf, sum, type BatchShape } from "./theory/sizes.ts";

export const SCENARIOS = ["batch", "view-change", "checkpoint"] as const;

export interface Case extends Cluster, Load {
  readonly scenario: (typeof SCENARIOS)[number];
  /** The slots since the last stable checkpoint, including the open ones. */
  readonly slots: number;
  /** The slots that every replica has prepared or stored, and that none has decided. */
  readonly open: number;
}

/** After each step, the network delivers messages until none is left. */
export type Step =
  /** Decides batches of one small operation, until the primary has executed slot `upTo`. */
  | { readonly type: "order"; readonly upTo: number }
  /** Submits the case's batch. */
  | { readonly type: "submit" }
  /** From now on, the network loses the messages of these types. */
  | { readonly type: "lose"; readonly types: readonly string[] }
  /** From now on, these replicas receive nothing. Messages to them still count as sent. */
  | { readonly type: "crash"; readonly replicas: readonly number[] }
  | { readonly type: "give"; readonly replicas: readonly number[]; readonly input: Input<AnyProtocol> }
  /** Lets time pass at these replicas until one of them sends something, which takes at least `ticksMin`. */
  | { readonly type: "wait"; readonly replicas: readonly number[]; readonly ticksMin: number }
  /** Reports to the engines that their checkpoint is durable. They hear of no checkpoint without this step. */
  | { readonly type: "checkpoint" }
  /** Discards what was counted so far. */
  | { readonly type: "count" };

export const isByzantine = (protocol: Protocol): protocol is "pbft" | "linear" | "classic" =>
  protocol !== "raft" && protocol !== "paxos";

export const isCompact = (protocol: Protocol): boolean => protocol === "pbft" || protocol === "linear";

/** Returns the size of the smallest cluster that tolerates `f` faults. */
export const replicasFor = (protocol: Protocol, f: number): number => (isByzantine(protocol) ? 3 : 2) * f + 1;

export const faultsOf = (protocol: Protocol, n: number): number =>
  Math.floor((n - 1) / (isByzantine(protocol) ? 3 : 2));

const quorumsOf = ({ protocol, n }: Cluster): Quorums => quorums(n, isByzantine(protocol) ? undefined : 0);

/** Splits a batch into the fewest bundles that a cluster accepts. Each comes from another client. */
export function batchOf({ operations, payloadBytes }: Load): BatchShape {
  const { bundleBytesMax, bundleOperationsMax } = DEFAULT_PARAMETERS;
  const empty = bundleBytes(0, 0);
  const fitting = Math.floor((bundleBytesMax - empty) / (bundleBytes(1, payloadBytes) - empty));
  const bundle = Math.max(1, Math.min(fitting, bundleOperationsMax));
  return shapeOf(operations, bundle, { payloadBytes, resultBytes: RESULT.length });
}

/** Returns the size that counts against `batchBytesMax`. */
export const loadBytes = (load: Load): number =>
  sum(batchOf(load).bundles.map((operations) => bundleBytes(operations, load.payloadBytes)));

/** Returns a new cluster's defaults, except that the primary proposes at once and the first checkpoint comes early. */
export function parametersOf(one: Case): Parameters {
  const { protocol, scenario, slots } = one;
  const defaults = isCompact(protocol)
    ? DEFAULT_PARAMETERS
    : defaultParameters(quorumsOf(one), isByzantine(protocol) ? undefined : protocol);
  return {
    ...defaults,
    batchDelayTicks: 0,
    linear: protocol === "linear",
    compactViewChange: isCompact(protocol),
    ...(scenario === "view-change" && { checkpointInterval: Math.min(2, defaults.checkpointInterval) }),
    ...(scenario === "checkpoint" && { checkpointInterval: slots, logWindow: 2 * slots, pipelineDepth: 1 }),
  };
}

/** Returns why a cluster cannot be counted, or undefined. */
export function problemOf(cluster: Cluster): string | undefined {
  const { protocol, n, crashed } = cluster;
  const { title } = PROTOCOLS[protocol];
  const least = replicasFor(protocol, 1);
  if (n < least) return `${title} needs ${least} replicas to tolerate a fault, but n is ${n}`;
  const most = n - quorumsOf(cluster).strong;
  return crashed > most ? `${title} with ${n} replicas decides nothing if more than ${most} of them crash` : undefined;
}

/** Returns why no real cluster could get into this case, or undefined. */
export function problemOfCase(one: Case): string | undefined {
  const { protocol, scenario, crashed, slots, open } = one;
  const problem = problemOf({ ...one, crashed: crashed + (scenario === "view-change" ? 1 : 0) });
  if (problem !== undefined) return problem;
  const { logWindow, pipelineDepth } = parametersOf(one);
  if (slots > logWindow) return `its log window holds only ${logWindow} slots, so lower --slots`;
  if (open > pipelineDepth) return `at most ${pipelineDepth} of its slots can be open, so lower --open`;
  const windowMax = isByzantine(protocol)
    ? (isCompact(protocol) ? compactLogWindowMax : logWindowMax)(quorumsOf(one))
    : Infinity;
  return logWindow > windowMax
    ? `its checkpoints are at most ${windowMax >> 1} slots apart, so lower --slots`
    : undefined;
}

export function stepsOf(one: Case, primary: number, parameters: Parameters): readonly Step[] {
  const { protocol, n, crashed, scenario, slots, open } = one;
  const backups = Array.from({ length: n - 1 }, (_, i) => (primary + 1 + i) % n);
  const crash: Step = { type: "crash", replicas: backups.splice(n - 1 - crashed) };
  if (scenario === "batch") return [crash, { type: "count" }, { type: "submit" }];

  // The followers of a leader learn of its last decision from a heartbeat.
  const announce: Step[] = isByzantine(protocol) ? [] : [{ type: "wait", replicas: [primary], ticksMin: 1 }];
  const order = (upTo: number): Step[] => [{ type: "order", upTo }, ...announce];
  const { checkpointInterval, requestTimeoutTicks } = parameters;
  const stable: Step[] = [crash, ...order(checkpointInterval), { type: "checkpoint" }];
  // Raft and Multi-Paxos truncate their logs only from the second checkpoint on.
  if (scenario === "checkpoint") return [...stable, ...order(2 * slots), { type: "count" }, { type: "checkpoint" }];

  // PBFT's backups leave the view at once, so the STATUS messages of a timeout are not counted.
  const suspicion = rejection("EQUIVOCATION", "the benchmark forces a view change");
  return [
    ...stable,
    ...order(checkpointInterval + slots - open),
    { type: "lose", types: ["commit", "appended", "accepted"] },
    ...Array.from({ length: open }, (): Step => ({ type: "submit" })),
    { type: "lose", types: [] },
    { type: "crash", replicas: [primary] },
    { type: "count" },
    isByzantine(protocol)
      ? {
          type: "give",
          replicas: backups,
          input: { type: "misbehaviour", replica: replicaId(primary), rejection: suspicion },
        }
      : { type: "wait", replicas: backups, ticksMin: requestTimeoutTicks },
  ];
}
