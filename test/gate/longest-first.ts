import { relative } from "node:path";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { secondsOf } from "./select.ts";

/** Starts the slowest files first, so that no run ends with one busy worker and the others idle. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const seconds = ({ moduleId }: TestSpecification): number => secondsOf(relative(this.ctx.config.root, moduleId));
    return files.toSorted((a, b) => seconds(b) - seconds(a));
  }
}
