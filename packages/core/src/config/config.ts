/**
 * Defines and validates the cluster configuration: its members and its protocol parameters. Every replica and client
 * must hold the same configuration, because its hash is the cluster id. Only `moved` and the epoch `links` may differ.
 * Local settings, such as listen addresses and directories, are not part of it.
 */
import { invalid, range } from "./config-invalid.ts";
import { isEngineName, traitsOf, type EngineName } from "./engines.ts";
import { REPLICAS_MAX, type Digest, type Epoch, type ReplicaId, type SeqNum, type View } from "../protocol/ids.ts";
import { compactLogWindowMax, logWindowMax } from "../protocol/message-limits.ts";
import { checkParameters, type Parameters } from "./parameters.ts";
import { faultsTolerated, quorums, type Quorums } from "../protocol/quorum.ts";

/** The only signature suite (see `crypto`). It is part of the configuration, so that all replicas use the same rule. */
export const SIGNATURE_SUITE = "ed25519-strict" as const;

/** One replica's entry in the cluster file. */
export interface ReplicaInfo {
  /** The replica's position in the list, from 0. */
  readonly id: ReplicaId;
  /** The Ed25519 public key that verifies the replica's protocol messages, as 64 hex digits. */
  readonly publicKey: string;
  /** The Ed25519 public key of the replica's libp2p identity, as 64 hex digits. */
  readonly networkKey: string;
  /** Multiaddrs to dial, for example /ip4/127.0.0.1/tcp/7100. */
  readonly addresses: readonly string[];
}

/** The keys that may approve a reconfiguration. At least `threshold` of them must sign. */
export interface Admins {
  readonly threshold: number;
  /** Ed25519 public keys, 64 hex digits. */
  readonly keys: readonly string[];
}

/**
 * Which keys may read, besides those of the current replicas.
 * - "listed": the keys in `clientKeys`.
 * - "application": the keys that `mayRead` of the state machine admits. With `clients: "listed"`, a key must also be
 *   in `clientKeys`. With the parameter `admitsByParty`, a key needs a party, and `mayRead` is optional.
 */
export type ReadRestriction = "listed" | "application";

/** The values of `reads` in a cluster file or an option. "open" means the same as no value. */
export const READS_CHOICES = ["open", "listed", "application"] as const;

/** The values of the option `clients`. "application" stands for open clients with the parameter `admitsByParty`. */
export const CLIENTS_CHOICES = ["open", "listed", "application"] as const;

/** Returns the value of the option `clients` that leads to this configuration. */
export const clientsChoiceOf = (
  cluster: Pick<ClusterConfig, "clients" | "parameters">,
): (typeof CLIENTS_CHOICES)[number] => (cluster.parameters.admitsByParty === true ? "application" : cluster.clients);

/** The contents of a cluster file. It is public, and every replica, client and verifier needs it. */
export interface ClusterConfig {
  /** The version of the file format. */
  readonly version: 1;
  /** A human-readable name for the cluster. */
  readonly name: string;
  /** The ordering engine. It is absent for PBFT. */
  readonly engine?: EngineName | undefined;
  /** The number of this configuration. Each reconfiguration raises it by one. */
  readonly epoch: Epoch;
  /** The number of Byzantine replicas that the cluster tolerates. It is 0 with Raft and Multi-Paxos. */
  readonly f: number;
  /** The signature algorithm and its verification rule. */
  readonly signatureSuite: typeof SIGNATURE_SUITE;
  /** In order of id. */
  readonly replicas: readonly ReplicaInfo[];
  /** With "open", any key may submit and the application decides. With "listed", only `clientKeys` may submit. */
  readonly clients: "open" | "listed";
  /** The public keys of the listed clients, 64 hex digits each. */
  readonly clientKeys: readonly string[];
  /** Restricts which keys may read. It is absent when anybody may, so that older clusters keep their ids. */
  readonly reads?: ReadRestriction | undefined;
  /** The keys that approve reconfigurations. If it is absent, a quorum of the replicas must approve. */
  readonly admins?: Admins | undefined;
  /**
   * The version of the application's rules from the first slot of this epoch. If it is absent, the application's oldest
   * version applies.
   */
  readonly appVersion?: number | undefined;
  /** SHA-256 of the rules file of `appVersion`, as 64 hex digits. Nobody executes that version with another file. */
  readonly appHash?: string | undefined;
  /** The protocol parameters, which all replicas share. */
  readonly parameters: Parameters;
  /** The JSON value that the state machine's `genesis` function receives once. */
  readonly genesis: unknown;
  /**
   * The new multiaddrs of replicas that have left their `addresses`, by replica id. This field is not part of the
   * cluster id, because keys identify replicas, so copies of the file may differ in it. It is rarely needed, because a
   * replica that has moved dials the others, which then learn its address.
   */
  readonly moved?: Readonly<Record<string, readonly string[]>> | undefined;
  /**
   * One link for each later epoch, in base64 (see `Epochs` in the client). Links are verifiable and are not part of the
   * cluster id. A client without them fetches them from the replicas, as long as one is reachable at a known address.
   */
  readonly links?: readonly string[] | undefined;
}

function checkKeys(field: string, keys: readonly { readonly at: string; readonly key: string }[]): void {
  const seen = new Map<string, string>();
  for (const { at, key } of keys) {
    if (!/^[0-9a-f]{64}$/.test(key)) throw invalid(at, "must be 64 lower-case hex digits");
    const other = seen.get(key);
    if (other !== undefined) throw invalid(at, `is the same key as ${other}: every ${field} needs its own`);
    seen.set(key, at);
  }
}

