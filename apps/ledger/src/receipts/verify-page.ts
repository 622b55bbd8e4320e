/**
 * Builds the verification page as a single file with markup, style and the client's offline verification. Its content
 * security policy allows only this script and style, named by their hashes, so the page cannot contact anybody.
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { CommandError, EXIT } from "@narses/cli";

/** This path is correct from both `src` and `dist`. */
const directory = new URL("../../verify-page/", import.meta.url);
/** The prebuilt page, for installations that do not include the sources. */
const packed = new URL("../../dist/verify-page.html", import.meta.url);

const read = (name: string): string => readFileSync(new URL(name, directory), "utf8");
const hashOf = (content: string): string => `'sha256-${createHash("sha256").update(content).digest("base64")}'`;

async function bundleScript(): Promise<string> {
  const { build } = await import("esbuild");
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(new URL("page.ts", directory))],
    bundle: true,
    minify: true,
    write: false,
    format: "iife",
    platform: "browser",
    target: "es2022",
    conditions: ["@narses/source"],
    define: { Buffer: "undefined", process: "undefined" },
    legalComments: "none",
    logLevel: "silent",
  });
  return (outputFiles[0]?.text ?? "").replaceAll("</script", "<\\/script");
}

/** @throws CommandError SOURCES_MISSING when neither the sources nor the prebuilt page are installed. */
export async function buildVerifyPage(): Promise<string> {
  if (!existsSync(new URL("page.ts", directory))) {
    if (existsSync(packed)) return readFileSync(packed, "utf8");
    throw new CommandError(
      "SOURCES_MISSING",
      EXIT.setup,
      "the verification page is built from the sources, which are not installed; " +
        "run this command in a checkout of the repository",
      {},
    );
  }
  const style = read("page.css");
  const script = await bundleScript();
  const policy =
    `default-src 'none'; script-src ${hashOf(script)}; style-src ${hashOf(style)}; base-uri 'none'; ` +
    "form-action 'none'";
  const parts: Readonly<Record<string, string>> = {
    policy: `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    style,
    script,
  };
  return read("page.html").replaceAll(/<!-- (policy|style|script) -->/g, (_, part: string) => parts[part] ?? "");
}
