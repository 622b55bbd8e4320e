/** Tells those who plan and sign a reconfiguration what it would break in a service. */
import { plural, replicaState, usage, type Product } from "@narses/cli";
import { NarsesError } from "@narses/core";
import { behavioursOf } from "../machine/behaviours.ts";
import { LEASE_LAG_MS_MAX, LEASES } from "../machine/leases.ts";
import type { Service } from "./service.ts";

type Review = NonNullable<Product["reviewChange"]>;
type Reader = NonNullable<Parameters<Review>[2]>;

/** The review stops counting here, because each lease comes with a proof. */
const LEASES_COUNTED = 100;

/** Without a checkpoint, a proven read would order empty operations to make one. */
async function hasCheckpoint(client: Reader): Promise<boolean> {
  const answers = await Promise.allSettled(client.status().connected.map((replica) => replicaState(client, replica)));
  const holders = answers.filter((answer) => answer.status === "fulfilled" && answer.value.stableSeq > 0);
  return holders.length > client.epochs.current.cluster.f;
}

/** The count is proven, but may be stale. It therefore names its block, and never replaces the warning. */
async function countText(noun: string, client: Reader | undefined): Promise<string> {
  const unknown = `The ${noun}s could not be counted, which needs a checkpoint and the right to read`;
  if (client === undefined || !(await hasCheckpoint(client))) return unknown;
  const proven = await client.readRange({ prefix: LEASES, limit: LEASES_COUNTED }).catch((error: unknown) => {
    if (!(error instanceof NarsesError)) throw error;
  });
  if (proven === undefined) return unknown;
  const { length } = proven.entries;
  return `After block ${proven.seq}, the service had ${length < LEASES_COUNTED ? "" : "at least "}${plural(length, noun)}`;
}

export function changeReviewOf({ ownedLease }: Service): Review {
  return async (current, next, client) => {
    const oldGateways = "a gateway of an earlier release cannot run the new rules, so upgrade every gateway first";
    const oldBackups = "an older backup restores the old rules, so take a new one after the switch";
    const { appVersion: version = 1 } = current;
    const { appVersion: nextVersion = 1 } = next;
    if (behavioursOf({ version }).knowsGrants) return nextVersion > version ? [oldGateways, oldBackups] : [];
    if (!behavioursOf({ version: nextVersion }).hasLastingTimers) {
      const addsBudget = current.parameters.workMax === undefined && next.parameters.workMax !== undefined;
      const problem = "under version 1 of the rules, a timer that exceeds workMax stays dead";
      if (addsBudget) throw usage(`${problem}. Plan with --upgrade, which also switches the rules`, "set");
      return [];
    }
    const warnings = [
      oldGateways,
      `a gateway whose clock is more than ${LEASE_LAG_MS_MAX / 60_000} minutes ahead can no longer create or renew ` +
        "leases and sessions",
      oldBackups,
    ];
    if (ownedLease === undefined) return warnings;
    const ownerless =
      `${ownedLease}s from before the switch have no owner, so nobody can renew them once there are grants. ` +
      `Restart their clients before you add grants. ${await countText(ownedLease, client)}`;
    return [...warnings, ownerless];
  };
}
