/**
 * Says what is known about the approval of a recovered cluster. Anybody can write a cluster file that names a
 * predecessor, and only the predecessor's file can show who may approve it. So nothing here ever reports an approval.
 */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { readJsonFile } from "@narses/storage/input-file";
import { CLUSTER_FILE_BYTES_MAX } from "@narses/host";
import type { Product } from "../product.ts";

/** "unsigned" means that the `recovery.json` beside the cluster file has no signature. */
export type Approval = "unsigned" | "unchecked";

export function approvalBeside(clusterFile: string): Approval {
  try {
    const path = join(dirname(clusterFile), "recovery.json");
    const { signatures } = readJsonFile(path, CLUSTER_FILE_BYTES_MAX) as { readonly signatures: object };
    return Object.keys(signatures).length === 0 ? "unsigned" : "unchecked";
  } catch {
    return "unchecked"; // `recover verify` explains a missing or damaged file.
  }
}

export function approvalText(clusterFile: string, { name }: Pick<Product, "name">): string {
  const directory = dirname(clusterFile);
  // A home has the cluster file, but not the signatures.
  const hasSignatures = existsSync(join(directory, "recovery.json"));
  const operands = `${hasSignatures ? directory : "DIR_WITH_RECOVERY_JSON"} --cluster OLD_CLUSTER_FILE`;
  return approvalBeside(clusterFile) === "unsigned"
    ? `NOT APPROVED: nobody has signed for this recovery in recovery.json; to sign, run: ${name} recover sign ${operands}`
    : `approval NOT CHECKED: this origin is only the cluster file's claim; run: ${name} recover verify ${operands}`;
}
