/** Builds the complete next configuration from the options of `cluster plan`. */
import {
  DEFAULT_PARAMETERS,
  epoch,
  faultsTolerated,
  replicaId,
  withParameters,
  traitsOf,
  type ClusterConfig,
  type ReplicaInfo,
} from "@narses/core";
import { clientKeysOf, loadMember } from "@narses/host";
import { usage } from "../failure.ts";
import { readJsonFile } from "../json-file.ts";
import { pair, settingsOf } from "../parameter-settings.ts";

export interface PlanFlags {
  readonly member?: readonly string[];
  readonly replicas?: number;
  readonly f?: number;
  readonly address?: readonly string[];
  readonly set?: readonly string[];
  readonly clients?: "open" | "listed";
  readonly reads?: "open" | ClusterConfig["reads"];
  readonly admit?: readonly string[];
  readonly expel?: readonly string[];
  readonly admins?: string;
  readonly appVersion?: number;
}

/** A replica that joins, with the client keys of its party. */
interface Joining {
  readonly file: string;
  readonly replica: ReplicaInfo;
  readonly clientKeys: readonly string[];
}

/** Reads the signed file of `member new`, or the plain entry that `cluster member` writes. */
async function readJoining(file: string): Promise<Joining> {
  let json: ReplicaInfo;
  try {
    json = (readJsonFile(file) ?? {}) as ReplicaInfo;
  } catch (error) {
    throw usage(
      `--member ${file}: ${error instanceof Error ? error.message : String(error)}; \`member new\` writes the file`,
      "member",
    );
  }
  if (!Object.hasOwn(json, "version")) return { file, replica: json, clientKeys: [] };
  const member = await loadMember(file);
  const { id, publicKey, networkKey, addresses } = member;
  if (id === undefined)
    throw usage(
      `--member ${file}: it is a founder's file; its party must run \`member new\` with --cluster and --as`,
      "member",
    );
  return { file, replica: { id: replicaId(id), publicKey, networkKey, addresses }, clientKeys: clientKeysOf(member) };
}

function withMembers(replicas: readonly ReplicaInfo[], joining: readonly Joining[]): readonly ReplicaInfo[] {
  const next = [...replicas];
  for (const { file, replica } of joining.toSorted((a, b) => a.replica.id - b.replica.id)) {
    const { id } = replica;
    if (!Number.isSafeInteger(id) || id < 0 || id > next.length)
      throw usage(
        `--member ${file}: the file describes replica ${id}, but the next free id is ${next.length}`,
        "member",
      );
    const rival = joining.find((other) => other.replica.id === id && other.replica.publicKey !== replica.publicKey);
    if (rival !== undefined)
      throw usage(`--member ${file} and ${rival.file} both describe replica ${id}; each needs its own id`, "member");
    next[id] = replica;
  }
  return next;
}

/** Parses `--admins`, which is THRESHOLD:KEY,KEY,… or "replicas". */
function adminsOf(text: string): ClusterConfig["admins"] {
  if (text === "replicas") return undefined;
  const [, threshold, keys] = /^(\d+):(.+)$/.exec(text) ?? [];
  if (threshold === undefined || keys === undefined)
    throw usage(
      `--admins ${text}: expected the number of required signatures and then the keys, such as 2:KEY,KEY,KEY, ` +
        `or the word "replicas"`,
      "admins",
    );
  return { threshold: Number(threshold), keys: keys.split(",") };
}

/** Only readers get results, so `--clients open` would let no new client connect while reading stays listed. */
function readsOf(current: ClusterConfig["reads"], { reads, clients }: PlanFlags): ClusterConfig["reads"] {
  if (reads !== undefined) return reads === "open" ? undefined : reads;
  return clients === "open" && current === "listed" ? undefined : current;
}

/**
 * Returns the configuration of the epoch after `current`.
 * @throws CommandError for an invalid option.
 */
export async function nextConfig(
  { moved, reads: currentReads, ...current }: ClusterConfig,
  flags: PlanFlags,
): Promise<ClusterConfig> {
  const joining = await Promise.all((flags.member ?? []).map(readJoining));
  const currentReplicas = current.replicas.map((replica) => ({
    ...replica,
    addresses: moved?.[replica.id] ?? replica.addresses,
  }));
  const members = withMembers(currentReplicas, joining).slice(0, flags.replicas);
  if (flags.replicas !== undefined && members.length !== flags.replicas)
    throw usage(
      `--replicas ${flags.replicas}: the cluster has only ${members.length} replicas; add more with \`--member\``,
      "replicas",
    );
  const moves = new Map((flags.address ?? []).map((text) => pair("address", text)));
  const unknownId = [...moves.keys()].find((id) => !members.some((replica) => String(replica.id) === id));
  if (unknownId !== undefined)
    throw usage(`--address ${unknownId}=…: the replica ids are 0 to ${members.length - 1}`, "address");
  const unlisted = flags.expel?.find((key) => !current.clientKeys.includes(key));
  if (unlisted !== undefined) throw usage(`--expel ${unlisted}: no admitted client has this key`, "expel");
  const replicas = members.map((replica) => {
    const address = moves.get(String(replica.id));
    return address === undefined ? replica : { ...replica, addresses: address.split(",") };
  });
  const keys = [...current.clientKeys.filter((key) => !(flags.expel ?? []).includes(key)), ...(flags.admit ?? [])];
  const { admins, ...rest } = { ...current, ...(flags.admins !== undefined && { admins: adminsOf(flags.admins) }) };
  const reads = readsOf(currentReads, flags);
  const clients = flags.clients ?? current.clients;
  if (clients === "listed" || reads === "listed") keys.push(...joining.flatMap(({ clientKeys }) => clientKeys));
  return {
    ...rest,
    ...(admins !== undefined && { admins }),
    ...(reads !== undefined && { reads }),
    epoch: epoch(current.epoch + 1),
    replicas,
    f:
      flags.f ??
      (replicas.length === current.replicas.length || traitsOf(current).faults === "crash"
        ? current.f
        : faultsTolerated(replicas.length)),
    ...(flags.appVersion !== undefined && { appVersion: flags.appVersion }),
    clients,
    clientKeys: [...new Set(keys)],
    parameters: withParameters(DEFAULT_PARAMETERS, { ...current.parameters, ...settingsOf(flags.set ?? []) }),
  };
}
