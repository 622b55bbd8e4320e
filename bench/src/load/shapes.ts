/** Defines shapes. A shape is a load together with the cluster that it runs on. */
import type { EngineName } from "@narses/core";
import type { Program } from "./program.ts";
import { Stage } from "./stage.ts";
import type { LoadRequest } from "./load-spec.ts";
import type { Variant } from "./variant.ts";

export interface BenchOptions {
  readonly quick: boolean;
  /** Selects a run of a few seconds, for the smoke test. */
  readonly tiny: boolean;
  /** A file of standing orders for the ledger. Without it, synthetic orders are used. */
  readonly orders?: string;
  /** A checkout of the release to compare with. */
  readonly baseline?: string;
  /** Leaves out the systems and loads that `bench ratios` does not compare. */
  readonly onlyRatios?: true;
  /** The number of whole runs of each part. */
  readonly runs?: number;
  /** The parts to run. The default is all of them. */
  readonly only?: readonly string[];
  readonly program: Program;
  readonly progress: (text: string) => void;
}

export interface Shape {
  readonly n: number;
  /** The default is PBFT. */
  readonly engine?: EngineName;
  /** Operations under one client signature. */
  readonly bundle: number;
  readonly payload: number;
  /** Bundles each client keeps in flight when the cluster is to be saturated. */
  readonly inFlight: number;
}

export const CLIENTS = 8;
/**
 * The bundles in flight per client. Each value is below what a replica queues for one client, and `alone` and `bundled`
 * are enough to fill batches.
 */
const IN_FLIGHT = { alone: 32, bundled: 6 } as const;

export const shapeOf = (n: number, bundle: number, payload: number): Shape => ({
  n,
  bundle,
  payload,
  inFlight: bundle === 1 ? IN_FLIGHT.alone : IN_FLIGHT.bundled,
});

/** Returns the same load on Raft with three replicas, which matches etcd in size and fault model. */
export const onRaft = (shape: Shape): Shape => ({ ...shape, n: 3, engine: "raft" });

/** Returns a closed load, in which each client submits again as soon as it has an answer. */
export const saturating = ({ inFlight, bundle, payload }: Shape): Omit<LoadRequest, "durationMs"> => ({
  arrival: { type: "closed", inFlight },
  unit: bundle,
  payloadBytes: payload,
});

/**
 * Starts a cluster for a shape. The cluster accepts no bundle larger than the shape's, so a client
 * never merges two units into one bundle.
 */
export const openStage = (program: Program, shape: Shape, variant?: Variant): Promise<Stage> =>
  Stage.open({
    program,
    n: shape.n,
    engine: shape.engine,
    variant,
    bundlesInFlight: shape.inFlight,
    parameters: { bundleOperationsMax: shape.bundle },
  });

export async function withStage<T>(stage: Promise<Stage>, use: (stage: Stage) => Promise<T>): Promise<T> {
  const opened = await stage;
  try {
    return await use(opened);
  } finally {
    await opened.close();
  }
}
