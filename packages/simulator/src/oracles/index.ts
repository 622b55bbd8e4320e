/** Lists and creates the oracles, one per property. `simulate.ts` checks liveness, because that needs the clock. */
import type { EngineName, Parameters, ReplicaId } from "@narses/core";
import { type Application, COUNTER } from "../application.ts";
import type { EpochBook } from "../epochs/book.ts";
import { changeWatch } from "../coverage/change-watch.ts";
import type { Coverage } from "../coverage/coverage.ts";
import { coverageObserver } from "../coverage/observer.ts";
import type { Toolkit } from "../engine/keyring.ts";
import { accusationOracle } from "./accusation.ts";
import { agreementOracle } from "./agreement.ts";
import { boundsOracle } from "./bounds.ts";
import { certificateOracle } from "./certificate.ts";
import { durabilityOracle } from "./durability.ts";
import { epochsOracle } from "./epochs.ts";
import { executionOracle } from "./execution.ts";
import { leasesOracle } from "./leases.ts";
import { linearizabilityOracle, type ApplicationReport } from "./linearizability.ts";
import { linearizabilitySearchOracle } from "./linearizability-search.ts";
import { modelOracle, type ModelOptions } from "./model.ts";
import { nonEquivocationOracle } from "./non-equivocation.ts";
import type { Oracle } from "./oracle.ts";
import { receiptsOracle } from "./receipts.ts";
import { stateOracle } from "./state.ts";
import { validityOracle } from "./validity.ts";
import { viewsOracle } from "./views.ts";

export const ORACLE_NAMES = [
  "agreement",
  "validity",
  "non-equivocation",
  "durability",
  "execution",
  "certificate",
  "state",
  "bounds",
  "views",
  "linearizability",
  "linearizability-search",
  "accusation",
  "epochs",
  "receipts",
  "leases",
  "model",
] as const;
export type OracleName = (typeof ORACLE_NAMES)[number];

export interface OracleOptions {
  readonly engine: EngineName | undefined;
  readonly book: EpochBook;
  readonly parameters: Parameters;
  readonly toolkit: Toolkit;
  /** True if no replica is faulty and no client misbehaves. Then no replica may be accused. */
  readonly allCorrect: boolean;
  readonly isCorrect: (id: ReplicaId, epoch: number) => boolean;
  readonly isWatched: ModelOptions["isWatched"];
  /** True in a run of the feature "leases", whose links and disks are quick. */
  readonly hasLeases?: boolean;
  /** Returns the virtual time. */
  readonly now: () => number;
  readonly coverage: Coverage;
  /** The application of whole replicas, or undefined for the counter of the minimal runtime. */
  readonly application: Application | undefined;
  /** Receives the counts by result at the end of the run. */
  readonly report?: ApplicationReport;
  /** The slot after which the run begins. The default is 0. */
  readonly base?: number | undefined;
  /** The oracles to run, or undefined for all of them. */
  readonly selected: readonly OracleName[] | undefined;
}

const FACTORIES: Readonly<Record<OracleName, (o: OracleOptions) => Oracle>> = {
  agreement: agreementOracle,
  validity: validityOracle,
  "non-equivocation": nonEquivocationOracle,
  durability: durabilityOracle,
  execution: executionOracle,
  certificate: ({ book, toolkit }) => certificateOracle(book, toolkit),
  state: ({ base }) => stateOracle(base),
  bounds: ({ book }) => boundsOracle(book),
  views: ({ book }) => viewsOracle(book),
  epochs: ({ book }) => epochsOracle(book),
  linearizability: ({ now, application, parameters, book, report, base }) =>
    linearizabilityOracle(now, application, parameters, { book, report, base }),
  "linearizability-search": ({ now, coverage }) => linearizabilitySearchOracle(now, coverage),
  receipts: receiptsOracle,
  leases: ({ now, parameters }) => leasesOracle(now, parameters),
  accusation: accusationOracle,
  model: modelOracle,
};

/** Returns whether an oracle fits the run. The search needs a model of the application, which only the counter has. */
const applies = (name: OracleName, { application, engine, hasLeases }: OracleOptions): boolean =>
  (name !== "leases" || hasLeases === true) &&
  (engine === undefined || OF_EVERY_ENGINE.has(name)) &&
  (name !== "linearizability-search" || application === undefined || application === COUNTER);

/** The oracles that work with every engine. The others check PBFT messages. */
const OF_EVERY_ENGINE: ReadonlySet<OracleName> = new Set<OracleName>([
  "agreement",
  "validity",
  "execution",
  "state",
  "linearizability",
  "linearizability-search",
  "receipts",
]);

export const createOracles = (o: OracleOptions): readonly Oracle[] => [
  ...ORACLE_NAMES.filter((name) => applies(name, o) && (o.selected?.includes(name) ?? true)).map((name) =>
    FACTORIES[name](o),
  ),
  ...(o.engine === undefined ? [coverageObserver(o.coverage, o.book), changeWatch(o.coverage, o.book)] : []),
];
