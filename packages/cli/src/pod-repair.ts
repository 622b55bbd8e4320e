/** Reads NARSES_REPAIR. All pods of a StatefulSet have the same arguments, so one pod gets its repair options this way. */
import { once } from "node:events";
import type { CommandContext } from "./context.ts";
import { usage } from "./failure.ts";

const OPTIONS = new Map([
  ["rejoin", "rejoin"],
  ["trust-survivors", "trustSurvivors"],
  ["retry-operation", "retryOperation"],
  ["pause", "pause"],
]);
/** The timer only keeps the process alive. */
const IDLE_MS = 2 ** 30;

type Repair = Partial<Record<"rejoin" | "trustSurvivors" | "retryOperation" | "pause", boolean>>;

export function repairOf({ env }: CommandContext): Repair {
  const entries = (env["NARSES_REPAIR"]?.match(/[^\s,]+/g) ?? []).map((word) => {
    const option = OPTIONS.get(word);
    if (option !== undefined) return [option, true] as const;
    const problem = `NARSES_REPAIR, or the pod's annotation narses/repair, has the unknown word ${JSON.stringify(word)}`;
    throw usage(`${problem}; use ${[...OPTIONS.keys()].join(", ")}`, "NARSES_REPAIR");
  });
  return Object.fromEntries(entries);
}

/** Keeps the container alive without opening the home, so that an operator can run offline commands in it. */
export async function pause({ output, signal }: CommandContext): Promise<void> {
  output.note("the replica is paused; to start it, remove pause from NARSES_REPAIR or narses/repair, and restart it");
  const timer = setInterval(() => undefined, IDLE_MS);
  if (!signal.aborted) await once(signal, "abort");
  clearInterval(timer);
}
