/** The register decides state, so a rules file must hold its code instead of asking the host for it. */
import { readFileSync } from "node:fs";
import type { OperationContext } from "@narses/core";
import { expect, test } from "vitest";
import { defineRegister } from "../src/register/index.ts";
import { context, project } from "./project.ts";

const SOURCE = `import { defineApplication } from "narses";
import { defineRegister } from "narses/register";
const register = defineRegister();
const none = { "~standard": { version: 1, vendor: "test", validate: () => ({ issues: [] }) } };
export const app = defineApplication({ ...register.access, operation: register.operation(none), handlers: register.handlers });`;

test("a rules file holds the register's code, without comments, paths or the number of a release", async () => {
  const { build, load } = project({ "app.ts": SOURCE });
  const { file, packages, warnings } = await build();
  expect({ packages, warnings }).toEqual({ packages: ["narses/register"], warnings: [] });
  const text = readFileSync(file, "utf8");
  expect(text).toContain("consent to enrol");
  expect(text).not.toMatch(/packages\/|@narses|A thief/);

  const rows = new Map<string, unknown>();
  const store = { get: rows.get.bind(rows), put: rows.set.bind(rows), delete: rows.delete.bind(rows), keys: () => [] };
  const app = await load();
  app.genesis?.({ acme: { manager: "1".repeat(64), login: "2".repeat(64), gateway: "0".repeat(64) } }, store);
  expect(app.partyOf?.(context.publicKey, { ...context, store } as unknown as OperationContext)).toBe("acme");
});

test("a secret identity is refused where the public encryption key belongs", () => {
  const register = defineRegister();
  const check = (encryptionKey: string) =>
    register.operation({} as never)["~standard"].validate({ type: "setEncryptionKey", encryptionKey });
  expect(check("age1pq1example")).not.toHaveProperty("issues");
  const keys = { manager: "1".repeat(64), login: "2".repeat(64), gateway: "0".repeat(64) };
  for (const encryptionKey of ["AGE-SECRET-KEY-1EXAMPLE", "AGE-SECRET-KEY-PQ-1EXAMPLE"]) {
    expect(check(encryptionKey)).toMatchObject({ issues: [{ path: ["encryptionKey"] }] });
    expect(() => register.setParty({} as never, "acme", { ...keys, encryptionKey })).toThrow("never a secret identity");
  }
});
