/** Derives the founding cluster configuration, the keys and the codecs of a run from its plan. */
import { epoch, replicaId, toHex, type ClusterConfig, type Digest } from "@narses/core";
import { Epochs } from "@narses/client";
import { genesisFor } from "@narses/rules";
import { type Application, COUNTER } from "../application.ts";
import { realClientKeyNames } from "../clients/real-clients.ts";
import { firstKey, memberOf } from "../epochs/changes.ts";
import { Rosters } from "../epochs/rosters.ts";
import { isAudited, isEverOn, readsIn } from "../features/features.ts";
import type { RunPlan } from "../options.ts";
import { fakeCryptography, realCryptography, type Cryptography } from "./cryptography.ts";
import { createWireKeyring, type WireKeyring } from "./wire-keyring.ts";

export interface ClusterSetup {
  readonly cluster: ClusterConfig;
  readonly clusterId: Digest;
  /** The public keys of the scripted clients, in hex. */
  readonly clientKeys: readonly string[];
  readonly cryptography: Cryptography;
  readonly rosters: Rosters;
  readonly keyring: WireKeyring;
}

/**
 * Returns whether the run includes production clients. They need real signatures, which are slow, so they take part
 * only in what the scripted clients cannot check: reconfigurations, fast reads, mirrors and receipts. They also need the
 * built-in application and a run within the fault budget.
 */
export function hasRealClients(plan: RunPlan, application: Application | undefined): boolean {
  if (isAudited(plan.features)) return application === undefined;
  const isUseful = plan.changes !== undefined || plan.mirrors !== undefined || plan.parameters.fastReads;
  return isUseful && application === undefined && plan.oracles === undefined && plan.byzantine <= plan.quorums.f;
}

/** The index of the client that may not read. It lies below those of the real clients. */
export const OUTSIDER = 89;

export const restrictsReading = (plan: RunPlan): boolean =>
  isEverOn(plan.features, "restricted reading") || isEverOn(plan.features, "parties");

/** The names of the keys that the counter enrols and removes. */
export const VISITORS: readonly string[] = ["visitor 0", "visitor 1"];

function cryptographyOf(name: string, plan: RunPlan, application: Application | undefined): Cryptography {
  if (plan.realCrypto) return realCryptography(name);
  const fake = fakeCryptography(name, hasRealClients(plan, application));
  // A configuration may list only valid Ed25519 keys. A replica's kind of key is valid, and still signs cheaply.
  return restrictsReading(plan) ? { ...fake, signingKey: (key) => fake.replicaKey(key) } : fake;
}

/** Returns the settings with which both the list and the counter admit every client except the outsider. */
function readersOf(plan: RunPlan, cryptography: Cryptography): Pick<ClusterConfig, "reads" | "clientKeys" | "genesis"> {
  const scriptedKey = (index: number): string => toHex(cryptography.signingKey(`client ${index}`).publicKey);
  // The administrator follows the other scripted clients.
  const scripted = Array.from({ length: plan.clients + plan.habits.length + 1 }, (_, index) => scriptedKey(index));
  const real = realClientKeyNames(plan.mirrors ?? 0, isAudited(plan.features)).map((name) =>
    toHex(cryptography.realKey(name).publicKey),
  );
  const names = isEverOn(plan.features, "parties") ? VISITORS : [];
  const visitors = names.map((name) => toHex(cryptography.signingKey(name).publicKey));
  const genesis = [scriptedKey(OUTSIDER), ...visitors].join(" ");
  return { reads: readsIn(plan.features, 0), clientKeys: [...scripted, ...real], genesis };
}

export function clusterSetupOf(plan: RunPlan, application: Application | undefined): ClusterSetup {
  const name = `seed ${plan.seed}`;
  const cryptography = cryptographyOf(name, plan, application);
  const clientKeys = Array.from({ length: plan.clients + plan.habits.length }, (_, index) =>
    toHex(cryptography.signingKey(`client ${index}`).publicKey),
  );
  const genesis = genesisFor((application ?? COUNTER).genesis, clientKeys);
  const cluster: ClusterConfig = {
    version: 1,
    name,
    ...(plan.engine !== undefined && { engine: plan.engine }),
    epoch: epoch(0),
    f: plan.quorums.f,
    signatureSuite: "ed25519-strict",
    clients: "open",
    clientKeys: [],
    parameters: plan.parameters,
    genesis,
    ...(plan.reads !== undefined && { reads: plan.reads }),
    ...(restrictsReading(plan) && readersOf(plan, cryptography)),
    replicas: Array.from({ length: plan.quorums.n }, (_, id) => memberOf(cryptography, replicaId(id), firstKey(id))),
  };
  const founded = new Epochs(cluster);
  const rosters = new Rosters(founded, (publicKey) => cryptography.verifyingKey(publicKey));
  return {
    cluster,
    clientKeys,
    clusterId: founded.clusterId,
    cryptography,
    rosters,
    keyring: createWireKeyring(rosters, cryptography),
  };
}
