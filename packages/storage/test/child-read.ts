/** Reads every page of the state in the given directory, and prints how many of its files this process has mapped. */
import { promises, readFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { hasher } from "@narses/crypto";
import { openStateAsStored, scrubPages } from "../src/index.ts";

const [directory = ".", fault] = process.argv.slice(2);
// The loader of this script has already used the real temporary folder.
if (fault === "no-tmp") process.env["TMPDIR"] = `${directory}/missing`;
if (fault === "no-hard-links") {
  promises.link = () => Promise.reject(new RangeError("no hard links"));
  syncBuiltinESMExports();
}
process.on("warning", ({ code, message }: NodeJS.ErrnoException) => {
  if (code?.startsWith("NARSES_")) process.stdout.write(`${code}: ${message}\n`);
});
const state = await openStateAsStored({ directory, hasher, mustExist: true });
for await (const _bytes of scrubPages(state));
const mappings = readFileSync("/proc/self/maps", "utf8").split("\n");
process.stdout.write(`${mappings.filter((line) => line.includes(directory)).length} mapped\n`);
await state.close();
