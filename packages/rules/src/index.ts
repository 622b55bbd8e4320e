/** @narses/rules builds and loads rules files, and loads an application from its sources. */
export { loadRules } from "./load.ts";
export { buildRules, type BuiltRules } from "./build/build.ts";
export { appPath, importModule, isStateMachine, stateMachineOf } from "./module/import-module.ts";
export { genesisFor, loadAppModule, type AppModule } from "./module/load-module.ts";
export { readSources, type SourceProblem, type Sources } from "./module/sources.ts";
