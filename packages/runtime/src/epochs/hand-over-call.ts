/**
 * Defines and answers the call `hand-over`, with which a leaving replica gives its blocks to a member. The leaving
 * replica calls, because members do not link to it any more. Each answer lists all that it owes, so a lost call does
 * no harm. Its blocks are verified like those of any donor. `archive --restore` makes the same call, with the key of a
 * present or former replica.
 */
import { FRAME_BYTES_MAX, fromHex, type ClientConnection, type Digest } from "@narses/core";
import { pageOfLinks } from "@narses/client";
import { DOMAIN } from "@narses/wire";
import * as z from "zod";
import { CallError } from "../base/call-error.ts";
import { BACKFILL_WINDOW } from "../limits.ts";
import type { ReplicaParts } from "../parts.ts";
import type { Backfill, Refused } from "../transfer/backfill.ts";
import type { BlockRequest } from "../transfer/block-donors.ts";
import { holdingsSchema, type Holdings } from "../transfer/holdings.ts";
import type { Pruner } from "../transfer/pruner.ts";

export const HAND_OVER_CALL = "hand-over";

export interface HandOverAnswer {
  readonly holdings: Holdings;
  readonly requests: readonly BlockRequest[];
  /** The first page of the links after the epoch that the caller has named. */
  readonly links: readonly Uint8Array[];
  /** How many blocks of this caller have failed their check, and why the last one did. */
  readonly refused?: Refused | undefined;
}

const whole = z.int().min(0);
const bytes = z.instanceof(Uint8Array);
const request = z.object({ seq: whole, offset: whole });
/** Proves the key that `replica` had in `epoch`. `after` is the last epoch that the caller knows. */
const greeting = z.object({
  epoch: whole,
  replica: whole,
  signature: bytes,
  after: whole,
  restores: z.boolean().optional(),
});
const delivery = z.object({
  parts: z.array(request.extend({ size: whole.max(FRAME_BYTES_MAX), bytes })).max(BACKFILL_WINDOW),
});
const question = z.union([greeting, delivery]);

export const handOverAnswer: z.ZodType<HandOverAnswer> = z.object({
  holdings: holdingsSchema,
  requests: z.array(request).max(BACKFILL_WINDOW),
  links: z.array(bytes),
  refused: z.object({ count: whole, problem: z.string() }).optional(),
});

/** Returns what a leaving replica signs. It names the member, which therefore cannot use the signature elsewhere. */
export const handOverSigningInput = (clusterId: Digest, networkKey: string): Uint8Array =>
  Uint8Array.from([...DOMAIN.handOver, ...fromHex(clusterId), ...fromHex(networkKey)]);

type Parts = Pick<ReplicaParts, "self" | "cluster" | "clusterId" | "epochs" | "verifyingKey">;

/** Returns the caller's name for the log. @throws CallError unless it has the key of a replica. */
function identify(parts: Parts, { epoch, replica, signature, restores }: z.infer<typeof greeting>): string {
  const { self, cluster, clusterId, epochs, verifyingKey } = parts;
  const key = epochs?.of(epoch)?.cluster.replicas[replica]?.publicKey;
  const hasLeft = epoch < cluster.epoch && key !== cluster.replicas[replica]?.publicKey;
  if (key === undefined || !(hasLeft || restores === true))
    throw new CallError("UNAVAILABLE", `this replica does not know that replica ${replica} has left; ask again soon`);
  const signed = handOverSigningInput(clusterId, cluster.replicas[self]?.networkKey ?? "");
  if (!verifyingKey(fromHex(key)).verify(signed, signature))
    throw new CallError("SIGNATURE_INVALID", `the call is not signed by replica ${replica} of epoch ${epoch}`);
  return `${replica} (${hasLeft ? "retired " : ""}key ${key.slice(0, 16)})`;
}

export function createHandOverCall(
  parts: Parts,
  {
    backfill,
    pruner,
  }: { readonly backfill: Pick<Backfill, "exchange" | "refusedFrom">; readonly pruner: Pick<Pruner, "holdings"> },
): (params: unknown, connection: ClientConnection) => HandOverAnswer {
  const names = new WeakMap<ClientConnection, string>();
  return (params, connection) => {
    const asked = question.parse(params);
    const name = names.get(connection) ?? ("signature" in asked ? identify(parts, asked) : undefined);
    if (name === undefined) throw new CallError("NOT_ALLOWED", "a leaving replica must prove its key first");
    names.set(connection, name);
    const refused = backfill.refusedFrom(name);
    return {
      holdings: pruner.holdings,
      requests: backfill.exchange(name, "parts" in asked ? asked.parts : []),
      links: "after" in asked ? pageOfLinks(parts.epochs, asked.after) : [],
      ...(refused && { refused }),
    };
  };
}
