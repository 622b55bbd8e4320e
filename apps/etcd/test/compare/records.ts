/** Reads the records of a real etcd 3.7.4 with three members. */
import { readFileSync } from "node:fs";

/** Returns one record for each line of the file. */
export function readRecords<T>(name: string): readonly T[] {
  const lines = readFileSync(new URL(name, import.meta.url), "utf8")
    .trim()
    .split("\n");
  return lines.map((line) => JSON.parse(line) as T);
}
