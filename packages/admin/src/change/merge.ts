/** Merges the copies of one plan that its approvers have signed in parallel. */
import { signersOf, type ClusterChange } from "@narses/client";
import { AdminError, type Digest } from "@narses/core";
import { readPlan, type PlanStep, type Plan } from "./plan-file.ts";

/** Keeps one valid signature for each key, so that a bad copy cannot displace a good signature. */
function merged(clusterId: Digest, own: ClusterChange, other: ClusterChange): ClusterChange {
  const valid = [...own.signatures, ...other.signatures].filter(
    (signature) => signersOf(clusterId, { config: own.config, signatures: [signature] }).length > 0,
  );
  return { ...own, signatures: [...new Map(valid.map((signature) => [signature.key, signature])).values()] };
}

const textOf = (steps: Plan): string =>
  JSON.stringify(steps.map(({ clusterId, change }) => [clusterId, change.config]));

/**
 * Reads the plan in `file`, with the signatures of all `copies` added.
 * @throws AdminError PLAN_INVALID if a copy is another plan, or holds a signature that was made for another plan.
 */
export async function readMerged(file: string, copies: readonly string[]): Promise<Plan> {
  let steps = await readPlan(file);
  for (const path of copies) {
    const refuse = (problem: string): AdminError =>
      new AdminError("PLAN_INVALID", "invalid", `${path} ${problem}; ask its signer to sign a copy of ${file}`, {
        file: path,
      });
    const copy = await readPlan(path);
    if (textOf(copy) !== textOf(steps))
      throw refuse(`is another plan than ${file}: its cluster, its changes or its expiry differ`);
    if (copy.some(({ clusterId, change }) => signersOf(clusterId, change).length < change.signatures.length))
      throw refuse("has a signature that was made for another plan, or is damaged");
    steps = steps.map((step, index): PlanStep => {
      const { change, preflight } = copy[index] ?? step;
      const { clusterId } = step;
      return {
        ...step,
        change: merged(clusterId, step.change, change),
        preflight: merged(clusterId, step.preflight, preflight),
      };
    }) as [PlanStep, ...PlanStep[]];
  }
  return steps;
}
