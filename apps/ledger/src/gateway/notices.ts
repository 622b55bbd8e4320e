/** Collects the ledger's notices from the replicas' reports, for the explorer. */
import type { Notice } from "narses/client";
import * as z from "zod";

/** A replica that has halted reports none. */
export const NOTICES: z.ZodType<readonly Notice[]> = z
  .array(
    z.object({
      kind: z.enum(["pending", "warning", "power"]),
      text: z.string().max(1_000),
      parties: z.int().optional(),
    }),
  )
  .max(200)
  .catch([]);
