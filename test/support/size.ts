/** With NARSES_E2E=full, the long tests run more seeds, more operations and production timeouts. */
export const FULL = process.env["NARSES_E2E"] === "full";