function checkCrashCluster({ engine, f, parameters }: ClusterConfig): void {
  if (!isEngineName(engine))
    throw invalid("engine", `must be "pbft", "raft" or "paxos", got ${JSON.stringify(engine)}`);
  if (f !== 0)
    throw invalid(
      "f",
      `= ${f} is the number of Byzantine replicas, but "engine": "${engine}" ` +
        "tolerates none; set f to 0, or leave the engine out",
    );
  for (const name of ["fastReads", "linear"] as const)
    if (parameters[name]) throw invalid(`parameters.${name}`, `is for PBFT; with "engine": "${engine}" leave it out`);
}

/**
 * Checks everything about a configuration that needs no cryptography, and returns its quorums. The `crypto` package
 * checks that the keys are valid.
 * @throws NarsesError CONFIG_INVALID, which names the field and its limit.
 */
export function checkCluster(c: ClusterConfig): Quorums {
  const n = c.replicas.length;
  range("replicas (count)", n, 1, REPLICAS_MAX);
  range("f", c.f, 0, faultsTolerated(REPLICAS_MAX));
  if (c.engine !== undefined) checkCrashCluster(c);
  if (n < 3 * c.f + 1)
    throw invalid(
      "f",
      `= ${c.f} needs at least 3f+1 = ${3 * c.f + 1} replicas, the file lists ${n}; add replicas or lower f to ${faultsTolerated(n)}`,
    );
  if (c.signatureSuite !== SIGNATURE_SUITE)
    throw invalid("signatureSuite", `must be "${SIGNATURE_SUITE}", got ${JSON.stringify(c.signatureSuite)}`);
  c.replicas.forEach((r, i) => {
    if (r.id !== i)
      throw invalid(`replicas[${i}].id`, `must be ${i} (replicas are listed in order of id), got ${r.id}`);
    if (r.addresses.length === 0) throw invalid(`replicas[${i}].addresses`, "must name at least one multiaddr");
  });
  const stranger = Object.keys(c.moved ?? {}).find((id) => !c.replicas.some((r) => String(r.id) === id));
  if (stranger !== undefined) throw invalid(`moved.${stranger}`, `is not a replica id; the ids are 0 to ${n - 1}`);
  checkKeys(
    "replica",
    c.replicas.flatMap((r, i) => [
      { at: `replicas[${i}].publicKey`, key: r.publicKey },
      { at: `replicas[${i}].networkKey`, key: r.networkKey },
    ]),
  );
  checkKeys(
    "client",
    c.clientKeys.map((key, i) => ({ at: `clientKeys[${i}]`, key })),
  );
  if (c.reads !== undefined && c.reads !== "listed" && c.reads !== "application") {
    throw invalid("reads", `must be "listed", "application" or absent, got ${JSON.stringify(c.reads)}`);
  }
  if (c.parameters.admitsByParty === true && (c.clients !== "open" || c.reads !== "application")) {
    const needs = 'needs "clients": "open" and "reads": "application"';
    throw invalid("parameters.admitsByParty", `${needs}; choose --clients application, without --reads`);
  }
  if (c.admins !== undefined) {
    checkKeys(
      "administrator",
      c.admins.keys.map((key, i) => ({ at: `admins.keys[${i}]`, key })),
    );
    range("admins.threshold", c.admins.threshold, 1, c.admins.keys.length);
  }
  if (c.appVersion !== undefined) range("appVersion", c.appVersion, 1, 0xffff_ffff);
  if (c.appHash !== undefined && (c.appVersion === undefined || !/^[0-9a-f]{64}$/.test(c.appHash)))
    throw invalid("appHash", "must be 64 lower-case hex digits, and needs an appVersion");
  checkParameters(c.parameters);
  const q = quorums(n, c.f);
  if (traitsOf(c).faults === "crash") return q;
  if ((c.parameters.leaseTicks ?? 0) > 0)
    throw invalid(
      "parameters.leaseTicks",
      "is for Raft and Multi-Paxos, where one leader answers reads; PBFT has parameters.fastReads",
    );
  const most = c.parameters.compactViewChange === true ? compactLogWindowMax(q) : logWindowMax(q);
  if (c.parameters.logWindow > most) {
    const { logWindow } = c.parameters;
    throw invalid(
      "parameters.logWindow",
      `= ${logWindow} is too large for ${n} replicas: a NEW-VIEW would not fit a frame; ` +
        `use a multiple of checkpointInterval that is at most ${most}`,
    );
  }
  return q;
}

/** The part of the configuration that an engine needs. */
export interface EngineConfig {
  /** The id of the replica that runs the engine. */
  readonly self: ReplicaId;
  /** The epoch that this engine runs in. */
  readonly epoch: Epoch;
  /** The quorum sizes of that epoch. */
  readonly quorums: Quorums;
  /** The protocol parameters of that epoch. */
  readonly parameters: Parameters;
  /**
   * The hash of the block that this epoch follows, which is genesis in the first epoch. It is the root of the epoch's
   * first stable checkpoint, which needs no proof.
   */
  readonly genesisRoot: Digest;
  /** The slot of that block, which is a checkpoint. The default is 0. */
  readonly baseSeq?: SeqNum | undefined;
  /** The first view of this epoch, above all views of earlier epochs. The default is 0. */
  readonly firstView?: View | undefined;
}
