/** Writes small projects whose applications `narses build` can bundle. */
import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

export const ZOD: string = realpathSync(join(import.meta.dirname, "../../packages/narses/node_modules/zod"));

export function writeFiles(directory: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
}

export function linkZod(directory: string, zod: string = ZOD): void {
  mkdirSync(join(directory, "node_modules"), { recursive: true });
  symlinkSync(zod, join(directory, "node_modules/zod"), "junction");
}

/**
 * Returns one version of a shop. Version 2 adds an operation and doubles the total, and no longer knows `expire`.
 * `upgrade` replaces the body of its migration.
 */
export const shop = (version: number, upgrade = 'store.put("total", 2 * Number(store.get("total") ?? 0));'): string => `
import { defineApplication } from "narses";
import * as z from "zod";

export const app = defineApplication({
  version: ${version},
  genesis: (_data, store) => store.put("founded", ${version}),
  upgrade(store) { ${upgrade} },
  operation: z.discriminatedUnion("type", [
    z.object({ type: z.literal("add"), amount: z.int(), note: z.string().max(5).optional() }),
    z.object({ type: z.literal("${version === 1 ? "expire" : "reset"}") }),
  ]),
  handlers: {
    add({ amount }, { store, schedule, time }) {
      const total = Number(store.get("total") ?? 0) + amount;
      store.put("total", total);
      ${version === 1 ? 'schedule("lease", time + 86_400_000, { type: "expire" });' : ""}
      return total;
    },
    ${version === 1 ? "expire" : "reset"}: (_op, { store }) => store.put("total", 0),
  },
});`;

/**
 * Returns one version of a list of 450 users. Version 2 gives each a country, in three steps. Its `upgrade` also sets
 * a reminder for the next day, which fails unless somebody dismisses it.
 */
export const users = (version: number, firstStep = '{ type: "migrate" }'): string => `
import { defineApplication, defineTable } from "narses";
import * as z from "zod";

const users = defineTable("user/");

export const app = defineApplication({
  version: ${version},
  genesis(_data, store) {
    for (let id = 0; id < 450; id++) users.put(store, String(id), {});
  },
  upgrade(_store, _version, { schedule, time }) {
    schedule("migrate", time, ${firstStep});
    schedule("remind", time + 86_400_000, { type: "remind" });
  },
  operation: z.object({ type: z.enum(["migrate", "remind", "dismiss", "count"]), after: z.string().optional() }),
  handlers: {
    migrate({ after }, { store, emit, schedule, time }) {
      const rows = users.page(store, { limit: 200, after });
      for (const { id } of rows) users.put(store, id, { country: "unknown" });
      emit(rows.length);
      if (rows.length === 200) schedule("migrate", time + 1, { type: "migrate", after: rows.at(-1).id });
    },
    remind(_op, { refusal }) {
      throw refusal("FORGOTTEN", "nobody has dismissed the reminder");
    },
    dismiss: (_op, { cancel }) => cancel("remind"),
    count: (_op, { store }) => users.all(store).filter(({ value }) => value.country !== undefined).length,
  },
});`;
