/**
 * Answers the control call `ready`, with which a member or a joining replica reports on a preflight check. The answer
 * contains only facts, and the caller compares the answers of all replicas.
 */
import { type Application, type ClusterConfig, type ReplicaId, type StateReader } from "@narses/core";
import type { Epochs } from "@narses/client";
import { createClientTransport, type Tunnels } from "@narses/network";
import * as z from "zod";
import { appVersionIn, changeSchema, nextEpochOf } from "@narses/execution";
import { appVersionsOf, type AppVersions, type Clock } from "@narses/runtime";
import { PREFLIGHT_DIAL_MS } from "../limits.ts";
import { untilLate } from "./pause.ts";
import { authorisePreflight, untried } from "./preflight.ts";

/**
 * A joining replica's progress in fetching the state. The phase `refused` means that no member provides the state, so
 * the replica will fetch it when its epoch begins.
 */
export interface Learning {
  readonly phase: "fetching" | "done" | "refused";
  /** A human-readable description. */
  readonly detail: string;
}

export interface Readiness {
  readonly epoch: number;
  /** The replica's wall-clock time, in Unix milliseconds. */
  readonly wallMs: number;
  /** The range of versions of the state machine's rules that the replica's program has. */
  readonly versions: AppVersions;
  /** For a member: the version in effect, and the epoch's last slot once a reconfiguration is decided. */
  readonly state?: { readonly version: number; readonly lastSlot: number | null } | undefined;
  /** For a joining replica: its progress in fetching the state. */
  readonly learning?: Learning | undefined;
  /** The replicas that could not be reached during the preflight check. */
  readonly unreached: readonly { readonly replica: number; readonly problem: string }[];
}

export interface ReadinessOptions {
  readonly self: ReplicaId;
  readonly epochs: Epochs;
  readonly app: Application;
  readonly clock: Pick<Clock, "wallMs">;
  readonly state?: StateReader;
  readonly learning?: () => Learning;
  readonly tunnels?: Tunnels | undefined;
  /** Called when a preflight check of `next` begins, which implies that `next` is not decided yet. */
  readonly onPreflight?: (next: ClusterConfig) => void;
  /** Aborted when the replica stops. */
  readonly signal: AbortSignal;
}

const question = z.strictObject({ trial: changeSchema.optional() });

/**
 * Returns the handler of the call. The handler throws the `CallError` of `authorisePreflight`, or `z.ZodError` for
 * malformed parameters.
 */
export function createReadiness(options: ReadinessOptions): (params: unknown) => Promise<Readiness> {
  const { epochs, app, clock, state, learning } = options;
  /** The checks in progress, at most one per approved configuration. Concurrent callers share the result. */
  const dialling = new Map<string, Promise<Readiness["unreached"]>>();
  return async (params) => {
    const { trial } = question.parse(params ?? {});
    if (trial !== undefined && !dialling.has(trial.config)) {
      const next = authorisePreflight(epochs.current, trial);
      options.onPreflight?.(next);
      dialling.set(
        trial.config,
        dial(options, next).finally(() => dialling.delete(trial.config)),
      );
    }
    // Read the state before waiting, because it may be closed afterwards.
    const held = state && { version: appVersionIn(state), lastSlot: nextEpochOf(state, epochs.current)?.from ?? null };
    const unreached = (trial && (await dialling.get(trial.config))) ?? [];
    return {
      epoch: epochs.current.cluster.epoch,
      wallMs: clock.wallMs(),
      versions: appVersionsOf(app, epochs.current.cluster),
      unreached,
      ...(held && { state: held }),
      ...(learning && { learning: learning() }),
    };
  };
}

/**
 * Dials the replicas of `next`, and returns those that were not reached. A joining replica dials all of them, and a
 * member dials only the new or moved ones. A replica counts as reached only if it has the expected key.
 */
async function dial(
  { self, epochs, learning, signal, tunnels }: ReadinessOptions,
  next: ClusterConfig,
): Promise<Readiness["unreached"]> {
  const fresh = untried(epochs.current.cluster, next);
  const only = (learning === undefined ? fresh : next.replicas.map(({ id }) => id)).filter((id) => id !== self);
  if (only.length === 0) return [];
  const transport = createClientTransport({
    cluster: next,
    clusterId: epochs.clusterId,
    clientEpoch: epochs.first.cluster.epoch,
    only,
    tunnels,
  });
  const unreached = (): Readiness["unreached"] =>
    transport.peers().flatMap(({ replica, connected, place, problem = "no answer" }) => {
      if (!only.includes(replica) || (connected && (place === undefined || !fresh.includes(replica)))) return [];
      return [{ replica, problem: connected ? `it answers at ${place}, not at its listed address` : problem }];
    });
  try {
    await untilLate(
      PREFLIGHT_DIAL_MS,
      signal,
      (late) =>
        new Promise<void>((resolve, reject) => {
          late.addEventListener("abort", () => resolve());
          transport
            .start({ onReplica: () => void (unreached().length === 0 && resolve()), onFrame: () => undefined })
            .catch(reject);
        }),
    );
    return unreached();
  } finally {
    await transport.stop();
  }
}
