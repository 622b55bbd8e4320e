/** Builds the complete next configuration from a goal. */
import {
  approvalOf,
  DEFAULT_PARAMETERS,
  epoch,
  faultsTolerated,
  invalidOption,
  oldestVersionOf,
  refuseOldValues,
  replicaId,
  traitsOf,
  withParameters,
  type Application,
  type Approval,
  type ClusterConfig,
  type ReplicaInfo,
} from "@narses/core";
import { clientKeysOf, type MemberFile } from "@narses/host";
import { requireReplicas } from "./quorum-check.ts";

/** What a reconfiguration changes. Everything else stays as it is. */
export interface Goal {
  /** Replicas that join, or that replace the replica with the same id. They come from `createMember` or `loadMember`. */
  readonly members?: readonly (ReplicaInfo | MemberFile)[];
  /** The member files of the parties whose replicas are replaced or removed. The plan expels their client keys. */
  readonly leaving?: readonly MemberFile[];
  /** Lets a party be replaced although it keeps its client keys, or its rights in the application. */
  readonly keepOldRights?: boolean;
  /** Keeps only this many replicas, those with the lowest ids. */
  readonly replicas?: number;
  readonly f?: number;
  /** New multiaddrs, by replica id. */
  readonly addresses?: Readonly<Record<number, readonly string[]>>;
  readonly parameters?: Partial<ClusterConfig["parameters"]>;
  /** With "application", `partyOf` of the state machine decides who submits and who reads. */
  readonly clients?: "open" | "listed" | "application";
  readonly reads?: "open" | ClusterConfig["reads"];
  /** Public keys, in hex, to add to the listed clients. `expel` removes keys. */
  readonly admit?: readonly string[];
  readonly expel?: readonly string[];
  /** The keys that approve later reconfigurations. */
  readonly admins?: ClusterConfig["admins"] | "replicas";
  /** The result of `loadRules`. The plan switches to the newest file, or to that of `appVersion`, and names its hash. */
  readonly app?: Application | undefined;
  readonly appVersion?: number;
  /**
   * Adopts every switch of a new cluster that this cluster lacks and can adopt. `parameters` and `appVersion` win.
   * An object also names the rules and the switches that new clusters of the application get.
   */
  readonly upgrade?: boolean | Pick<Goal, "appVersion" | "parameters">;
}

export const GOAL_FIELDS: readonly (keyof Goal)[] = [
  "members",
  "leaving",
  "keepOldRights",
  "replicas",
  "f",
  "addresses",
  "parameters",
  "clients",
  "reads",
  "admit",
  "expel",
  "admins",
  "app",
  "appVersion",
  "upgrade",
];

function withMembers(replicas: readonly ReplicaInfo[], joining: Required<Goal>["members"]): readonly ReplicaInfo[] {
  const next = [...replicas];
  for (const { id, publicKey, networkKey, addresses } of joining.toSorted((a, b) => (a.id ?? 0) - (b.id ?? 0))) {
    if (id === undefined)
      throw invalidOption(
        "members",
        "a member has no replica id; it must be made for this cluster, and not as a founder",
      );
    if (!Number.isSafeInteger(id) || id < 0 || id > next.length)
      throw invalidOption("members", `a member describes replica ${id}, but the next free id is ${next.length}`);
    if (joining.some((other) => other.id === id && other.publicKey !== publicKey))
      throw invalidOption("members", `two members both describe replica ${id}; each needs its own id`);
    next[id] = { id: replicaId(id), publicKey, networkKey, addresses };
  }
  return next;
}

/**
 * Only readers get results, so admitting all clients would let no new client connect while reading stays listed. A
 * cluster that stops admitting by party lets those read who may submit, because it may have no `mayRead`. A cluster
 * that begins to list its clients does the same, unless it already restricts reading.
 */
