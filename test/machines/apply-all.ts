/** Applies the operations of a file with the rules of a folder, and prints the results: apply-all.ts RULES FILE */
import { readFileSync } from "node:fs";
import { loadRules } from "../../packages/rules/src/index.ts";

const [folder = "", file = ""] = process.argv.slice(2);
const app = await loadRules(folder);
const operations = JSON.parse(readFileSync(file, "utf8")) as readonly unknown[];
process.stdout.write(JSON.stringify(operations.map((operation) => app.apply(operation, { version: 1 } as never))));
