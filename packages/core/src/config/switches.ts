/**
 * Declares the switches, which are the parameters that a cluster file leaves out while they are off. Each row has the
 * value that an absent switch means, and the value that a new cluster gets. An absent value decides cluster ids and
 * stored results, so it must not change. A new row must keep the rules of `compatibility.ts`.
 */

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
  /** The value that applies when a cluster file omits the parameter. */
  readonly absent: boolean | number;
  /** The value that a new cluster gets. Without one, the switch is a choice that is off by default. */
  readonly current?: boolean | number;
  /** A clause that tells operators what happens in a cluster without the switch. */
  readonly without?: string;
  /** The only engine with which a new cluster gets the switch. */
  readonly only?: "pbft";
  /** Whether the switch sets the layout of the state, so that no reconfiguration can change it. */
  readonly isFixedAtCreation?: boolean;
}

/** The `executionVersion` of a new cluster, which is the latest. */
export const EXECUTION_VERSION = 3;
/** Tells operators what happens in a cluster with the previous one. */
export const WITHOUT_VERSION_3 = "a withdrawn signature can count again for a later step of its plan";

const TABLE: Readonly<Record<SwitchName, Omit<Switch, "name">>> = {
  orderedKeys: {
    absent: false,
    current: true,
    without: "the application cannot read ranges of keys",
    isFixedAtCreation: true,
  },
  leaseTicks: { absent: 0 },
  eventsOnce: {
    absent: false,
    current: true,
    without: "subscribers can get an event twice",
  },
  stateBits: { absent: 16, isFixedAtCreation: true },
  linear: { absent: false },
  checkpointRoots: { absent: false },
  workMax: {
    absent: 0,
    current: 250_000,
    without: "one expensive request can stall every replica",
  },
  idempotencyMs: {
    absent: 0,
    current: 7 * 86_400_000,
    without: "`submit` refuses its option `idempotencyKey`",
  },
  compactViewChange: {
    absent: false,
    current: true,
    without: "a view change sends every certificate to every replica",
    only: "pbft",
  },
  pageLog: { absent: false, current: true },
  executionVersion: {
    absent: 1,
    current: EXECUTION_VERSION,
    without: "a long invalid request can fork the replicas, and a primary can starve a client",
  },
  idempotencyKeysMax: { absent: 0 },
  pageSplitBytes: {
    absent: 0,
    current: 8_192,
    without: "one client can fill a page of the state, and each key costs more as the state grows",
  },
  admitsByParty: { absent: false },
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
