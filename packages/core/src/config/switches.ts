/**
 * Declares each parameter that was added after release 0.1. The profiles, the upgrade and the
 * reference all derive from this table. A released row decides cluster ids and stored results, so it must not change.
 * A new row must keep the rules of `compatibility.ts`.
 */
import type { Release } from "./releases.ts";

/** The optional members of `Parameters`. `PARAMETER_DEFAULTS` does not compile if one is missing here. */
export type SwitchName =
  | "orderedKeys"
  | "leaseTicks"
  | "eventsOnce"
  | "stateBits"
  | "linear"
  | "checkpointRoots"
  | "workMax"
  | "idempotencyMs"
  | "compactViewChange"
  | "pageLog"
  | "executionVersion"
  | "idempotencyKeysMax"
  | "pageSplitBytes"
  | "admitsByParty";

export interface Switch {
  readonly name: SwitchName;
  /** The first release that knows the parameter. */
  readonly since: Release;
  /** The value that applies when a cluster file omits the parameter. */
  readonly absent: boolean | number;
  /** The value that `init` writes since that release. Without one, the switch is a choice and in no profile. */
  readonly current?: boolean | number;
  /** A clause that tells operators what happens in a cluster without the switch. */
  readonly without?: string;
  /** The only engine whose profiles have the switch. */
  readonly only?: "pbft";
  /** Whether the switch sets the layout of the state, so that no reconfiguration can change it. */
  readonly isFixedAtCreation?: boolean;
  /** Whether `init` of the ledger or of a service sets the switch on top of the profile. */
  readonly isSetByApplications?: boolean;
}

const TABLE: Readonly<Record<SwitchName, Omit<Switch, "name">>> = {
  orderedKeys: {
    since: "0.2",
    absent: false,
    current: true,
    without: "the application cannot read ranges of keys",
    isFixedAtCreation: true,
  },
  leaseTicks: { since: "0.2", absent: 0 },
  eventsOnce: {
    since: "0.3",
    absent: false,
    current: true,
    without: "subscribers can get an event twice",
  },
  stateBits: { since: "0.3", absent: 16, isFixedAtCreation: true, isSetByApplications: true },
  linear: { since: "0.3", absent: false },
  checkpointRoots: { since: "0.3", absent: false, isSetByApplications: true },
  workMax: {
    since: "0.4",
    absent: 0,
    current: 250_000,
    without: "one expensive request can stall every replica",
  },
  idempotencyMs: {
    since: "0.4",
    absent: 0,
    current: 7 * 86_400_000,
    without: "`submit` refuses its option `idempotencyKey`",
  },
  compactViewChange: {
    since: "0.4",
    absent: false,
    current: true,
    without: "a view change sends every certificate to every replica",
    only: "pbft",
  },
  pageLog: {
    since: "0.4",
    absent: false,
    current: true,
    without: "a large state costs many more writes",
  },
  executionVersion: {
    since: "0.5",
    absent: 1,
    current: 2,
    without: "a long invalid request can fork the replicas, they notice a fork late, and a primary can starve a client",
  },
  idempotencyKeysMax: { since: "0.5", absent: 0 },
  pageSplitBytes: {
    since: "0.5",
    absent: 0,
    current: 8_192,
    without: "one client can fill a page of the state, and each key costs more as the state grows",
  },
  admitsByParty: { since: "0.7", absent: false },
};

export const SWITCHES: readonly Switch[] = Object.entries(TABLE).map(([name, row]) => ({
  name: name as SwitchName,
  ...row,
}));

/** Returns whether the switch has another value than it has when a cluster file omits it. */
export function isSwitchedOn(parameters: Partial<Record<SwitchName, unknown>>, name: SwitchName): boolean {
  const value = parameters[name];
  return value !== undefined && value !== TABLE[name].absent;
}
