/** The entry `@narses/rules/internal`. Other packages of Narses use these names, and no release promises them. */
export { buildRules, type BuiltRules } from "./build/build.ts";
export { reloaderOf } from "./build/reload.ts";
