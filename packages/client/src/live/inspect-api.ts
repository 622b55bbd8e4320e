/** What the page `/inspect` of a gateway asks the gateway's mirror. */

export const INSPECTED_LISTS = ["operations", "rows", "timers", "failed-timers"] as const;

export interface InspectRequest {
  readonly list: (typeof INSPECTED_LISTS)[number];
  /** For rows, the prefix of their keys. For operations, a party or the beginning of a public key. */
  readonly filter: string;
  /** Leaves out the operations that succeeded. */
  readonly onlyRefused: boolean;
  /** The `next` of the previous page. */
  readonly after: string | undefined;
  /** The mirror first executes this block. */
  readonly atLeastSeq: number;
}

export interface InspectedPage {
  /** The mirror's last block. */
  readonly seq: number;
  /** The first block that a list of operations or of failed timers covers. */
  readonly since?: number;
  readonly items: readonly object[];
  /** Is absent on the last page. */
  readonly next?: string;
}

export type Inspect = (request: InspectRequest) => Promise<InspectedPage>;
