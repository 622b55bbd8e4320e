/** Describes a reconfiguration for its signers. */
import {
  clientsChoiceOf,
  PARAMETER_DEFAULTS,
  quorums,
  WITHOUT_VERSION_3,
  type ClusterConfig,
  type Parameters,
  type ReplicaInfo,
} from "@narses/core";
import { approversOf, signersOf, termsOf } from "@narses/client";
import { keysThatCount } from "@narses/host";
import { visible } from "../text.ts";
import { statedWarnings } from "../upgrade/warnings.ts";
import { expiryText } from "./expiry.ts";
import type { PlanStep } from "./plan-file.ts";

const USUAL_LIFETIME_MS = 31 * 86_400_000;

/** An address is the only free text of a plan, and another party has written it. */
const addressesOf = ({ addresses }: ReplicaInfo): string => visible(addresses.join(", "));
/** Abbreviates a key that leaves. A new key is always shown in full, because an attacker can easily match a prefix. */
const short = (key: string): string => `${key.slice(0, 8)}…`;

function replicaLines(current: ClusterConfig, next: ClusterConfig): readonly string[] {
  const lines = next.replicas.flatMap((replica, id) => {
    const before = current.replicas[id];
    if (before === undefined) return [`replica ${id} joins, at ${addressesOf(replica)}, key ${replica.publicKey}`];
    if (before.publicKey !== replica.publicKey)
      return [
        `replica ${id} is replaced by another machine, at ${addressesOf(replica)}, ` +
          `key ${short(before.publicKey)} → ${replica.publicKey}`,
      ];
    return addressesOf(before) === addressesOf(replica)
      ? []
      : [`replica ${id} moves from ${addressesOf(before)} to ${addressesOf(replica)}`];
  });
  return [...lines, ...current.replicas.slice(next.replicas.length).map(({ id }) => `replica ${id} leaves`)];
}

function readsLines(current: ClusterConfig, next: ClusterConfig): readonly string[] {
  if (current.reads === next.reads) return [];
  const effect =
    next.reads === undefined
      ? "ANYBODY who reaches a replica can then read all blocks and the whole state"
      : "other keys can then neither read nor submit";
  return [`reads: ${current.reads ?? "open"} → ${next.reads ?? "open"}; ${effect}`];
}

function otherLines(current: ClusterConfig, next: ClusterConfig): readonly string[] {
  const names = Object.keys({ ...current.parameters, ...next.parameters }) as (keyof Parameters)[];
  const valueOf = ({ parameters }: ClusterConfig, name: keyof Parameters): string =>
    String(parameters[name] ?? PARAMETER_DEFAULTS[name]);
  const changed = names
    .filter((name) => valueOf(current, name) !== valueOf(next, name))
    .map((name) => `parameters.${name}: ${valueOf(current, name)} → ${valueOf(next, name)}`);
  const admitted = next.clientKeys
    .filter((key) => !current.clientKeys.includes(key))
    .map((key) => `client ${key} is admitted`);
  const expelled = current.clientKeys
    .filter((key) => !next.clientKeys.includes(key))
    .map((key) => `client ${key} is no longer admitted`);
  const [before, after] = [current, next].map(clientsChoiceOf);
  const who = before === after ? [] : [`clients: ${before} → ${after}`];
  const { keys, needed } = approversOf(next);
  const rules =
    current.appVersion === next.appVersion
      ? []
      : [`state machine version: ${current.appVersion ?? "initial"} → ${next.appVersion}`];
  const file =
    current.appHash === next.appHash
      ? []
      : [`rules file: ${next.appHash ?? "none"}; sign only if your own \`narses build\` prints this hash`];
  const whose = next.admins === undefined ? "replicas" : ["administrators:", ...keys].join("\n    ");
  const admins = `later reconfigurations need signatures from ${needed} of ${keys.length} ${whose}`;
  const access = [...who, ...readsLines(current, next), ...admitted, ...expelled];
  return [
    ...rules,
    ...file,
    ...changed,
    ...access,
    ...(JSON.stringify(current.admins) === JSON.stringify(next.admins) ? [] : [admins]),
  ];
}

