/** A scenario is recorded once. Its oracle then judges the images of many cuts. */
import type { Acknowledged } from "./record.ts";
import type { Recording } from "./recording.ts";

export interface AfterCut {
  /** The folder of the scenario, as in `Recording`. */
  readonly folder: string;
  /** The image, which has taken the place of the recorded disk. */
  readonly disk: string;
  readonly acknowledged: Acknowledged;
}

/** Shows that the oracle notices a missing sync. */
export interface Control {
  /** Matches the paths whose syncs are removed from the record. */
  readonly without: RegExp;
  /** The cut follows the first acknowledgement of this name. */
  readonly after: string;
  /** Matches the oracle's complaint. */
  readonly failure: RegExp;
}

export interface Scenario {
  readonly name: string;
  /** The numbers of cuts in the gate, and at full size. */
  readonly cuts: { readonly sample: number; readonly full: number };
  readonly controls: readonly Control[];
  /** Starts what keeps its power, until the test ends. When a cut is repeated, `folder` already holds its files. */
  surround?(folder: string): Promise<void>;
  record(recording: Recording): Promise<void>;
  /** The oracle. It throws unless the programs start without help, and have everything that was acknowledged. */
  check(afterCut: AfterCut): Promise<void>;
}
