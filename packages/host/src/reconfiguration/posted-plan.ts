/** Defines the form in which a plan travels to and from a replica's mailbox. Replicas and approvers both check it. */
import { toHex, type ClusterConfig, type Digest } from "@narses/core";
import {
  approversOf,
  configDigestOf,
  parseClusterFile,
  planProblem,
  signersOf,
  termsOf,
  type ClusterChange,
  type Epochs,
} from "@narses/client";
import { sha256 } from "@narses/crypto";
import { trialOf } from "./preflight.ts";

type Signatures = ClusterChange["signatures"];

/** `config` is the signed text of a step. `trial` holds the signatures that allow its preflight check. */
export interface PostedStep extends ClusterChange {
  readonly trial: Signatures;
}

/** A step, with the configurations before and after it. */
export interface ReadStep extends PostedStep {
  readonly current: ClusterConfig;
  readonly next: ClusterConfig;
}

/** Returns a plan's ID. It covers all that the approvers sign, and it is too long to be forged. */
export const planIdOf = (clusterId: Digest, steps: readonly Pick<ClusterChange, "config">[]): string =>
  toHex(sha256(new TextEncoder().encode(JSON.stringify([clusterId, ...steps.map(({ config }) => config)]))));

/** Returns the keys whose signatures a step can use: approvers, joining replicas and new administrators. */
export function keysThatCount(current: ClusterConfig, next: ClusterConfig): ReadonlySet<string> {
  const old = new Set(current.replicas.map(({ publicKey }) => publicKey));
  const joining = next.replicas.map(({ publicKey }) => publicKey).filter((key) => !old.has(key));
  return new Set([...approversOf(current).keys, ...joining, ...(next.admins?.keys ?? [])]);
}

/**
 * Parses the steps, and leaves out their signatures. Returns undefined if the epoch before them is unknown.
 * @throws NarsesError CONFIG_INVALID, or RangeError if the steps are not one plan.
 */
export function readSteps(epochs: Epochs, steps: readonly PostedStep[]): readonly ReadStep[] | undefined {
  const read: ReadStep[] = [];
  for (const { config } of steps) {
    const next = parseClusterFile(termsOf({ config }).config);
    const current = read.at(-1)?.next ?? epochs.of(next.epoch - 1)?.cluster;
    if (current === undefined) return undefined;
    read.push({ config, signatures: [], trial: [], current, next });
  }
  const problem = planProblem(read);
  if (problem !== undefined) throw new RangeError(`the plan is invalid, because ${problem}`);
  return read;
}

/** Adds the valid signatures in `offered`. It checks at most one for each key that counts and has none yet. */
export function withSignatures(clusterId: Digest, step: ReadStep, offered: PostedStep | undefined): ReadStep {
  const keys = keysThatCount(step.current, step.next);
  const merged = (config: string, own: Signatures, others: Signatures = []): Signatures => {
    const fresh = new Map(others.filter(({ key }) => keys.has(key)).map((one) => [one.key, one]));
    for (const { key } of own) fresh.delete(key);
    const valid = signersOf(clusterId, { config, signatures: [...fresh.values()] });
    return [...own, ...[...fresh.values()].filter(({ key }) => valid.includes(key))];
  };
  return {
    ...step,
    signatures: merged(step.config, step.signatures, offered?.signatures),
    trial: merged(trialOf(step.next).config, step.trial, offered?.trial),
  };
}

export const postedOf = (steps: readonly PostedStep[]): readonly PostedStep[] =>
  steps.map(({ config, signatures, trial }) => ({ config, signatures, trial }));

/** A plan is applied when each of its epochs has begun as it says. It has lost when one has begun otherwise. */
export type Fate = { readonly state: "applied" } | { readonly state: "open" | "lost"; readonly step: number };

export function fateOf(epochs: Epochs, steps: readonly { readonly next: ClusterConfig }[]): Fate {
  for (const [step, { next }] of steps.entries()) {
    const begun = epochs.of(next.epoch)?.cluster;
    if (begun === undefined) return { state: "open", step };
    if (configDigestOf(begun) !== configDigestOf(next)) return { state: "lost", step };
  }
  return { state: "applied" };
}
