/**
 * The crash points at which a replica kills itself. A row names a record and the message that may be sent only once
 * that record is durable. A moment is a point in that sequence of writing, syncing and sending.
 */
import type { CleaningMoment } from "./cleaning-kills.ts";

export const MOMENTS = [
  "before the record is written",
  "written, not synced",
  "synced, nothing sent",
  "sent to one peer",
  "sent to all",
] as const;
/** The moments of a log truncation, which sends nothing. */
export const TRUNCATION_MOMENTS = [
  "before the record is written",
  "written, not synced",
  "synced, nothing sent",
  "cut written, not synced",
  "cut synced",
  "truncated",
] as const;
/** The moments of a CHECKPOINT, whose record is the state itself. */
export const CHECKPOINT_MOMENTS = [
  "before the record is written",
  "written, not synced",
  "synced, nothing sent",
  "sent to one peer",
  "sent to all",
] as const;

export type Moment = (typeof MOMENTS)[number] | (typeof TRUNCATION_MOMENTS)[number];

export const ROWS = [
  "PRE-PREPARE",
  "PREPARE",
  "COMMIT",
  "VIEW-CHANGE by the primary",
  "VIEW-CHANGE by a backup",
  "NEW-VIEW, its sender",
  "NEW-VIEW, a receiver",
  "CHECKPOINT",
  "truncation",
] as const;
export type Row = (typeof ROWS)[number];

export interface CrashSpec {
  readonly row: Row;
  readonly moment: Moment;
}

/** The second argument of replica-program.ts, which is passed as JSON. */
export interface ProgramOptions {
  /** The moment of cleaning the page log at which the replica dies. It then also has the smallest cache. */
  readonly cleaning?: CleaningMoment;
  readonly crash?: CrashSpec;
}
