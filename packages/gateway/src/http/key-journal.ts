/**
 * Stores a gateway's idempotency keys in LevelDB. The records are JSON under these keys:
 * - `format`: `{ version: 1, clusterId }`
 * - `key/<key>`: a `KeyRecord`. For a token with its own signing key, `<key>` begins with that public key and "\n".
 * - `age/<time of first use, 15 digits>/<key>`: nothing; it orders the keys for expiry
 */
import type { ClassicLevel } from "classic-level";
import { CommandError, EXIT } from "@narses/core/internal";

/** A gateway remembers an idempotency key for this long after its first use. It then counts as new. */
export const GATEWAY_KEY_AGE_MS_MAX: number = 7 * 24 * 3_600_000;
const SWEEP_EVERY_MS = 3_600_000;
const TIME_DIGITS = 15;

/** `operation` is the SHA-256 hash of the encoded operation with sorted fields, in hex. Bytes are base64. */
export type KeyRecord = { readonly operation: string } & (
  | { readonly receipt: string }
  /** The bundle may have been sent. If it has executed, that was in a block after `since`. */
  | { readonly bundle: string; readonly since: number }
);

const ageKey = (timeMs: number): string => `age/${String(timeMs).padStart(TIME_DIGITS, "0")}/`;

function openingError(directory: string, error: unknown): CommandError {
  const { code, message } = ((error as Error).cause ?? error) as NodeJS.ErrnoException;
  if (code === "LEVEL_LOCKED") {
    const advice = "stop it, or give this one a directory of its own with --state";
    return new CommandError("DATA_DIR_LOCKED", EXIT.setup, `another gateway uses ${directory}; ${advice}`, {
      directory,
    });
  }
  const problem = `the gateway cannot open its idempotency keys in ${directory} (${message})`;
  return new CommandError("DISK_FAILED", EXIT.setup, `${problem}; repair it, or pass another --state`, { directory });
}

export class KeyJournal {
  readonly #level: ClassicLevel<string, unknown>;
  readonly #timer: NodeJS.Timeout;

  private constructor(level: ClassicLevel<string, unknown>) {
    this.#level = level;
    // A sweep that fails only keeps the keys for longer.
    this.#timer = setInterval(() => void this.sweep(Date.now()).catch(() => undefined), SWEEP_EVERY_MS).unref();
  }

  /** @throws CommandError DATA_DIR_LOCKED, DATA_DIR_FOREIGN, DATA_VERSION or DISK_FAILED. */
  static async open(directory: string, clusterId: string): Promise<KeyJournal> {
    const { ClassicLevel } = await import("classic-level");
    const level = new ClassicLevel<string, unknown>(directory, { valueEncoding: "json" });
    await level.open().catch((error: unknown) => Promise.reject(openingError(directory, error)));
    const wanted = { version: 1, clusterId };
    const found = ((await level.get("format")) ?? wanted) as typeof wanted;
    if (found.version !== 1 || found.clusterId !== clusterId) {
      await level.close();
      const [code, whose] =
        found.version === 1 ? ["DATA_DIR_FOREIGN", `cluster ${found.clusterId}`] : ["DATA_VERSION", "a later release"];
      const message = `${directory} holds the idempotency keys of ${whose}; pass another --state`;
      throw new CommandError(code, EXIT.setup, message, { directory });
    }
    await level.put("format", wanted, { sync: true });
    return new KeyJournal(level);
  }

  async get(key: string): Promise<KeyRecord | undefined> {
    return (await this.#level.get(`key/${key}`)) as KeyRecord | undefined;
  }

  /** Resolves when the record is on disk. `isNew` starts the key's lifetime. */
  async put(key: string, record: KeyRecord, isNew: boolean): Promise<void> {
    const batch = this.#level.batch().put(`key/${key}`, record);
    if (isNew) batch.put(ageKey(Date.now()) + key, 0);
    await batch.write({ sync: true });
  }

  /** Removes the keys that have expired. */
  async sweep(nowMs: number): Promise<void> {
    for await (const aged of this.#level.keys({ gt: "age/", lt: ageKey(nowMs - GATEWAY_KEY_AGE_MS_MAX) })) {
      const key = aged.slice(ageKey(0).length);
      await this.#level.batch().del(aged).del(`key/${key}`).write();
    }
  }

  close(): Promise<void> {
    clearInterval(this.#timer);
    return this.#level.close();
  }
}
