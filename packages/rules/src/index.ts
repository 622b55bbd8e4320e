/** @narses/rules builds and loads rules files. Each holds one version of an application. */
export { loadRules } from "./load.ts";
export { buildRules, type BuiltRules } from "./build/build.ts";
export { reloaderOf } from "./build/reload.ts";
