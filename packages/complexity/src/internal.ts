/** The entry `@narses/complexity/internal`. The benchmarks use these names, and no release promises them. */
export { addTo, busiestBytesOf, merged, typeOf, volumeOf, type Traffic, type Volume } from "./clusters/traffic.ts";
export { type Costs, isEngine } from "./costs.ts";
export { counting, type CountedCase } from "./count.ts";
export { requireTookPlace, type Snapshot } from "./outcome.ts";
export { againstSize, costChecks, costPlots, costTable, labelOf, nameOf } from "./report/costs.ts";
export { costRecordOf, csvOf, type CsvRecord } from "./report/csv.ts";
export { describeEnvironment, observeEnvironment, type Environment } from "./report/environment.ts";
export {
  fitsOf,
  fitTables,
  isFigures,
  markdownTable,
  renderHtml,
  renderMarkdown,
  renderPlots,
  targetTable,
} from "./report/render.ts";
export { Checks, figure, median, resultOf } from "./report/result.ts";
export type {
  BenchResult,
  Cell,
  Metric,
  Outcome,
  Plot,
  Section,
  StoredResult,
  Table,
  Target,
} from "./report/result.ts";
export {
  batchOf,
  faultsOf,
  isByzantine,
  isCompact,
  loadBytes,
  parametersOf,
  problemOfCase,
  replicasFor,
  SCENARIOS,
  stepsOf,
  type Case,
  type Step,
} from "./scenario.ts";
