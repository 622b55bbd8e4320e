/** @narses/rules loads rules files. Each holds one version of an application. */
export { genesisFor, isStateMachine } from "./exports.ts";
export { loadRules } from "./load.ts";