/** Names the consequences that a signer might not expect. */
function cautionLines(current: ClusterConfig, next: ClusterConfig): readonly string[] {
  if (current.replicas.length === 1 && next.replicas.length === 2)
    return ["warning: if replica 1 is lost during this step, the cluster needs a recovery; run `snapshot save` first"];
  const isLeaving = current.replicas.some(({ id, publicKey }) => next.replicas[id]?.publicKey !== publicKey);
  if (!isLeaving) return [];
  const keepsClients = next.clients === "listed" && current.clientKeys.every((key) => next.clientKeys.includes(key));
  return [
    "note: a plan changes no rights within the application, so a new party gets none from it",
    ...(keepsClients
      ? ["note: this step expels no client key, so the clients of the party that leaves can still submit"]
      : []),
  ];
}

export interface ShownStep extends PlanStep {
  /** True for a later step that the replicas do not tie to its plan's earlier one. */
  readonly isUntied?: boolean;
}

/** Names the unusual terms of a step. */
function termLines({ change, isUntied = false }: ShownStep): readonly string[] {
  const { failsTimers, expiresAtMs = Infinity } = termsOf(change);
  const isLasting = expiresAtMs > Date.now() + USUAL_LIFETIME_MS;
  return [
    ...(failsTimers === true ? ["warning: pending timers that the new rules refuse are meant to fail"] : []),
    ...(isLasting ? ["warning: your signature can be used for more than 31 days, unless you withdraw it"] : []),
    ...(isUntied ? [`warning: under this cluster's old rules, ${WITHOUT_VERSION_3}`] : []),
  ];
}

/** Describes how many crashed and Byzantine replicas the cluster tolerates. */
function toleranceText({ replicas: { length: n }, f }: ClusterConfig): string {
  const { strong } = quorums(n, f);
  return `n = ${n}, f = ${f}: ${strong} must run, ${n - strong} may be down, ${f} may be Byzantine`;
}

export interface Approvals {
  readonly have: readonly string[];
  readonly needed: number;
  /** The joining replicas whose new keys have not signed yet. The field names appear in the JSON output. */
  readonly newcomers: readonly number[];
  /** The number of signatures still missing from new administrators, who must prove that they hold their keys. */
  readonly successors: number;
}

/** Returns which signatures the plan has and which are missing. */
export function approvalsOf(current: ClusterConfig, { clusterId, next, change }: PlanStep): Approvals {
  const signers = signersOf(clusterId, change);
  const { keys, needed } = approversOf(current);
  const old = new Set(current.replicas.map(({ publicKey }) => publicKey));
  const newcomers = next.replicas
    .filter(({ publicKey }) => !old.has(publicKey) && !signers.includes(publicKey))
    .map(({ id }) => Number(id));
  const admins = JSON.stringify(current.admins) === JSON.stringify(next.admins) ? undefined : next.admins;
  const successors =
    admins === undefined
      ? 0
      : Math.max(0, admins.threshold - admins.keys.filter((key) => signers.includes(key)).length);
  return { have: keys.filter((key) => signers.includes(key)), needed, newcomers, successors };
}

/** Returns whether a plan needs this key: as an approver, as a joining replica or as a new administrator. */
export const countsFor = (current: ClusterConfig, { next }: PlanStep, key: string): boolean =>
  keysThatCount(current, next).has(key);

/** Lists what differs between two configurations. */
export const changeLines = (current: ClusterConfig, next: ClusterConfig): readonly string[] => [
  ...replicaLines(current, next),
  ...otherLines(current, next),
];

export const newAdminsText = (missing: number): string =>
  `${missing} more of the new administrators must sign, to prove that they hold their keys`;

export function planText(current: ClusterConfig, step: ShownStep): string {
  const { next } = step;
  const { have, needed, newcomers, successors } = approvalsOf(current, step);
  const lines = [
    ...changeLines(current, next),
    ...cautionLines(current, next),
    ...termLines(step),
    ...statedWarnings({ current, next }).map((warning) => `warning: ${warning}`),
  ];
  return [
    `epoch ${current.epoch} → ${next.epoch}`,
    ...(changeLines(current, next).length === 0 ? ["  nothing changes"] : []),
    ...lines.map((line) => `  ${line}`),
    `  before  ${toleranceText(current)}`,
    `  after   ${toleranceText(next)}`,
    `  expires ${expiryText(step)}`,
    `signed by ${have.length} of the ${needed} that are needed` +
      (newcomers.length === 0 ? "" : `; the new key of replica ${newcomers.join(", ")} has to sign too`),
    ...(successors === 0 ? [] : [newAdminsText(successors)]),
  ].join("\n");
}
