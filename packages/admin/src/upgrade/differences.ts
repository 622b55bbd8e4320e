/**
 * Compares a cluster with what a new cluster gets. Only the agreed configurations and this program count, so no replica's
 * report can influence what an upgrade adopts.
 */
import type { Epochs } from "@narses/client";
import {
  defaultParameters,
  isSwitchedOn,
  PARAMETER_DEFAULTS,
  quorums,
  SWITCHES,
  todaysSwitches,
  WINDOW,
  WITHOUT_VERSION_3,
  type ClusterConfig,
  type Parameters,
  type Switch,
} from "@narses/core";

/** What `init` of an application writes on top of today's rules. */
export interface ApplicationDefaults {
  readonly appVersion?: number;
  readonly parameters?: Partial<Parameters>;
}

/** The field names appear in the JSON output. */
export interface Difference {
  readonly name: keyof Parameters | "appVersion";
  readonly value: boolean | number;
  /** The value that a new cluster gets. */
  readonly today: boolean | number;
  /** An upgrade adopts only what is "missing". */
  readonly kind: "missing" | "chosen" | "fixed";
}

/** The configurations of all epochs, beginning with the current one. */
export type History = readonly [ClusterConfig, ...ClusterConfig[]];

export function historyOf(epochs: Epochs): History {
  const { cluster } = epochs.current;
  const earlier = Array.from({ length: epochs.count - 1 }, (_, age) => epochs.of(cluster.epoch - 1 - age));
  return [cluster, ...earlier.flatMap((epoch) => epoch?.cluster ?? [])];
}

/** A file omits a switch that is off, so only an earlier epoch can show that somebody has chosen that. */
function kindOf(history: History, { name, isFixedAtCreation }: Switch): Difference["kind"] {
  if (isFixedAtCreation === true) return "fixed";
  if (name === "executionVersion") return "missing";
  return history.some(({ parameters }) => isSwitchedOn(parameters, name)) ? "chosen" : "missing";
}

function switchDifferences(history: History, application: ApplicationDefaults): readonly Difference[] {
  const [{ engine, parameters }] = history;
  const wanted = { ...todaysSwitches(engine), ...application.parameters };
  return SWITCHES.filter(({ name }) => isSwitchedOn(wanted, name)).flatMap((row) => {
    const { name, absent } = row;
    const value = parameters[name] ?? absent;
    const today = wanted[name] ?? absent;
    return value === today ? [] : [{ name, value, today, kind: kindOf(history, row) }];
  });
}

/** Returns whether the parameter still has the default that an epoch with the classic view change gave it. */
function hasClassicDefault(history: History, name: keyof Parameters): boolean {
  const value = history[0].parameters[name];
  for (const { parameters, replicas, f, engine } of history) {
    if (parameters[name] !== value) return false;
    const classic = defaultParameters(quorums(replicas.length, f), engine);
    if (parameters.compactViewChange !== true && classic[name] === value) return true;
  }
  return false;
}

function windowDifferences(history: History): readonly Difference[] {
  const shrunk = WINDOW.filter((name) => hasClassicDefault(history, name));
  // The window and the interval must fit each other, so a choice of one keeps both.
  if (!shrunk.includes("logWindow") || !shrunk.includes("checkpointInterval")) return [];
  return shrunk.flatMap((name) => {
    const today = PARAMETER_DEFAULTS[name];
    const value = history[0].parameters[name] ?? today;
    return value === today ? [] : [{ name, value, today, kind: "missing" }];
  });
}

function rulesDifferences([cluster]: History, { appVersion: today = 1 }: ApplicationDefaults): readonly Difference[] {
  const value = cluster.appVersion ?? 1;
  return value < today ? [{ name: "appVersion", value, today, kind: "missing" }] : [];
}

export function differencesOf(history: History, application: ApplicationDefaults = {}): readonly Difference[] {
  const switches = switchDifferences(history, application);
  const staysClassic = switches.some(({ name, kind }) => name === "compactViewChange" && kind === "chosen");
  return [...rulesDifferences(history, application), ...switches, ...(staysClassic ? [] : windowDifferences(history))];
}

/** Describes a value that differs from that of a new cluster, with its consequence. */
export function departureText({ name, value, today }: Omit<Difference, "kind">): string {
  if (name === "appVersion") return `the application's rules are older than version ${String(today)}`;
  const isVersion2 = name === "executionVersion" && value === 2;
  const row = SWITCHES.find((each) => each.name === name && each.absent === value);
  const without = isVersion2 ? WITHOUT_VERSION_3 : row?.without;
  return `${name}=${String(value)} instead of ${String(today)}${without === undefined ? "" : `, so ${without}`}`;
}

const REMARKS: Readonly<Record<Difference["kind"], string>> = {
  missing: "",
  chosen: "; the cluster chose this, and an upgrade keeps it",
  fixed: "; this was fixed at creation, and no plan can change it",
};

export const differenceText = (difference: Difference): string => departureText(difference) + REMARKS[difference.kind];
