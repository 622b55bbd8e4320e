/** The entry point of the PBFT engine. A running engine is used only through the `OrderingEngine` port of core. */
export { createEngine } from "./step.ts";
export { checkCommitted, checkPrepared, checkStable } from "./state/certificate.ts";
export { selectProposals, type Selection } from "./view-change/selection.ts";
