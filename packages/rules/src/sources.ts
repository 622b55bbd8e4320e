/** The entry `@narses/rules/sources` builds and loads an application from its sources. Only it needs esbuild. */
export { buildRules, type BuiltRules } from "./build/build.ts";
export { appPath, importModule, stateMachineOf } from "./module/import-module.ts";
export { loadAppModule, type AppModule } from "./module/load-module.ts";
export { readSources, type SourceProblem, type Sources } from "./module/sources.ts";
