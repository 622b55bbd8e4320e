/** Writes the playground into the folder whose files the site serves unchanged. */
import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync } from "node:fs";
import { fileURLToPath } from "node:url";

process.chdir(fileURLToPath(new URL("../../", import.meta.url)));
const page = "apps/docs/public/playground.html";

mkdirSync("apps/docs/public", { recursive: true });
rmSync(page, { force: true });
execFileSync(process.execPath, ["packages/narses/bin/narses.js", "scenario", "--html", page]);
