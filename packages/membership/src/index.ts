/** @narses/membership reads cluster files, and judges the reconfigurations that lead from one epoch to the next. */
export * from "./abandonment.ts";
export * from "./change-terms.ts";
export * from "./change.ts";
export * from "./cluster-file.ts";
export * from "./next-epoch.ts";
export * from "./steps.ts";
