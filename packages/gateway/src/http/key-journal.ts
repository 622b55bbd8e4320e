/**
 * Reads the journal of idempotency keys that a gateway's directory may hold. No key is added to it. Nobody else has
 * these keys, so a damaged journal is refused and never rebuilt.
 * The records are JSON under these keys:
 * - `format`: `{ version: 1, clusterId }`
 * - `retired`: the time at which a gateway first opened the journal only to read it
 * - `key/<key>`: a `KeyRecord`. For a token with its own signing key, `<key>` begins with that public key and "\n".
 * - `age/<time of first use, 15 digits>/<key>`: nothing; it orders the keys for expiry
 */
import { existsSync, readdirSync } from "node:fs";
import { CommandError, EXIT, NarsesError } from "@narses/core";
import { damageOf, isDamage, openRecords, type RecordStore } from "@narses/storage";
import { HttpError } from "./http-error.ts";

/** A key in the journal holds for this long after its first use. It then counts as new. */
export const JOURNAL_KEY_LIFETIME_MS: number = 7 * 24 * 3_600_000;
const SWEEP_EVERY_MS = 3_600_000;
const SWEPT_PER_WRITE = 512;
const TIME_DIGITS = 15;
/** Any one of these shows that there is a journal, even if it has lost its other files. */
const JOURNAL_FILE = /^(CURRENT|MANIFEST-\d+|\d+\.(ldb|log))$/;

/** `operation` is the SHA-256 hash of the encoded operation with sorted fields, in hex. Bytes are base64. */
export type KeyRecord = { readonly operation: string } & (
  | { readonly receipt: string }
  /** The signed bundle, which may have been sent. */
  | { readonly bundle: string }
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
  const [stored] = await records.get(["format"]);
  if (stored === undefined) return;
  const found = JSON.parse(stored) as { readonly version: number; readonly clusterId: string };
  if (found.version === 1 && found.clusterId === clusterId) return;
  const [code, whose] =
    found.version === 1 ? ["DATA_DIR_FOREIGN", `cluster ${found.clusterId}`] : ["DATA_VERSION", "a later release"];
  const message = `${directory} holds the idempotency keys of ${whose}; pass another --state`;
  throw new CommandError(code, EXIT.setup, message, { directory });
}

async function retire(records: RecordStore): Promise<number> {
  const [stored] = await records.get(["retired"]);
  if (stored !== undefined) return Number(stored);
  const nowMs = Date.now();
  await records.write(new Map([["retired", String(nowMs)]]));
  return nowMs;
}

export class KeyJournal {
  readonly #retiredMs: number;
  readonly #records: RecordStore;
  readonly #note: (text: string) => void;
  readonly #timer: NodeJS.Timeout;
  #noted = "";

  private constructor(records: RecordStore, retiredMs: number, note: (text: string) => void) {
    this.#retiredMs = retiredMs;
    this.#records = records;
    this.#note = note;
    // A sweep that fails only keeps the keys for longer.
    this.#timer = setInterval(() => void this.sweep(Date.now()).catch(() => undefined), SWEEP_EVERY_MS).unref();
  }

  /**
   * Returns undefined if the directory holds no journal. `note` receives the cause when the open journal fails.
   * @throws CommandError DATA_CORRUPT, DATA_DIR_LOCKED, DATA_DIR_FOREIGN, DATA_VERSION or DISK_FAILED.
   */
  static async open(
    directory: string,
    clusterId: string,
    note: (text: string) => void = () => undefined,
  ): Promise<KeyJournal | undefined> {
    let records: RecordStore | undefined;
    try {
      if (!existsSync(directory) || !readdirSync(directory).some((name) => JOURNAL_FILE.test(name))) return undefined;
      records = await openRecords(directory);
      await requireOwn(records, clusterId);
      return new KeyJournal(records, await retire(records), note);
    } catch (error) {
      await records?.close();
      throw error instanceof CommandError ? error : explained(directory, error);
    }
  }

  /** @throws HttpError DATA_CORRUPT or DISK_FAILED. Its message has no path, because the caller gets it. */
  async get(key: string): Promise<KeyRecord | undefined> {
    try {
      const [json] = await this.#records.get([`key/${key}`]);
      return json === undefined ? undefined : (JSON.parse(json) as KeyRecord);
    } catch (error) {
      const { code, message } = explained(this.#records.directory, error);
      if (code !== this.#noted) this.#note(message);
      this.#noted = code;
      const advice = "repeat the request with the same key when its operator has repaired that";
      throw new HttpError(503, code, `the gateway cannot use its idempotency keys; ${advice}`);
    }
  }

  /** The gateway that wrote this journal has taken no request for at least this long. */
  ageMs(): number {
    return Date.now() - this.#retiredMs;
  }

  /** Removes the keys that have expired. */
  async sweep(nowMs: number): Promise<void> {
    const records = this.#records;
    const expired = new Map<string, undefined>();
    for await (const [aged] of records.entries({ gte: "age/", lt: ageKey(nowMs - JOURNAL_KEY_LIFETIME_MS) })) {
      expired.set(aged, undefined).set(`key/${aged.slice(ageKey(0).length)}`, undefined);
      if (expired.size < SWEPT_PER_WRITE) continue;
      await records.write(expired);
      expired.clear();
    }
    await records.write(expired);
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.#records.close();
  }
}
