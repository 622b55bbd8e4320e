/** Tells a plan that has been applied from one that has lost against another. */
import type { Epochs } from "@narses/client";
import { AdminError } from "@narses/core";
import { fateOf } from "@narses/host";
import { nameOf, type Plan } from "./plan-file.ts";
import { changeLines } from "./plan-text.ts";

/** Describes the end of a plan, or returns undefined if it is still open. `winnerOf` names the plan that began an epoch. */
export function endOf(
  plan: Plan,
  epochs: Epochs,
  winnerOf: (epoch: number) => string | undefined = () => undefined,
): { readonly message: string; readonly data: AdminError["data"] } | undefined {
  const fate = fateOf(epochs, plan);
  const name = nameOf(plan[0]);
  if (fate.state === "open") return undefined;
  if (fate.state === "applied") {
    const { epoch } = (plan.at(-1) ?? plan[0]).next;
    const message = `${name}, or a plan with the same changes, has already been applied, and has begun epoch ${epoch}`;
    return { message, data: { fate: "applied" } };
  }
  const epoch = plan[0].next.epoch + fate.step;
  const [before, after] = [epochs.of(epoch - 1)?.cluster, epochs.of(epoch)?.cluster];
  const winner = winnerOf(epoch);
  const changes = before && after ? changeLines(before, after).map((line) => `\n  ${line}`) : [];
  const rest = fate.step === 0 ? "this plan is" : `its steps up to epoch ${epoch - 1} stand, and the others are`;
  const rival = winner === undefined ? "another change" : `plan ${winner}`;
  const message = `${name} has lost: ${rival} has begun epoch ${epoch}, so ${rest} void; create a new one`;
  return {
    message: changes.length === 0 ? message : `${message}. Epoch ${epoch} has these changes:${changes.join("")}`,
    data: { fate: "lost", ...(winner !== undefined && { winner }) },
  };
}

/** Lets an EPOCH_STALE say what became of the plan. Its code and its reason stay, because programs rely on them. */
export function withFate(error: unknown, plan: Plan, epochs: Epochs): unknown {
  if (!(error instanceof AdminError) || error.code !== "EPOCH_STALE") return error;
  const end = endOf(plan, epochs);
  return end === undefined
    ? error
    : new AdminError(error.code, error.reason, end.message, { ...error.data, ...end.data });
}
