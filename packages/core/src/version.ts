import manifest from "../../../package.json" with { type: "json" };

/** The version of the `narses` package. */
export const VERSION: string = manifest.version;
