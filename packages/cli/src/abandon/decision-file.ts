/** Reads and writes the file that carries a decision to abandon an operation from signer to signer. */
import { parseAbandonment, type Abandonment, type AbandonRequest, type ClusterChange } from "@narses/client";
import { fromHex, toHex, type Digest } from "@narses/core";
import { writeSynced } from "@narses/storage";
import * as z from "zod";
import { PLAN_FILE_BYTES_MAX, signatureList } from "@narses/admin";
import { readJsonFile } from "@narses/storage/input-file";
import { CommandError, EXIT } from "../failure.ts";

const schema = z.strictObject({
  clusterId: z.string(),
  decision: z.string(),
  signatures: signatureList,
  override: z.strictObject({ replicas: z.array(z.int().min(0)).min(1), signatures: signatureList }).optional(),
});

type Written = z.infer<typeof signatureList>;

const encode = (signatures: ClusterChange["signatures"]): Written =>
  signatures.map(({ key, signature }) => ({ key, signature: toHex(signature) }));
const decode = (signatures: Written): ClusterChange["signatures"] =>
  signatures.map(({ key, signature }) => ({ key, signature: fromHex(signature) }));

export function writeDecision(file: string, clusterId: Digest, { decision, override }: AbandonRequest): void {
  const json = {
    clusterId,
    decision: decision.config,
    signatures: encode(decision.signatures),
    override: override && { ...override, signatures: encode(override.signatures) },
  };
  writeSynced(file, `${JSON.stringify(json, undefined, 2)}\n`);
}

/** @throws CommandError PLAN_INVALID if the file holds no decision for this cluster. */
export function readDecision(
  file: string,
  clusterId: Digest,
): { readonly request: AbandonRequest; readonly abandonment: Abandonment } {
  const invalid = (problem: string): CommandError =>
    new CommandError("PLAN_INVALID", EXIT.setup, `${file}: ${problem}; create it with \`cluster abandon plan\``, {
      file,
    });
  let json: unknown;
  try {
    json = readJsonFile(file, PLAN_FILE_BYTES_MAX);
  } catch (error) {
    throw invalid(error instanceof Error ? error.message : String(error));
  }
  const { data } = schema.safeParse(json);
  const abandonment = data && parseAbandonment({ config: data.decision });
  if (data === undefined || abandonment === undefined) throw invalid("this is not a decision to abandon an operation");
  if (data.clusterId !== clusterId) throw invalid(`it is for cluster ${data.clusterId}, but yours is ${clusterId}`);
  const decision = { config: data.decision, signatures: decode(data.signatures) };
  const override = data.override && { ...data.override, signatures: decode(data.override.signatures) };
  return { request: { decision, ...(override && { override }) }, abandonment };
}
