/** Hashes the sources of a checkout, so that a resumed run does not mix the results of different sources. */
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const OWN_SCOPE = "@narses/";
const FINGERPRINT_DIGITS = 16;

/** Returns the simulator and the workspace packages that it depends on, directly or indirectly. */
function partsOf(root: string): readonly string[] {
  const parts = new Set<string>(["simulator"]);
  for (const name of parts) {
    const { dependencies = {} } = JSON.parse(readFileSync(join(root, "packages", name, "package.json"), "utf8")) as {
      readonly dependencies?: Readonly<Record<string, string>>;
    };
    for (const other of Object.keys(dependencies))
      if (other.startsWith(OWN_SCOPE)) parts.add(other.slice(OWN_SCOPE.length));
  }
  return [...parts].sort();
}

/** Hashes all sources that can affect a run, and those in the `further` folders of the checkout. */
export function fingerprint(root: string, further: readonly string[] = []): string {
  const hash = createHash("sha256");
  for (const folder of [...partsOf(root).map((name) => `packages/${name}/src`), ...further]) {
    for (const file of readdirSync(join(root, folder), { recursive: true, encoding: "utf8" }).sort()) {
      if (file.endsWith(".ts")) hash.update(`${folder}/${file}\n`).update(readFileSync(join(root, folder, file)));
    }
  }
  return hash.digest("hex").slice(0, FINGERPRINT_DIGITS);
}

/** Returns the fingerprint of the running sources. It is empty for an installed package, which does not change. */
export function sourcesHere(): string {
  const root = fileURLToPath(new URL("../../../../", import.meta.url));
  const isCheckout = import.meta.url.includes("/src/") && existsSync(join(root, "pnpm-workspace.yaml"));
  return isCheckout ? fingerprint(root) : "";
}
