/** Every regular expression outside the tests must run in linear time. */
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { check } from "recheck";
import ts from "typescript";
import { expect, test } from "vitest";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const LEFT_OUT = ["node_modules", "dist", "test", "target", "cache", ".temp"];
/** recheck then judges by counting steps. The one time limit ends the check of an expression that is too complex. */
const OPTIONS = { timeout: 120_000, attackTimeout: null, incubationTimeout: null, seedingTimeout: null, randomSeed: 1 };
/** Stands for a part of an expression that is known only at run time. It is valid as text and as a count. */
const UNKNOWN = "9";

const filesUnder = (folder: string): string[] =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return LEFT_OUT.includes(entry.name) ? [] : filesUnder(path);
    return /\.(?:tsx?|m?js)$/.test(path) ? [path] : [];
  });

/** Most files have no such line, and parsing them would take most of the time. */
const mayHoldExpression = (line: string): boolean =>
  /RegExp\(|\/.+\//.test(line) && !/^(?:import |\} from |\s*\/\/|\s*\/\*.*\*\/$)/.test(line);

function expressionsIn(path: string, text: string): RegExp[] {
  if (!text.split("\n").some(mayHoldExpression)) return [];
  const found: RegExp[] = [];
  const constants = new Map<string, string>();
  const textOf = (node: ts.Node, form: "text" | "rawText" = "text"): string => {
    if (ts.isStringLiteral(node)) return node.text;
    if (ts.isTemplateLiteralToken(node)) return node[form] ?? "";
    if (ts.isIdentifier(node)) return constants.get(node.text) ?? UNKNOWN;
    if (ts.isBinaryExpression(node)) return textOf(node.left) + textOf(node.right);
    if (ts.isTaggedTemplateExpression(node)) return textOf(node.template, "rawText");
    if (!ts.isTemplateExpression(node)) return UNKNOWN;
    const spans = node.templateSpans.map(({ expression, literal }) => textOf(expression) + textOf(literal, form));
    return textOf(node.head, form) + spans.join("");
  };
  const visit = (node: ts.Node): void => {
    if (ts.isVariableDeclaration(node) && ts.isIdentifier(node.name) && node.initializer !== undefined)
      constants.set(node.name.text, textOf(node.initializer));
    if (ts.isRegularExpressionLiteral(node)) {
      const end = node.text.lastIndexOf("/");
      found.push(new RegExp(node.text.slice(1, end), node.text.slice(end + 1)));
    }
    const isCall = ts.isNewExpression(node) || ts.isCallExpression(node);
    if (isCall && ts.isIdentifier(node.expression) && node.expression.text === "RegExp") {
      const [source = "", flags] = node.arguments?.map((argument) => textOf(argument)) ?? [];
      found.push(new RegExp(source, flags));
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, text, ts.ScriptTarget.ES2022));
  return found;
}

async function problemOf({ source, flags }: RegExp): Promise<string | undefined> {
  const result = await check(source, flags, OPTIONS);
  if (result.status === "safe") return undefined;
  if (result.status === "unknown") return `cannot be checked (${result.error.kind}), so simplify it`;
  return `needs more than linear time for ${result.attack.pattern}`;
}

test.each(['digits.replace(/0+$/, "");', 'const ZEROS = String.raw`\\d+`;\nnew RegExp(`${ZEROS}` + "$");'])(
  "the check finds the quadratic expression in %j",
  async (code) => {
    const problems = await Promise.all(expressionsIn("a.ts", code).map(problemOf));
    expect(problems).toEqual([expect.stringContaining("more than linear")]);
  },
);

test("every regular expression runs in linear time", { timeout: 900_000 }, async () => {
  const linear = new Set<string>();
  const problems: string[] = [];
  for (const path of ["packages", "apps", "bench"].flatMap((folder) => filesUnder(join(ROOT, folder)))) {
    for (const expression of expressionsIn(path, readFileSync(path, "utf8"))) {
      const key = String(expression);
      const problem = linear.has(key) ? undefined : await problemOf(expression);
      if (problem === undefined) linear.add(key);
      else problems.push(`${relative(ROOT, path)}: ${expression} ${problem}`);
    }
  }
  expect(problems).toEqual([]);
  expect(linear.size).toBeGreaterThan(400);
});
