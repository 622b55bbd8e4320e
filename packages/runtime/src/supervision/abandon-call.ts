/** Answers the control call `abandon`, which shows where the replica is stuck and delivers a signed decision. */
import * as z from "zod";
import { changeSchema, type Executor } from "@narses/execution";
import type { Execution } from "../loop/execution-queue.ts";
import type { Supervisor } from "./supervisor.ts";

const params = z.strictObject({ decision: changeSchema.optional() });

export function abandonCall(
  supervisor: Supervisor,
  { execution, executor }: { readonly execution: Pick<Execution, "retry">; readonly executor: Pick<Executor, "head"> },
): (asked: unknown) => unknown {
  return (asked) => {
    const { decision } = params.parse(asked);
    if (decision !== undefined && supervisor.abandon(decision)) execution.retry();
    return { seq: executor.head.header.seq, stuck: supervisor.stuck ?? null, decisions: supervisor.decisions };
  };
}
