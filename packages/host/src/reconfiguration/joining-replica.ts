/**
 * Runs a joining replica until the cluster admits it. The replica opens its stores, runs genesis, listens at its
 * address, fetches the state and answers `ready`. Any problem with these steps thus appears before the cluster depends
 * on the replica. It signs no protocol message.
 */
import { NarsesError, toHex, type StateMachine, type TransportHandlers } from "@narses/core";
import { connect } from "@narses/client";
import { createClientTransport, createTransport } from "@narses/network";
import { lockDataDirectory } from "@narses/storage";
import {
  CallError,
  codecOf,
  HAND_OVER_CALL,
  newCounters,
  serveCalls,
  systemScheduler,
  type UntilNextEpoch,
} from "@narses/runtime";
import { isMember, refuseRetired } from "../home/home.ts";
import { Learner } from "./learner.ts";
import { createReadiness } from "./readiness.ts";
import { openRepairedStores } from "../repair/open-stores.ts";
import type { ReplicaOptions } from "../start/replica-options.ts";
import { closeAll } from "../start/close-all.ts";
import type { Surroundings } from "../start/surroundings.ts";

/**
 * Waits until the latest known epoch lists this replica's key, and then closes everything. Resolves with the epoch
 * whose preflight check the replica took part in, if any.
 * @throws the same errors as `startReplica`, or the signal's reason.
 */
export async function untilAdmitted(
  options: ReplicaOptions,
  around: Surroundings,
  untilNextEpoch: UntilNextEpoch,
  signal: AbortSignal,
): Promise<number | undefined> {
  const { home, epochs, clock, logger } = around;
  const { self, networkSeed, listen, tunnels } = home;
  const { cluster, clusterId } = epochs.current;
  const app = options.app as StateMachine;
  const resources = new AsyncDisposableStack();
  try {
    const directory = resources.adopt(
      await lockDataDirectory(home.dataDirectory, { clusterId, replica: self }),
      (held) => held.release(),
    );
    await around.admin.open();
    // An initialized directory needs no genesis. Its replica has run before, and has only lost the links to its epoch.
    const { state } = resources.adopt(
      await openRepairedStores({ ...around, directory, app, mustExist: false, mayBeAhead: directory.initialized }),
      (stores) => stores.close(),
    );
    const learner = new Learner(await state.stage(), epochs, logger);
    const listener = createTransport({
      self,
      cluster,
      clusterId,
      networkSeed,
      listen,
      clientEpoch: epochs.first.cluster.epoch,
      standby: true,
      tunnels,
    });
    let awaited: number | undefined;
    const onPreflight = ({ epoch }: { readonly epoch: number }): void => {
      awaited = epoch;
      learner.onPreflight();
    };
    const ready = createReadiness({
      self,
      epochs,
      app,
      clock,
      signal,
      tunnels,
      learning: () => learner.learning,
      onPreflight,
    });
    await resources.adopt(listener, (open) => open.stop()).start(answering(around, ready));
    around.admin.replica = "joining";
    const key = toHex(home.signingKey.publicKey);
    logger.info(
      { key },
      `waiting until the cluster admits this machine as replica ${self}: ` +
        `the reconfiguration must list its key ${key}`,
    );
    while (!isMember(home)) {
      await throughEpoch(around, learner, untilNextEpoch, signal);
      refuseRetired(home, key);
    }
    return awaited;
  } finally {
    await closeAll(resources, logger);
  }
}

function answering({ epochs, clock, logger }: Surroundings, ready: (params: unknown) => unknown): TransportHandlers {
  const codec = codecOf(epochs);
  // A leaving replica does not wait for a member that lacks this call.
  const notYet = (): never => {
    throw new CallError("UNAVAILABLE", "this replica has not entered its epoch yet; ask again soon");
  };
  const methods = new Map([
    ["ready", ready],
    [HAND_OVER_CALL, notYet],
  ]);
  const control = serveCalls(methods, {
    codec,
    logger,
    counters: newCounters(),
    scheduler: systemScheduler,
    nowMs: () => clock.monotonicMs(),
  });
  const nothing = (): void => undefined;
  return {
    onPeer: nothing,
    onPeerFrame: nothing,
    onClientGone: nothing,
    onClientFrame(connection, frame) {
      const decoded = codec.decodeClient(frame);
      if (decoded.ok && decoded.value.type === "call") control.call(connection, decoded.value);
    },
  };
}

/** Fetches the state from the members of the last known epoch, until a later epoch is known. */
async function throughEpoch(
  around: Surroundings,
  learner: Learner,
  untilNextEpoch: UntilNextEpoch,
  signal: AbortSignal,
): Promise<void> {
  signal.throwIfAborted();
  const over = new AbortController();
  const abort = (): void => over.abort(signal.reason);
  signal.addEventListener("abort", abort);
  const learning = learnState(around, learner, over.signal).catch((error: unknown) => over.abort(error));
  try {
    await untilNextEpoch(over.signal);
    over.signal.throwIfAborted();
  } finally {
    signal.removeEventListener("abort", abort);
    over.abort();
    await learning;
  }
}

/** Resolves when the learner has a state or the signal is aborted. It waits for replicas that are down. */
async function learnState(
  { home, epochs, logger }: Surroundings,
  learner: Learner,
  signal: AbortSignal,
): Promise<void> {
  while (learner.learning.phase !== "done" && !signal.aborted) {
    const { cluster, clusterId } = epochs.current;
    const clientEpoch = epochs.first.cluster.epoch;
    const transport = createClientTransport({ cluster, clusterId, clientEpoch, logger, tunnels: home.tunnels });
    const options = { cluster: epochs.file, key: home.signingKey, transport, signal };
    const client = await connect({ ...options, callsOnly: true, session: 0, replicasNeeded: 1 }).catch(unlessUnreached);
    if (client === undefined) {
      const advice = "if they have been replaced, `cluster show --save FILE` writes a newer cluster file";
      logger.warn({}, `none of the replicas in cluster.json answers; ${advice}`);
      continue;
    }
    const close = (): void => void client.close().catch(() => undefined);
    signal.addEventListener("abort", close);
    try {
      await learner.learn(client, signal);
    } finally {
      signal.removeEventListener("abort", close);
      await client.close();
    }
  }
}

function unlessUnreached(error: unknown): undefined {
  if (error instanceof NarsesError && error.code === "NOT_CONNECTED") return undefined;
  throw error;
}
