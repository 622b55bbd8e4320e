/**
 * Runs a program of the package in this process, so that signals reach the program and not a wrapper. An installed
 * package has the program in dist/. A checkout bundles it from the current sources.
 */
import { existsSync } from "node:fs";
import module from "node:module";
import "./node-version.js";

const checkout = new URL("../build/checkout.mjs", import.meta.url);

/** `program` is a name from PROGRAMS in build/bundle.mjs. */
export async function start(program) {
  // SIGUSR1 would open Node's debugger, which would still be open when the program has loaded its keys.
  if (process.platform !== "win32") process.on("SIGUSR1", () => undefined);
  module.enableCompileCache();
  const directory = existsSync(checkout)
    ? await (await import(checkout.href)).freshBundle()
    : new URL("../../../dist/", import.meta.url);
  if (directory !== undefined) await import(new URL(`program-${program}.js`, directory).href);
}
