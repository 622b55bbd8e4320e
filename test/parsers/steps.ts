/**
 * Counts the work of a module and its libraries without a clock. A step is a call, a round of a loop, or 16 items that a common
 * built-in copies or scans. It does not see the work inside regular expressions.
 */
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { compileFunction } from "node:vm";
import { build } from "esbuild";
import ts from "typescript";

const ITEMS_PER_STEP = 16;
/** The work of these methods follows the length of their result. */
const COPYING = /^(?:concat|slice|join|from|alloc|repeat|toString|decode|stringify)$/;
/** The work of these methods follows the length of their receiver. */
const SCANNING = /^(?:split|replace|replaceAll|match|matchAll|includes|normalize|toLowerCase|unshift|splice)$/;

export class Steps {
  used = 0;
  limit = Infinity;

  /** Throwing ends an endless loop. A parser that catches the error gets it again at its next step. */
  step(): void {
    if (++this.used > this.limit) throw new RangeError(`the parser took more than ${this.limit} steps`);
  }

  items<T>(value: T): T {
    this.used += (Number((value as ArrayLike<unknown> | undefined)?.length) || 0) / ITEMS_PER_STEP;
    return value;
  }
}

function withCounting(code: string): string {
  const parts: string[] = [];
  let copied = 0;
  const insert = (at: number, text: string): void => {
    parts.push(code.slice(copied, at), text);
    copied = at;
  };
  const wrappers = new Map<ts.Node, readonly [string, string]>();
  const items = ["$steps.items(", ")"] as const;
  const file = ts.createSourceFile("bundle.js", code, ts.ScriptTarget.ES2022);
  const visit = (node: ts.Node): void => {
    let [before, after] = wrappers.get(node) ?? ["", ""];
    if (ts.isIterationStatement(node, false)) wrappers.set(node.statement, ["{$steps.step();", "}"]);
    if (ts.isFunctionLike(node) && "body" in node && node.body !== undefined)
      wrappers.set(node.body, ts.isBlock(node.body) ? ["{$steps.step();", "}"] : ["($steps.step(),", ")"]);
    if (ts.isSpreadElement(node)) wrappers.set(node.expression, items);
    if (ts.isCallExpression(node) && ts.isPropertyAccessExpression(node.expression) && !ts.isOptionalChain(node)) {
      const { name, expression } = node.expression;
      if (SCANNING.test(name.text)) wrappers.set(expression, items);
      if (COPYING.test(name.text)) [before, after] = [before + items[0], items[1] + after];
    }
    if (before !== "") insert(node.getStart(file), before);
    ts.forEachChild(node, visit);
    if (after !== "") insert(node.end, after);
  };
  visit(file);
  return parts.join("") + code.slice(copied);
}

/** Loads a private copy of a module and its imports, which reports to `steps`. */
export async function loadCounted(path: string, steps: Steps): Promise<unknown> {
  const { outputFiles } = await build({
    entryPoints: [path],
    bundle: true,
    write: false,
    platform: "node",
    format: "cjs",
    target: "node26",
    conditions: ["@narses/source"],
    external: ["classic-level", "sodium-native", "esbuild", "@opentelemetry/*"],
    define: { "import.meta.url": JSON.stringify(pathToFileURL(path)) },
  });
  const module = { exports: {} };
  const code = withCounting(outputFiles[0]?.text ?? "");
  compileFunction(code, ["module", "require", "$steps"])(module, createRequire(path), steps);
  return module.exports;
}
