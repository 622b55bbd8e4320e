/** What the installed program does with an application that has no rules file. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { Child } from "../../../test/support/processes.ts";
import { writeFiles } from "../../../test/support/rules-project.ts";
import { eventually } from "../../../test/support/wait.ts";
import { run } from "./run.ts";

const BIN = fileURLToPath(new URL("../../narses/bin/narses.js", import.meta.url));

test("it follows the project's paths, and only warns of a compiler setting, a collator and a URL", async () => {
  const cwd = temporaryDirectory();
  writeFiles(cwd, {
    "tsconfig.json": '{ // A comment.\n"compilerOptions": { "target": "es2020", "paths": { "@/*": ["./lib/*"] } } }',
    "lib/order.ts": "export const { compare } = new Intl.Collator();",
    "app.ts":
      'import { compare } from "@/order"; export const app = { apply: (op: string) => [new URL(op).host].sort(compare) };',
  });
  await run("init", join(cwd, "c"), "--replicas", "1", "--port", String((await reservePorts(1))[0]));
  const start = [BIN, "start", "--home", "c/replica-0", "--app", "app.ts", "--guard"];
  const replica = new Child(process.execPath, start, { cwd }).logOnFailure();
  await replica.printed(/^ready/m);
  expect((await run("submit", '"https://a.example/x"', "--dir", join(cwd, "c"))).out).toContain("a.example");
  await eventually(() => expect(replica.stderr).toContain("the state machine used globalThis.URL"));
  expect(replica.stderr).toMatch(/order\.ts uses Intl\.Collator while it loads/);
  expect(replica.stderr).toMatch(/tsconfig\.json turns useDefineForClassFields off/);
  expect(replica.stderr.match(/while it loads/g)).toHaveLength(1);
});
