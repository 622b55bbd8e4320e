/** Describes a new cluster to the parties that found it. */
import { clusterIdOf } from "@narses/client";
import {
  clientsChoiceOf,
  defaultParameters,
  PARAMETER_DEFAULTS,
  quorums,
  todaysSwitches,
  traitsOf,
  WINDOW,
  type ClusterConfig,
  type Parameters,
} from "@narses/core";
import { fields } from "../table.ts";
import { departureText, differencesOf, visible, type Difference } from "@narses/admin";
import type { Product } from "../product.ts";

/** The longest genesis that a review prints. The fingerprint covers a longer one too. */
const GENESIS_LENGTH_MAX = 4_000;

export function toleranceOf({ engine, f, replicas: { length: n } }: ClusterConfig): string {
  const { faults, title } = traitsOf({ engine });
  if (faults === "crash")
    return (
      `${title} on n = ${n} replicas is available while ${quorums(n, f).strong} are running. ` +
      "It trusts every replica, so it tolerates crashes but no Byzantine faults."
    );
  return (
    `n = ${n} replicas tolerate f = ${f}.` +
    (f === 0 ? " Tolerating a Byzantine replica requires f = 1 and at least 4 replicas." : "")
  );
}

const ACCESS: Readonly<Record<ReturnType<typeof clientsChoiceOf>, string>> = {
  open: "Any key that reaches a replica may use this cluster.",
  listed: "Only listed keys may use this cluster. `cluster plan FILE --admit KEY` lists another one.",
  application: "Only the keys to which the application gives a party may use this cluster.",
};

export const accessOf = (cluster: ClusterConfig): string => ACCESS[clientsChoiceOf(cluster)];

function genesisLines({ genesis }: ClusterConfig): readonly string[] {
  const text = JSON.stringify(genesis, undefined, 2);
  const rest =
    text.length > GENESIS_LENGTH_MAX ? ["… this is only the beginning: read the rest in the cluster file"] : [];
  return [...text.slice(0, GENESIS_LENGTH_MAX).split("\n").map(visible), ...rest];
}

type Departure = Omit<Difference, "kind">;

/** Compares the rules and every parameter with what this program's `init` writes. */
export function departuresOf(cluster: ClusterConfig, { newClusters }: Product): readonly Departure[] {
  const { replicas, f, engine, parameters } = cluster;
  const expected = {
    ...PARAMETER_DEFAULTS,
    ...defaultParameters(quorums(replicas.length, f), engine),
    ...todaysSwitches(engine),
    ...Object.fromEntries(WINDOW.map((name) => [name, PARAMETER_DEFAULTS[name]])),
    ...newClusters?.parameters,
  };
  const compared = (Object.keys(expected) as (keyof Parameters)[]).map((name) => ({
    name,
    value: parameters[name] ?? PARAMETER_DEFAULTS[name],
    today: expected[name],
  }));
  const rules = differencesOf([cluster], newClusters).filter(({ name }) => name === "appVersion");
  return [...rules, ...compared.filter(({ value, today }) => value !== today)];
}

/** What a program has found in the genesis, as names and values. */
export type GenesisFindings = readonly (readonly [name: string, value: string])[];

/** Lists everything that the fingerprint covers. `own` are the reviewer's public keys. */
export function reviewText(
  cluster: ClusterConfig,
  own: readonly string[],
  findings: GenesisFindings,
  departures: readonly Departure[],
): string {
  const { replicas, f, admins, reads = "open", appVersion, appHash } = cluster;
  const marked = (key: string): string => (own.includes(key) ? `${key} (yours)` : key);
  const approvers =
    admins === undefined
      ? `${quorums(replicas.length, f).strong} of the replicas`
      : `${admins.threshold} of ${admins.keys.map(marked).join(", ")}`;
  const rows = [
    ["name", visible(cluster.name)],
    ["cluster id", clusterIdOf(cluster)],
    ["faults", toleranceOf(cluster)],
    ...replicas.map(
      ({ id, publicKey, addresses }) =>
        [`replica ${id}`, `${visible(addresses.join(", "))}  ${marked(publicKey)}`] as const,
    ),
    ["reconfiguration", `needs the signatures of ${approvers}`],
    ["clients", clientsChoiceOf(cluster)],
    ["reads", reads],
    ...cluster.clientKeys.map((key) => ["listed client", marked(key)] as const),
    ...(appVersion === undefined ? [] : [["application", `version ${appVersion}`] as const]),
    ...(appHash === undefined
      ? []
      : [["rules file", `${appHash}; compare it with your own \`narses build\``] as const]),
    ["parameters", `those of a new cluster${departures.length === 0 ? "" : ", except:"}`],
    ...departures.map((departure) => ["", departureText(departure)] as const),
    ...genesisLines(cluster).map((line, index) => [index === 0 ? "genesis" : "", line] as const),
    ...findings.map(([name, value]) => [visible(name), visible(value)] as const),
  ] as const;
  return fields(rows);
}

/** Tells the assembler what each party does next. `more` holds further options of `member join`. */
export const joiningSteps = (
  { name }: Pick<Product, "name">,
  clusterPath: string,
  fingerprint: string,
  more = "",
): readonly string[] => [
  `Its fingerprint is ${fingerprint}. Send ${clusterPath} to every party. Each of them runs:`,
  `  ${name} member review HOME --cluster cluster.json    # and compares the fingerprint with all the others`,
  `  ${name} member join HOME --cluster cluster.json --fingerprint FINGERPRINT${more}`,
];
