/** `pnpm record-release` writes what this checkout offers to programs into `releases`, and its examples into `manuals`. */
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { VERSION } from "@narses/core";
import { commandFlags } from "./command-flags.ts";
import { Declarations } from "./declarations.ts";
import { exportedNames } from "./exported-names.ts";
import { helpInProcess } from "./help-in-process.ts";
import { collectExamples } from "./manuals/collect.ts";
import { routes } from "./routes.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));
const name = `${VERSION.split(".", 2).join(".")}.json`;
const examples = await collectExamples(root);
const record = {
  exports: exportedNames(root),
  flags: await commandFlags(root, helpInProcess),
  routes: routes(),
  declarations: new Declarations(root).shapes(),
};

// Each entry, command, server and declaration takes one line.
const sections = Object.entries(record).map(([title, section]) => {
  const lines = Object.entries(section).map(([key, value]) => `  "${key}": ${JSON.stringify(value)}`);
  return ` "${title}": {\n${lines.join(",\n")}\n }`;
});

function write(path: string, text: string): void {
  const file = fileURLToPath(new URL(path, import.meta.url));
  // The record of a release never changes, so an existing file is an error.
  writeFileSync(file, `${text}\n`, { flag: "wx" });
  process.stdout.write(`wrote ${file}\n`);
}
write(`releases/${name}`, `{\n${sections.join(",\n")}\n}`);
write(`manuals/${name}`, JSON.stringify(examples, null, 1));
