/** Packs the checkout once for all tests that install it, and again whenever a file has changed. */
import { cpSync, existsSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import manifest from "../../package.json" with { type: "json" };
import { readTree, ROOT } from "../gate/checkout.ts";
import { lockPacking } from "../support/ports.ts";
import { Project } from "./project.ts";

const CACHE = join(ROOT, "node_modules/.cache/narses-tarball");

function packInto(folder: string, files: readonly string[]): void {
  // Packing builds the addon, which other tests would find in this checkout, so it happens in a copy.
  const copy = new Project();
  try {
    for (const file of files) cpSync(join(ROOT, file), copy.path(file));
    // Cargo reuses the crates that it has compiled for this checkout.
    const crates = "packages/crypto/addon/target";
    if (existsSync(join(ROOT, crates)))
      cpSync(join(ROOT, crates), copy.path(crates), { recursive: true, preserveTimestamps: true });
    copy.succeed("npm", "run", "pack");
    rmSync(CACHE, { recursive: true, force: true });
    mkdirSync(CACHE, { recursive: true });
    cpSync(copy.path("artifacts"), `${folder}.new`, { recursive: true });
    renameSync(`${folder}.new`, folder);
  } finally {
    copy.dispose();
  }
}

/** Returns the path of the tarball that `npm run pack` makes from the checkout as it is now. */
export async function packedTarball(): Promise<string> {
  const tree = readTree();
  const folder = join(CACHE, tree.hash(tree.paths.filter((path) => !path.endsWith(".test.ts"))));
  if (!existsSync(folder)) {
    const unlock = await lockPacking();
    try {
      if (!existsSync(folder)) packInto(folder, tree.paths);
    } finally {
      unlock();
    }
  }
  return join(folder, `narses-${manifest.version}.tgz`);
}
