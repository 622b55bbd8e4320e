/** Keeps the large states of `bench replay` between runs, because filling one takes longer than measuring it. */
import { createHash } from "node:crypto";
import { copyFileSync, existsSync, linkSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";

/** Page files and tables never change, so a copy may link to them. Reading them once warms the file cache. */
function copyState(from: string, to: string): void {
  mkdirSync(to, { recursive: true });
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    const source = join(from, entry.name);
    const target = join(to, entry.name);
    if (entry.isDirectory()) copyState(source, target);
    else if (/\.(pages|ldb)$/.test(entry.name)) {
      linkSync(source, target);
      readFileSync(target);
    } else copyFileSync(source, target);
  }
}

/** Puts the state that `description` names into `directory`, which must be on the file system of `kept`. */
export async function placeFilledState(
  {
    kept,
    directory,
    description,
  }: { readonly kept: string; readonly directory: string; readonly description: unknown },
  fill: (directory: string) => Promise<void>,
): Promise<void> {
  const filled = join(
    kept,
    `filled-${createHash("sha256").update(JSON.stringify(description)).digest("hex").slice(0, 16)}`,
  );
  if (!existsSync(filled)) {
    rmSync(`${filled}.new`, { recursive: true, force: true });
    await fill(`${filled}.new`);
    renameSync(`${filled}.new`, filled);
  }
  copyState(filled, directory);
}