function readsOf(current: ClusterConfig["reads"], byParty: boolean, { reads, clients }: Goal): ClusterConfig["reads"] {
  if (reads !== undefined) return reads === "open" ? undefined : reads;
  if (clients === "application" || (clients === "listed" && (byParty || current === undefined))) return clients;
  return clients === "open" && (current === "listed" || byParty) ? undefined : current;
}

/** @throws AdminError unless an approved version follows the current one directly. Its `upgrade` expects that state. */
function rulesOf(current: Approval, { app, appVersion }: Goal): Approval {
  if (app === undefined) {
    if (current.appHash !== undefined && (appVersion ?? current.appVersion) !== current.appVersion)
      throw invalidOption("app", "this cluster runs rules files, so the plan needs the folder with the new one");
    return appVersion === undefined ? {} : { appVersion };
  }
  const approval = approvalOf(app, appVersion);
  const held = current.appVersion ?? oldestVersionOf(app);
  const wanted = approval.appVersion;
  if (wanted > held + 1)
    throw invalidOption("app", `the cluster has version ${held}; switch to ${held + 1} first, with --app-version`);
  if (wanted <= (current.appVersion ?? 1) && approval.appHash !== current.appHash)
    throw invalidOption("app", `the cluster has run version ${wanted} already; build a higher version for new rules`);
  return approval;
}

/**
 * Returns the configuration of the epoch after `current`.
 * @throws AdminError for an invalid option, and NarsesError CONFIG_INVALID for a return to old rules.
 */
export function nextConfig({ moved, reads: currentReads, ...current }: ClusterConfig, goal: Goal): ClusterConfig {
  const joining = goal.members ?? [];
  const currentReplicas = current.replicas.map((replica) => ({
    ...replica,
    addresses: moved?.[replica.id] ?? replica.addresses,
  }));
  const members = withMembers(currentReplicas, joining).slice(0, goal.replicas);
  if (goal.replicas !== undefined && members.length !== goal.replicas)
    throw invalidOption("replicas", `the cluster has only ${members.length} replicas; add members to get more`);
  requireReplicas("addresses", Object.keys(goal.addresses ?? {}).map(Number), members);
  const unlisted = goal.expel?.find((key) => !current.clientKeys.includes(key));
  if (unlisted !== undefined) {
    const advice = ". This cluster lists no clients; to shut a key out, plan --clients listed, and --admit the others";
    throw invalidOption(
      "expel",
      `no admitted client has this key: ${unlisted}${current.clients === "open" ? advice : ""}`,
    );
  }
  const replicas = members.map((one) => ({ ...one, addresses: goal.addresses?.[one.id] ?? one.addresses }));
  const expelled = [...(goal.expel ?? []), ...(goal.leaving ?? []).flatMap(clientKeysOf)];
  const keys = [...current.clientKeys.filter((key) => !expelled.includes(key)), ...(goal.admit ?? [])];
  const { admins, ...rest } = { ...current, admins: goal.admins ?? current.admins };
  const reads = readsOf(currentReads, current.parameters.admitsByParty === true, goal);
  const clients = goal.clients === "application" ? "open" : (goal.clients ?? current.clients);
  const chosen = goal.clients && { admitsByParty: goal.clients === "application" };
  if (clients === "listed" || reads === "listed")
    keys.push(...joining.flatMap((member) => ("version" in member ? clientKeysOf(member) : [])));
  const parameters = withParameters(DEFAULT_PARAMETERS, { ...current.parameters, ...chosen, ...goal.parameters });
  refuseOldValues(parameters, current.parameters);
  return {
    ...rest,
    ...(admins !== undefined && admins !== "replicas" && { admins }),
    ...(reads !== undefined && { reads }),
    epoch: epoch(current.epoch + 1),
    replicas,
    f:
      goal.f ??
      (replicas.length === current.replicas.length || traitsOf(current).faults === "crash"
        ? current.f
        : faultsTolerated(replicas.length)),
    ...rulesOf(current, goal),
    clients,
    clientKeys: [...new Set(keys)],
    parameters,
  };
}
