/**
 * Reads and writes a plan file, which holds the next configuration and the signatures collected so far. The file passes
 * from signer to signer, and may be reformatted on the way.
 */
import { readFileSync } from "node:fs";
import { fromHex, toHex, type ClusterConfig, type Digest } from "@narses/core";
import { changeTo, termsOf, withExpiry, type ClusterChange } from "@narses/client";
import { writeSynced } from "@narses/storage";
import * as z from "zod";
import { CommandError, EXIT } from "../failure.ts";

export const signatureList: z.ZodType<{ key: string; signature: string }[]> = z.array(
  z.strictObject({ key: z.string().regex(/^[0-9a-f]{64}$/), signature: z.string().regex(/^[0-9a-f]{128}$/) }),
);
const schema = z.strictObject({
  clusterId: z.string().regex(/^[0-9a-f]{64}$/),
  next: z.record(z.string(), z.unknown()),
  /** The signatures cover it. A plan without it, such as every plan of release 0.2, never expires. */
  expires: z.iso
    .datetime()
    .refine((text) => Date.parse(text) >= 0, "must not be before 1970")
    .optional(),
  signatures: signatureList,
  trial: signatureList.default([]),
});

export interface Plan {
  readonly clusterId: Digest;
  readonly next: ClusterConfig;
  readonly change: ClusterChange;
  /** The authorisation of the preflight check, signed by the same keys. The file stores it as `trial`. */
  readonly preflight: ClusterChange;
}

export function writePlan(file: string, { clusterId, next, change, preflight }: Plan): void {
  const { genesis: _genesis, moved: _moved, ...config } = next;
  const written = ({ signatures }: ClusterChange): unknown =>
    signatures.map(({ key, signature }) => ({ key, signature: toHex(signature) }));
  const { expiresAtMs } = termsOf(change);
  const expires = expiresAtMs === undefined ? undefined : new Date(expiresAtMs).toISOString();
  const json = { clusterId, expires, next: config, signatures: written(change), trial: written(preflight) };
  writeSynced(file, `${JSON.stringify(json, undefined, 2)}\n`);
}

/** @throws CommandError PLAN_INVALID that says what is wrong with the file. */
export async function readPlan(file: string): Promise<Plan> {
  const invalid = (problem: string): CommandError =>
    new CommandError("PLAN_INVALID", EXIT.setup, `${file}: ${problem}; create a plan file with \`cluster plan\``, {
      file,
    });
  let json: unknown;
  try {
    json = JSON.parse(readFileSync(file, "utf8").replace(/^\uFEFF/, ""));
  } catch (error) {
    throw invalid(error instanceof Error ? error.message : String(error));
  }
  const parsed = schema.safeParse(json);
  if (!parsed.success) throw invalid(z.prettifyError(parsed.error));
  const { parseCluster, trialOf } = await import("@narses/replica");
  const next = parseCluster(parsed.data.next, file);
  const read = (list: z.infer<typeof signatureList>): ClusterChange["signatures"] =>
    list.map(({ key, signature }) => ({ key, signature: fromHex(signature) }));
  const { clusterId, expires, signatures, trial } = parsed.data;
  const unlimited = changeTo(next, read(signatures));
  const change = expires === undefined ? unlimited : withExpiry(unlimited, Date.parse(expires));
  return { clusterId: clusterId as Digest, next, change, preflight: trialOf(next, read(trial)) };
}
