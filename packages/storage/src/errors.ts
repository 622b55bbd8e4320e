/** Builds the errors that several stores share. */
import { NarsesError } from "@narses/core";

/** `what` describes the damage or loss, and `remedy` tells the operator what to do. */
export const dataCorrupt = (
  what: string,
  remedy: string,
  data: Readonly<Record<string, unknown>>,
  cause?: unknown,
): NarsesError => new NarsesError("DATA_CORRUPT", `${what}: ${remedy}`, { ...data, damage: what }, { cause });

export const isDamage = (error: unknown): error is NarsesError =>
  error instanceof NarsesError && error.code === "DATA_CORRUPT";

/** Describes the damage without the remedy, which the stores word for a replica. */
export const damageOf = (error: NarsesError): string => String(error.data["damage"] ?? error.message);

export const dataVersion = (file: string, found: number | undefined, ours: number): NarsesError =>
  new NarsesError(
    "DATA_VERSION",
    `${file} has format ${found}, this program writes ${ours}: use the program that wrote it`,
    { file, version: found },
  );

/** The remedy for a damaged state or block store. */
export const FETCH_STATE = "start the replica, which repairs this with the help of its peers";
export const NO_VOTES = "votes may be lost, so this replica must not vote from this log";
