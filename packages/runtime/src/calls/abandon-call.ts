/** Answers the control call `abandon`, which shows where the replica is stuck, and takes a signed decision. */
import * as z from "zod";
import type { AbandonAnswer } from "@narses/client";
import type { Executor } from "@narses/execution";
import type { Execution } from "../loop/execution-queue.ts";
import type { Supervisor } from "../supervision/supervisor.ts";

/** The most signatures or replicas in one list of the call `abandon`. A longer list is refused. */
const LIST_MAX = 512;

/** Only one signature of each key is kept, so that the size of the cluster bounds the work of verifying. */
const signatures = z
  .array(
    z.strictObject({
      key: z.string().length(64),
      signature: z.instanceof(Uint8Array).refine(({ length }) => length === 64),
    }),
  )
  .max(LIST_MAX)
  .transform((all) => [...new Map(all.map((one) => [one.key, one])).values()]);

const params = z.strictObject({
  decision: z.strictObject({ config: z.string(), signatures }).optional(),
  override: z.strictObject({ replicas: z.array(z.int().min(0)).max(LIST_MAX), signatures }).optional(),
  pledges: signatures.optional(),
  acceptances: signatures.optional(),
});

export function abandonCall(
  supervisor: Supervisor,
  { execution, executor }: { readonly execution: Pick<Execution, "retry">; readonly executor: Pick<Executor, "head"> },
): (asked: unknown) => AbandonAnswer {
  return (asked) => {
    const { decision, ...proof } = params.parse(asked);
    if (decision !== undefined && supervisor.abandon({ decision, ...proof })) execution.retry();
    return { seq: executor.head.header.seq, ...supervisor.answer(decision) };
  };
}
