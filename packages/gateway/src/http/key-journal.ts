/**
 * Stores a gateway's idempotency keys. Nobody else has them, so a damaged journal is refused and never rebuilt.
 * The records are JSON under these keys:
 * - `format`: `{ version: 1, clusterId }`
 * - `key/<key>`: a `KeyRecord`. For a token with its own signing key, `<key>` begins with that public key and "\n".
 * - `age/<time of first use, 15 digits>/<key>`: nothing; it orders the keys for expiry
 */
import { CommandError, EXIT, NarsesError } from "@narses/core";
import { damageOf, isDamage, openRecords, type RecordStore } from "@narses/storage";
import { HttpError } from "./http-error.ts";

/** A gateway remembers an idempotency key for this long after its first use. It then counts as new. */
export const GATEWAY_KEY_AGE_MS_MAX: number = 7 * 24 * 3_600_000;
const SWEEP_EVERY_MS = 3_600_000;
const SWEPT_PER_WRITE = 512;
const TIME_DIGITS = 15;

/** `operation` is the SHA-256 hash of the encoded operation with sorted fields, in hex. Bytes are base64. */
export type KeyRecord = { readonly operation: string } & (
  | { readonly receipt: string }
  /** The bundle may have been sent. If it has executed, that was in a block after `since`. */
  | { readonly bundle: string; readonly since: number }
);

const ageKey = (timeMs: number): string => `age/${String(timeMs).padStart(TIME_DIGITS, "0")}/`;

function explained(directory: string, error: unknown): CommandError {
  const failure = (code: string, text: string): CommandError => new CommandError(code, EXIT.setup, text, { directory });
  if (error instanceof NarsesError && error.code === "DATA_DIR_LOCKED") {
    const advice = "stop it, or give this one a directory of its own with --state";
    return failure("DATA_DIR_LOCKED", `another gateway uses ${directory}; ${advice}`);
  }
  if (isDamage(error)) {
    const problem = `the gateway's idempotency keys are damaged: ${damageOf(error)}`;
    const risk = "Without them, a repeated request could execute twice";
    const remedy = `When no caller will repeat an earlier request, move ${directory} away and start the gateway again`;
    return failure("DATA_CORRUPT", `${problem}. ${risk}. ${remedy}`);
  }
  const problem = `the gateway cannot use its idempotency keys in ${directory} (${(error as Error).message})`;
  const advice = "keep these keys, because a repeated request could execute twice without them";
  return failure("DISK_FAILED", `${problem}; ${advice}`);
}

async function requireOwn(records: RecordStore, clusterId: string): Promise<void> {
  const { directory } = records;
  const wanted = JSON.stringify({ version: 1, clusterId });
  const [stored = wanted] = await records.get(["format"]);
  const found = JSON.parse(stored) as { readonly version: number; readonly clusterId: string };
  if (found.version === 1 && found.clusterId === clusterId) return records.write(new Map([["format", wanted]]));
  const [code, whose] =
    found.version === 1 ? ["DATA_DIR_FOREIGN", `cluster ${found.clusterId}`] : ["DATA_VERSION", "a later release"];
  const message = `${directory} holds the idempotency keys of ${whose}; pass another --state`;
  throw new CommandError(code, EXIT.setup, message, { directory });
}

export class KeyJournal {
  readonly #note: (text: string) => void;
  readonly #timer: NodeJS.Timeout;
  #records: RecordStore;
  /** A store takes no write after its disk has failed, so the next call opens it again. */
  #failed: RecordStore | undefined;
  #reopening: Promise<void> | undefined;
  #noted = "";
  #isClosed = false;

  private constructor(records: RecordStore, note: (text: string) => void) {
    this.#records = records;
    this.#note = note;
    // A sweep that fails only keeps the keys for longer.
    this.#timer = setInterval(() => void this.sweep(Date.now()).catch(() => undefined), SWEEP_EVERY_MS).unref();
  }

  /**
   * `note` receives the cause when the open journal fails.
   * @throws CommandError DATA_CORRUPT, DATA_DIR_LOCKED, DATA_DIR_FOREIGN, DATA_VERSION or DISK_FAILED.
   */
  static async open(
    directory: string,
    clusterId: string,
    note: (text: string) => void = () => undefined,
  ): Promise<KeyJournal> {
    let records: RecordStore | undefined;
    try {
      records = await openRecords(directory);
      await requireOwn(records, clusterId);
      return new KeyJournal(records, note);
    } catch (error) {
      await records?.close();
      throw error instanceof CommandError ? error : explained(directory, error);
    }
  }

  async get(key: string): Promise<KeyRecord | undefined> {
    const [json] = await this.#use((records) => records.get([`key/${key}`]));
    return json === undefined ? undefined : (JSON.parse(json) as KeyRecord);
  }

  /** Resolves when the record is on disk. `isNew` starts the key's lifetime. */
  put(key: string, record: KeyRecord, isNew: boolean): Promise<void> {
    const changes = new Map([[`key/${key}`, JSON.stringify(record)]]);
    if (isNew) changes.set(ageKey(Date.now()) + key, "0");
    return this.#use((records) => records.write(changes));
  }

  /** Removes the keys that have expired. */
  sweep(nowMs: number): Promise<void> {
    return this.#use(async (records) => {
      const expired = new Map<string, undefined>();
      for await (const [aged] of records.entries({ gte: "age/", lt: ageKey(nowMs - GATEWAY_KEY_AGE_MS_MAX) })) {
        expired.set(aged, undefined).set(`key/${aged.slice(ageKey(0).length)}`, undefined);
        if (expired.size < SWEPT_PER_WRITE) continue;
        await records.write(expired);
        expired.clear();
      }
      await records.write(expired);
    });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearInterval(this.#timer);
    await this.#reopening?.catch(() => undefined);
    await this.#records.close();
  }

  /** @throws HttpError DATA_CORRUPT or DISK_FAILED. Its message has no path, because the caller gets it. */
  async #use<T>(use: (records: RecordStore) => Promise<T>): Promise<T> {
    let records = this.#records;
    try {
      if (this.#failed === records && !this.#isClosed) {
        this.#reopening ??= this.#reopen();
        await this.#reopening;
        records = this.#records;
      }
      return await use(records);
    } catch (error) {
      if (this.#isClosed) throw error;
      const { code, message } = explained(records.directory, error);
      if (records === this.#records && records.damage === undefined) this.#failed = records;
      if (code !== this.#noted) this.#note(message);
      this.#noted = code;
      const advice = "repeat the request with the same key when its operator has repaired that";
      throw new HttpError(503, code, `the gateway cannot use its idempotency keys; ${advice}`);
    }
  }

  async #reopen(): Promise<void> {
    try {
      this.#records = await this.#records.reopen();
      this.#noted = "";
    } finally {
      this.#reopening = undefined;
    }
  }
}
