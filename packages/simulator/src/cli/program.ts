/** The command with which the user started this program. Printed repeat commands use the same one. */
import { basename } from "node:path";
import process from "node:process";

/** npx does not find the packages of Yarn's Plug'n'Play, and would ask the registry for a name that is not ours. */
const INSTALLED = process.versions["pnp"] === undefined ? "npx narses-sim" : "yarn narses-sim";

export const PROGRAM: string = basename(process.argv[1] ?? "").startsWith("narses-sim") ? INSTALLED : "pnpm sim";
