/** Reads JSON files that people may have edited. */
import { readFileSync } from "node:fs";

/** Ignores the byte order mark that editors on Windows add. The caller validates the result. */
export const readJsonFile = (path: string): unknown => JSON.parse(readFileSync(path, "utf8").replace(/^\uFEFF/, ""));
