/** Compiles the text of a sealed file inside a function whose variables hide the globals of Node. */
import type { Application } from "@narses/core";
import { whileLoading } from "./forbidden.ts";
import { createGlobals, globalObjectOf, hiddenNames } from "./globals.ts";
import { MODULES } from "./modules.ts";
import { appWithoutStacks, withoutStacks } from "./stacks.ts";

export interface Exports {
  exports?: { app?: Partial<Application> };
}
export type Provide = (name: string) => unknown;
type Variables = Record<string, unknown>;

/** Returns a `Function` whose compiled code finds the same variables, as a template of lodash needs. */
function functionWithin(names: readonly string[], variables: Variables): FunctionConstructor {
  const compile = (_real: FunctionConstructor, parts: string[]): object => {
    const open = new Function(...names, `return ${new Function(...parts).toString()}`) as (
      ...values: unknown[]
    ) => object;
    return open(...names.map((name) => variables[name]));
  };
  return new Proxy(Function, { construct: compile, apply: (real, _this, parts: string[]) => compile(real, parts) });
}

/** `compile` turns the source of a function into that function. The text stays on the first line of that source. */
export function sealed(
  text: string,
  compile: (source: string) => unknown,
): (module: Exports, provide: Provide) => void {
  const names = hiddenNames().filter((name) => name !== "module" && name !== "require");
  const accessors = names.map((name) => `get ${name}() { return ${name}; }, set ${name}(_) { ${name} = _; }`);
  const body = `function (module, require) { ${text}\n}`;
  const source = `(function (${names.join(", ")}) { "use strict"; return [{ ${accessors.join(", ")} }, ${body}]; })`;
  const open = compile(source) as () => readonly [Variables, (module: Exports, provide: Provide) => void];
  return (module, provide) => {
    const [variables, run] = open();
    const global = globalObjectOf(variables);
    Object.assign(variables, createGlobals(), {
      global,
      globalThis: global,
      Function: functionWithin(names, variables),
    });
    const loaded = new Map<string, object>();
    const require: Provide = (path) => {
      const name = path.replace(/^node:/, "");
      const create = Object.hasOwn(MODULES, name) ? MODULES[name] : undefined;
      return create === undefined ? provide(path) : loaded.getOrInsertComputed(name, create);
    };
    whileLoading(() => withoutStacks(() => run(module, require)));
    const app = module.exports?.app;
    if (typeof app?.apply === "function") module.exports = { app: appWithoutStacks(app as Application) };
  };
}
