/** Reads the records of a real etcd 3.7.4 with three members. They are not part of the repository. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const DIRECTORY = fileURLToPath(new URL("../../../../../shared/data/etcd", import.meta.url));

/** Returns one record for each line of the file. If the file is missing, it says so and returns none. */
export function readRecords<T>(name: string): readonly T[] {
  const file = join(DIRECTORY, name);
  if (!existsSync(file)) {
    process.stderr.write(`skipped: the records ${name} are not on this machine\n`);
    return [];
  }
  const lines = readFileSync(file, "utf8").trim().split("\n");
  return lines.map((line) => JSON.parse(line) as T);
}
