/** Builders for the tests of Raft and Multi-Paxos. Every value is derived from its name. */
import {
  DEFAULT_PARAMETERS,
  epoch,
  quorums,
  replicaId,
  requestId,
  todaysSwitches,
  type Batch,
  type Bundle,
  type ClientId,
  type Digest,
  type EngineConfig,
  type EngineTools,
  type Parameters,
} from "@narses/core";

export const EPOCH = epoch(0);
export const WALL_MS = 1_700_000_000_000;

/** Returns a digest that is unique for each name of at most 32 bytes. The engine does not need a real hash. */
export const digestOf = (name: string): Digest => Buffer.from(name).toString("hex").padStart(64, "f") as Digest;
export const nameOf = (digest: Digest): string => Buffer.from(digest.replace(/^f+/, ""), "hex").toString();

/**
 * Small parameters for tests. Heartbeats are sent every 2 ticks and a leader is given up after 10. Without a leader an
 * election begins after 8 ticks, plus 2 for each turn.
 */
export const PARAMETERS: Parameters = {
  ...DEFAULT_PARAMETERS,
  ...todaysSwitches("raft"), // Multi-Paxos has the same switches.
  checkpointInterval: 4,
  logWindow: 8,
  pipelineDepth: 4,
  requestTimeoutTicks: 10,
  disconnectTimeoutTicks: 4,
  viewChangeTimeoutTicks: 8,
  statusIntervalTicks: 2,
  batchDelayTicks: 0,
};

export const configOf = (self: number, n: number, parameters: Partial<Parameters> = {}): EngineConfig => ({
  self: replicaId(self),
  epoch: EPOCH,
  quorums: quorums(n, 0),
  parameters: { ...PARAMETERS, ...parameters },
  genesisRoot: digestOf("genesis"),
});

export const bundle = (name: string, operations = 1): Bundle => ({
  digest: digestOf(name),
  client: digestOf("client") as unknown as ClientId,
  publicKey: new Uint8Array(0),
  session: 0,
  ridFirst: requestId(1),
  ackLow: 0,
  fifo: false,
  operationCount: operations,
  operations: [],
  bytes: new Uint8Array(100),
});

/** Returns tools that number their batches, so all batches from one instance differ. */
export function toolsOf(): EngineTools {
  let batches = 0;
  return {
    makeBatch: (e, timestampMs, bundles): Batch => ({
      digest: digestOf(`batch ${++batches}`),
      epoch: e,
      timestampMs,
      bundles,
      bytes: new Uint8Array(bundles.reduce((sum, { bytes }) => sum + bytes.length, 0)),
    }),
  };
}
