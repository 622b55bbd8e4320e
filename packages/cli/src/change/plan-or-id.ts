/** Reads an argument that names a plan by its file, or by its ID in the replicas' mailboxes. */
import { existsSync } from "node:fs";
import { readPlan, type Plan } from "@narses/admin";
import { usage } from "../failure.ts";

/** An ID wins over a file of that name, which somebody else could have put there. */
export async function planOrId(given: string): Promise<Plan | string> {
  if (/^[0-9a-f]{64}$/i.test(given)) return given.toLowerCase();
  if (/^[0-9a-f]{6,}…?$/i.test(given) && !existsSync(given))
    throw usage(`${given} is no file, and a plan's ID has exactly 64 digits; copy it from \`status\``, "plan");
  return readPlan(given);
}
