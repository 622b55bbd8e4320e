/**
 * The parts of a replica that need no process: no files, sockets, pino, prom-client, libp2p or LevelDB are loaded.
 * A simulator supplies its own ports.
 */
export {
  changeTo,
  configDigestOf,
  connect,
  Epochs,
  linksOf,
  signChange,
  verifyReceipt,
  verifyStateReceipt,
  VIEWS_PER_EPOCH,
  withPredecessor,
  type AppClient,
  type ClusterChange,
  type FollowAnswer,
  type Membership,
  type Timers,
} from "@narses/client";
export { defineStateMachine } from "@narses/core";
export {
  DeterminismViolation,
  guardDeterminism,
  randomNumbers,
  REJECTION_CODE_LENGTH_MAX,
  slotSeed,
  TIMERS_PER_SLOT_MAX,
  TIMERS_PLACE,
  type GuardOptions,
  type Hazard,
} from "@narses/execution";
export {
  codecOf,
  EPOCH_GRACE_MS,
  EpochManager,
  runReplica,
  genesisHeader,
  silentLogger,
  type Clock,
  type EngineFactory,
  type InstanceEvents,
  type Probe,
  type ReplicaInstance,
  type ReplicaParts,
  type ReplicaTransport,
  type RunningCore,
  type Scheduler,
  type Timer,
} from "@narses/runtime";
