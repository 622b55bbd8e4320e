/** Reads and writes the file that carries a decision to abandon an operation from signer to signer. */
import type { ClusterChange } from "@narses/client";
import { parseAbandonment, type Abandonment } from "@narses/client/internal";
import { fromHex, toHex, type Digest } from "@narses/core";
import { writeSynced } from "@narses/storage";
import * as z from "zod";
import { signatureList } from "../change/plan-file.ts";
import { CommandError, EXIT } from "../failure.ts";
import { readJsonFile } from "../json-file.ts";

const schema = z.strictObject({ clusterId: z.string(), decision: z.string(), signatures: signatureList });

export function writeDecision(file: string, clusterId: Digest, { config, signatures }: ClusterChange): void {
  const written = signatures.map(({ key, signature }) => ({ key, signature: toHex(signature) }));
  writeSynced(file, `${JSON.stringify({ clusterId, decision: config, signatures: written }, undefined, 2)}\n`);
}

/** @throws CommandError PLAN_INVALID if the file holds no decision for this cluster. */
export function readDecision(
  file: string,
  clusterId: Digest,
): { readonly change: ClusterChange; readonly abandonment: Abandonment } {
  const invalid = (problem: string): CommandError =>
    new CommandError("PLAN_INVALID", EXIT.setup, `${file}: ${problem}; create it with \`cluster abandon plan\``, {
      file,
    });
  let json: unknown;
  try {
    json = readJsonFile(file);
  } catch (error) {
    throw invalid(error instanceof Error ? error.message : String(error));
  }
  const { data } = schema.safeParse(json);
  const abandonment = data && parseAbandonment({ config: data.decision });
  if (data === undefined || abandonment === undefined) throw invalid("this is not a decision to abandon an operation");
  if (data.clusterId !== clusterId) throw invalid(`it is for cluster ${data.clusterId}, but yours is ${clusterId}`);
  const signatures = data.signatures.map(({ key, signature }) => ({ key, signature: fromHex(signature) }));
  return { change: { config: data.decision, signatures }, abandonment };
}
