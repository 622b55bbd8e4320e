/** Describes a mutant: text to replace in a copy of the sources, and the number of seeds allowed for detecting it. */
import type { FeatureOptions } from "../../packages/simulator/src/features/draw.ts";
import type { FaultKind } from "../../packages/simulator/src/options.ts";
import type { OracleName } from "../../packages/simulator/src/oracles/index.ts";
import type { Depth } from "../../packages/simulator/src/base/depth.ts";

export interface Edit {
  /** The file's path, relative to `packages/`. */
  readonly file: string;
  /** The text to replace. It must occur exactly `places` times (once by default), and every occurrence is replaced. */
  readonly find: string;
  readonly replace: string;
  readonly places?: number;
}

export interface Mutation {
  readonly name: string;
  readonly edits: readonly Edit[];
  /** The mutant must be detected within this many seeds. */
  readonly seedsMax: number;
  readonly depth?: Depth;
  /** Fault kinds to cycle through, one per seed. */
  readonly faults?: readonly FaultKind[];
  /** The only oracle whose violation counts. If it is absent, any failure counts. */
  readonly oracle?: OracleName | "history" | "vote-history";
  readonly options?: Omit<FeatureOptions, "seed" | "faults">;
}

export const FAULTS_IN_TURN: readonly FaultKind[] = ["crash", "network", "byzantine", "all"];

export const edit = (file: string, find: string, replace: string): Edit => ({ file, find, replace });
