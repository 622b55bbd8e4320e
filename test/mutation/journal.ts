/** Keeps the outcome of each trial on disk, so that a later run repeats only what an edit has outdated. */
import { createHash } from "node:crypto";
import { appendFileSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";

export const hashOf = (...values: readonly unknown[]): string =>
  createHash("sha256").update(JSON.stringify(values)).digest("base64url");

export class Journal {
  readonly #path: string | undefined;
  readonly #entries = new Map<string, unknown>();

  /** Without a path, the journal lasts only as long as the process. */
  constructor(path?: string) {
    this.#path = path;
    if (path === undefined) return;
    mkdirSync(dirname(path), { recursive: true });
    for (const line of existsSync(path) ? readFileSync(path, "utf8").split("\n") : []) {
      try {
        this.#entries.set(...(JSON.parse(line) as [string, unknown]));
      } catch {
        // An interrupted run leaves half a line, and that trial runs again.
      }
    }
  }

  get<T>(key: string): T | undefined {
    return this.#entries.get(key) as T | undefined;
  }

  async remember<T>(key: string, compute: () => Promise<T>): Promise<T> {
    if (this.#entries.has(key)) return this.#entries.get(key) as T;
    const value = await compute();
    this.#entries.set(key, value);
    if (this.#path !== undefined) appendFileSync(this.#path, `\n${JSON.stringify([key, value])}`);
    return value;
  }
}
