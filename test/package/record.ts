/** `pnpm record-release` writes the examples of this checkout into `manuals`. */
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { VERSION } from "@narses/core";
import { root } from "../docs/pages.ts";
import { collectExamples } from "./manuals/collect.ts";

const release = VERSION.split(".", 2).join(".");
const file = fileURLToPath(new URL(`manuals/${release}.json`, import.meta.url));
// The record of a release never changes, so an existing file is an error.
writeFileSync(file, `${JSON.stringify(await collectExamples(root), null, 1)}\n`, { flag: "wx" });
process.stdout.write(`wrote ${file}\n`);
