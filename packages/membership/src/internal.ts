/** The entry of `@narses/membership`. No release promises it: the public names are exported by `@narses/client`. */
export * from "./abandonment.ts";
export * from "./change-terms.ts";
export * from "./change.ts";
export * from "./cluster-file.ts";
export * from "./next-epoch.ts";
