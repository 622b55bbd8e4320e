/** Bounds the work that a block really does, and the blocks that can wait in front of a request. */
import type { Block, Parameters } from "@narses/core";
import { Violation } from "../base/violation.ts";

/** The manual states these bounds, so they are written out here instead of being taken from the code under test. */
const ALLOWANCES_PER_BUDGET = 500;
const BUDGETS_IN_RESERVE = 1.5;
const RESULT_BYTES_MAX = 17 << 20;

const failure = (detail: string): Violation => new Violation("liveness", "work", detail);

export class WorkOracle {
  readonly #parameters: Parameters;
  /** The last slot that any correct replica has executed. */
  #executed = 0;

  constructor(parameters: Parameters) {
    this.#parameters = parameters;
  }

  /** Judges a slot that a correct replica of PBFT has found decided. */
  onDecided(seq: number): Violation | undefined {
    const ahead = seq - this.#executed;
    return ahead > this.#parameters.pipelineDepth ? failure(`${ahead} decided blocks wait for execution`) : undefined;
  }

  /** Judges a block that a correct replica has executed with this many units of work. */
  onExecuted({ header: { seq }, results }: Block, units: number): Violation | undefined {
    this.#executed = Math.max(this.#executed, seq);
    const { workMax = 0 } = this.#parameters;
    const all = results.flat();
    if (workMax > 0 && units > workMax * (all.length / ALLOWANCES_PER_BUDGET + BUDGETS_IN_RESERVE))
      return failure(`block ${seq} has used ${units} units for ${all.length} operations`);
    const bytes = all.reduce((sum, { length }) => sum + length, 0);
    return bytes > RESULT_BYTES_MAX ? failure(`block ${seq} has ${bytes} bytes of results`) : undefined;
  }
}
