/** Remembers beside a key file for which successors the key has signed, because two approved ones are two histories. */
import { appendFile, readFile } from "node:fs/promises";
import type { RecoveryApproval } from "@narses/host";
import { usage } from "../failure.ts";

const fileOf = (keyFile: string): string => `${keyFile}.successors`;

async function successorsOf(keyFile: string, { origin }: RecoveryApproval): Promise<readonly string[]> {
  const prefix = `${origin.cluster} `;
  const lines = (await readFile(fileOf(keyFile), "utf8").catch(() => "")).split("\n");
  return lines.filter((line) => line.startsWith(prefix)).map((line) => line.slice(prefix.length));
}

/** @throws CommandError USAGE if this would be the key's first signature for a further successor of one cluster. */
export async function refuseSecondSuccessor(keyFile: string, approval: RecoveryApproval): Promise<void> {
  const signed = await successorsOf(keyFile, approval);
  if (signed.length === 0 || signed.includes(approval.clusterId)) return;
  throw usage(
    `this key has signed for the successor ${signed.join(" and ")}, and two approved successors are two histories. ` +
      "If that one will never run, add --second-successor",
    "second-successor",
  );
}

/** Records a signature, and returns a warning if it cannot. The key may lie on a medium that cannot be written. */
export async function recordSuccessor(keyFile: string, approval: RecoveryApproval): Promise<readonly string[]> {
  const { origin, clusterId } = approval;
  if ((await successorsOf(keyFile, approval)).includes(clusterId)) return [];
  try {
    await appendFile(fileOf(keyFile), `${origin.cluster} ${clusterId}\n`, { flush: true });
    return [];
  } catch {
    return [`${fileOf(keyFile)} cannot be written, so nothing will stop you from signing for a second successor`];
  }
}
