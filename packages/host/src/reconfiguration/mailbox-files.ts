/** Stores each plan of the mailbox as `plans/ID.json` in the data directory. */
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fromHex, NarsesError, toHex, type Logger } from "@narses/core";
import { nodeFileSystem, replaceFile } from "@narses/storage";
import * as z from "zod";
import type { PostedStep } from "./posted-plan.ts";

export interface StoredPlan {
  /** The approvers whose places hold the plan. An approver numbers its places in the order in which it fills them. */
  readonly places: Readonly<Record<string, number>>;
  readonly steps: readonly PostedStep[];
}

export interface PlanFiles {
  /** A plan that cannot be read, or for which `take` throws, is dropped. Other replicas have it too. */
  forEach(take: (id: string, plan: StoredPlan) => void): void;
  /** @throws NarsesError DISK_FAILED */
  write(id: string, plan: StoredPlan): void;
  remove(id: string): void;
}

const signatures = z.array(z.object({ key: z.string(), signature: z.string().transform((text) => fromHex(text)) }));
const schema = z.object({
  format: z.literal(1),
  places: z.record(z.string(), z.int()),
  steps: z.array(z.object({ config: z.string(), signatures, trial: signatures })).min(1),
});

const plain = (list: PostedStep["signatures"]): unknown =>
  list.map(({ key, signature }) => ({ key, signature: toHex(signature) }));

export function planFilesIn(dataDirectory: string, logger: Logger): PlanFiles {
  const directory = join(dataDirectory, "plans");
  const pathOf = (id: string): string => join(directory, `${id}.json`);
  return {
    forEach(take) {
      for (const name of existsSync(directory) ? readdirSync(directory) : []) {
        const path = join(directory, name);
        try {
          if (name.endsWith(".json")) take(name.slice(0, -5), schema.parse(JSON.parse(readFileSync(path, "utf8"))));
          else if (name.endsWith(".json.new")) rmSync(path);
        } catch (error) {
          const message = `${path} is damaged, so this replica drops that plan; the next approval posts it again`;
          logger.warn({ path, error: String(error).slice(0, 200) }, message);
          rmSync(path, { force: true, recursive: true });
        }
      }
    },
    write(id, { places, steps }) {
      const written = steps.map((step) => ({ ...step, signatures: plain(step.signatures), trial: plain(step.trial) }));
      try {
        nodeFileSystem.makeDirectory(directory);
        replaceFile(pathOf(id), `${JSON.stringify({ format: 1, places, steps: written })}\n`, 0o600);
        nodeFileSystem.syncDirectory(dataDirectory);
      } catch (cause) {
        const message = `this replica cannot store the plan (${(cause as NodeJS.ErrnoException).code}); check its disk`;
        throw new NarsesError("DISK_FAILED", message, { path: pathOf(id) }, { cause });
      }
    },
    remove: (id) => rmSync(pathOf(id), { force: true }),
  };
}
