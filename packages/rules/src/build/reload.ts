/** Makes new instances of a module that has no rules file. Node itself loads each module only once. */
import { realpathSync } from "node:fs";
import type { Application } from "@narses/core";
import { withOwnGlobals } from "@narses/execution";
import { evaluatorOf } from "../evaluate.ts";
import { withMathOfNode } from "./arithmetic.ts";
import { bundleRules } from "./bundle.ts";

/** @throws CommandError APP_INVALID if `narses build` cannot bundle the module. */
export async function reloaderOf(source: string): Promise<() => Application> {
  const evaluate = evaluatorOf(withMathOfNode((await bundleRules(realpathSync(source))).text), `${source}.cjs`);
  return () => withOwnGlobals(evaluate);
}
