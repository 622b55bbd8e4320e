/** Collects the ledger's notices from the replicas' reports, for the explorer. */
import type { Notice } from "narses/client";
import * as z from "zod";

/** A replica of release 0.3 or earlier reports none. */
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

/** Returns the notices that more than `f` replicas report, so that faulty ones cannot invent any. */
export function confirmedNotices(reports: readonly (readonly Notice[])[], f: number): readonly Notice[] {
  const counts = new Map<string, number>();
  for (const notices of reports)
    for (const text of new Set(notices.map((notice) => JSON.stringify(notice))))
      counts.set(text, (counts.get(text) ?? 0) + 1);
  return [...counts].flatMap(([text, count]) => (count > f ? [JSON.parse(text) as Notice] : []));
}
