/**
 * Finds and launches Chromium. If the machine has none, the tests that need it print a notice and are skipped.
 */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { chromium, type Browser } from "playwright-core";

const NAMES = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];

/** Uses the CHROMIUM environment variable if it is set, and otherwise searches the PATH for the usual names. */
export function findChromium(): string | undefined {
  const given = process.env["CHROMIUM"];
  if (given !== undefined && given !== "") return given;
  const directories = (process.env["PATH"] ?? "").split(delimiter);
  return NAMES.flatMap((name) => directories.map((directory) => join(directory, name))).find((path) =>
    existsSync(path),
  );
}

/** A host name that leads to this machine. Unlike localhost, it is no secure context on plain HTTP. */
export const HOST_NAME = "bank.test";

/** Disables the sandbox, which needs kernel features that containers lack. The tests open only our own pages. */
export const launchChromium = (executablePath: string): Promise<Browser> =>
  chromium.launch({
    executablePath,
    args: ["--no-sandbox", "--disable-gpu", "--no-proxy-server", `--host-resolver-rules=MAP ${HOST_NAME} 127.0.0.1`],
  });
