/** Keeps track of the damage on a replica's disk, from its discovery to its repair. It outlives a replica instance. */
import { NarsesError, type Logger } from "@narses/core";
import {
  blockNobodyHas,
  type Clock,
  type DamageStatus,
  type IntegrityStatus,
  type ReplicaStatus,
} from "@narses/runtime";
import { REPAIRS_PER_HOUR_MAX } from "../limits.ts";

const HOUR_MS = 3_600_000;
export const NO_PEER =
  "this cluster has no other replica to fetch the state from. Follow the runbook for a lost cluster";

/** A block that cannot be decoded although its checksum is right is not damage. No repair would change it. */
export const isDamage = (error: unknown): error is NarsesError =>
  error instanceof NarsesError && error.code === "DATA_CORRUPT" && error.data["isIntact"] !== true;

/** Returns the description in an error's message, without the remedy. */
export const damageText = ({ message, data }: NarsesError): string =>
  typeof data["damage"] === "string" ? data["damage"] : message;

export class DamageRecord {
  readonly #clock: Clock;
  readonly #logger: Logger;
  #damage: DamageStatus | undefined;
  #scrubbedMs: number | undefined;
  /** The damage that ended the last instance. The next instance repairs it while it opens the stores. */
  #pending: NarsesError | undefined;
  #repairsMs: readonly number[] = [];
  /** The obstacles to a repair, by the directory of the store that stays damaged. */
  readonly #unrepairable = new Map<unknown, string>();

  constructor(clock: Clock, logger: Logger) {
    this.#clock = clock;
    this.#logger = logger;
  }

  get status(): IntegrityStatus {
    return {
      ...(this.#damage !== undefined && { damage: this.#damage }),
      ...(this.#scrubbedMs !== undefined && { scrubbedMs: this.#scrubbedMs }),
    };
  }

  get isPending(): boolean {
    return this.#pending !== undefined;
  }

  /** Reports damage that the caller goes on to repair. */
  report(error: NarsesError): void {
    const what = damageText(error);
    this.#damage = { what, foundMs: this.#clock.wallMs(), repaired: false };
    this.#logger.error({ code: error.code }, `DAMAGE on disk: ${what}`);
  }

  /** Reports damage in an open store. Returns the error with which the instance must end, if it must. */
  foundInUse(error: NarsesError): NarsesError | undefined {
    if (error.data["isIntact"] === true) return undefined;
    if (this.#pending !== undefined || this.#unrepairable.has(error.data["path"])) return undefined;
    this.report(error);
    const nowMs = this.#clock.monotonicMs();
    this.#repairsMs = [...this.#repairsMs.filter((atMs) => nowMs - atMs < HOUR_MS), nowMs];
    const what = damageText(error);
    if (this.#repairsMs.length > REPAIRS_PER_HOUR_MAX) {
      const often = `damage was found ${this.#repairsMs.length} times within an hour`;
      return new NarsesError("DATA_CORRUPT", `${what}; ${often}, so replace this disk or machine`, error.data);
    }
    this.#pending = error;
    return new NarsesError("DATA_CORRUPT", `${what}; it repairs its stores, and then runs again by itself`, error.data);
  }

  takePending(): NarsesError | undefined {
    const pending = this.#pending;
    this.#pending = undefined;
    return pending;
  }

  /** Records that the store in `directory` stays damaged. Further damage in it does not end the instance. */
  giveUp(directory: string, obstacle: string): void {
    this.#unrepairable.set(directory, obstacle);
    this.#setObstacle(obstacle);
  }

  scrubbed(): void {
    this.#scrubbedMs = this.#clock.wallMs();
  }

  /** Follows the progress of a repair. Returns false once there is nothing left to follow. */
  follow(status: ReplicaStatus): boolean {
    const damage = this.#damage;
    if (damage === undefined || damage.repaired || this.#pending !== undefined) return false;
    const isStranded = status.n === 1 && (status.transfer !== null || status.engine.silence?.cause === "amnesia");
    const [lasting = isStranded ? NO_PEER : undefined] = this.#unrepairable.values();
    this.#setObstacle(lasting ?? (status.blockGaps.length > 0 ? blockNobodyHas(status) : undefined));
    const { blockGaps, halted, engine, head, lastBlock = 0 } = status;
    const hasState = halted === null && head.seq >= Math.max(engine.stableSeq, lastBlock);
    if (lasting !== undefined || !hasState || blockGaps.length > 0 || engine.silence !== undefined) return true;
    this.#damage = { what: damage.what, foundMs: damage.foundMs, repaired: true };
    this.#logger.info({}, `the damage on disk is repaired: ${damage.what}`);
    return false;
  }

  #setObstacle(obstacle: string | undefined): void {
    if (this.#damage === undefined || this.#damage.obstacle === obstacle) return;
    const { what, foundMs } = this.#damage;
    this.#damage = { what, foundMs, repaired: false, ...(obstacle !== undefined && { obstacle }) };
    if (obstacle !== undefined) this.#logger.error({}, `the damage on disk cannot be repaired: ${what}; ${obstacle}`);
  }
}
