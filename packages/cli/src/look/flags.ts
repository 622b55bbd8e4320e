/** The arguments and options of the commands that look into an application. */
import type { ClientFlags } from "../options.ts";
import type { AppFlags } from "../product.ts";

/** Without --from, `timers --failed` searches this many of the last blocks. */
export const FAILURES_BLOCKS = 10_000;

export type Wanted = number | "latest";

export interface LookFlags extends ClientFlags, AppFlags {
  readonly archive?: string;
  readonly snapshot?: string;
  readonly save?: string;
  readonly failed?: boolean;
  readonly from?: number;
}
