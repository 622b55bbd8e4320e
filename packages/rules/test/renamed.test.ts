/** The build warns of a `name` that the bundler has changed, if the rules may read it. */
import { expect, test } from "vitest";
import { linkZod } from "../../../test/support/rules-project.ts";
import { context, project, returning } from "./project.ts";

const IMPORTS = 'import { other } from "./other.ts"; import { Account } from "./model.ts";';

/** Builds rules in which an earlier module has a private function of the name `taken`. */
function withTwoModules(model: string, expression: string, taken = "Account") {
  return project({
    "other.ts": `function ${taken}() { return 1; } export const other = () => ${taken}();`,
    "model.ts": `\n${model}`,
    "app.ts": returning(`[other(), ${expression}][1]`, IMPORTS),
  });
}

test.each([
  ["class", "export class Account { static key() { return this.name; } }", "Account.key()"],
  ["class", "export class Account extends Error {}", "new Account().constructor.name"],
  ["class", "export class Account { static open() { return new Account(); } }", "Account.name"],
  ["function", "export function Account() {}", "[Account].map((each) => each.name)[0]"],
  ["function", "export function Account() {}", "new Account().constructor.name"],
  ["function", "export const Account = (id: string) => id;", "Account.name"],
])("a renamed %s is reported with the name that it really has: %s", async (kind, model, expression) => {
  const { build, load } = withTwoModules(model, expression);
  const name = (await load()).apply(0, context) as string;
  expect(name).not.toBe("Account");
  expect((await build()).warnings).toEqual([
    expect.stringContaining(`model.ts:2: the ${kind} Account has the name ${name} in`),
  ]);
});

test("a class that refers to itself is reported only if the rules read a name", async () => {
  const model = "export class Account { static open() { return new Account(); } }";
  expect((await withTwoModules(model, "Account.open()", "Helper").build()).warnings).toEqual([]);
  expect((await withTwoModules(model, "Account.name", "Helper").build()).warnings).toEqual([
    expect.stringContaining("has the name _Account"),
  ]);
});

test("a class that keeps its name, a function that is only called, and Zod's own names give no warning", async () => {
  expect((await withTwoModules("export class Account {}", "Account.name", "Helper").build()).warnings).toEqual([]);
  expect((await withTwoModules("export function Account() {}", "Account() ?? op.name").build()).warnings).toEqual([]);
  const { build, directory } = project({
    "app.ts": returning("z.string().parse(op.name)", 'import { z } from "zod";'),
  });
  linkZod(directory);
  expect((await build()).warnings).toEqual([]);
});

test("a renamed class of a package is reported if the rules read a constructor's name", async () => {
  const imports = 'import { Account } from "./model.ts"; import { open } from "bank";';
  const { build } = project({
    "model.ts": "export class Account {}",
    "app.ts": returning("[new Account(), open().constructor.name]", imports),
    "node_modules/bank/package.json": '{"name": "bank", "version": "1.0.0", "type": "module"}',
    "node_modules/bank/index.js": "class Account {} export const open = () => new Account();",
  });
  expect((await build()).warnings).toEqual([expect.stringContaining("bank@1.0.0/index.js:1: the class Account")]);
});
