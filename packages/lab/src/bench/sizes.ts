/** The options with which every benchmark chooses its engines and cluster sizes. */
import { integerOption, InvalidArgumentError, Option } from "@narses/cli";
import { isEngine, PROTOCOLS, replicasFor, type Protocol } from "../complexity/index.ts";
import { REPLICAS_MAX } from "@narses/core";
import { isSketchName, SKETCH_NAMES } from "./sketch/shipped.ts";

const itemsOf = (text: string): string[] => text.split(",").map((item) => item.trim());

export const numbersOption =
  (max: number) =>
  (text: string): number[] =>
    [...new Set(itemsOf(text).map(integerOption(1, max)))].sort((a, b) => a - b);

/** Returns a parser for a list of the table's keys. `plural` says what they name. */
export const namesOption =
  (table: object, plural: string) =>
  (text: string): string[] => {
    const names = [...new Set(itemsOf(text))];
    if (names.every((name) => Object.hasOwn(table, name))) return names;
    throw new InvalidArgumentError(`The ${plural} are ${Object.keys(table).join(", ")}.`);
  };

export const enginesOption = (): Option =>
  new Option(
    "--engine <NAMES>",
    "pbft, linear (PBFT in linear mode), classic (PBFT without compactViewChange), raft or paxos, separated by commas",
  ).argParser(namesOption(PROTOCOLS, "engines"));

export function enginesOrSketchesOption(): Option {
  const { flags, description } = enginesOption();
  return new Option(flags, `${description}; also the sketches ${SKETCH_NAMES}`).argParser((text) => {
    const names = [...new Set(itemsOf(text))];
    if (names.every((name) => isEngine(name) || isSketchName(name))) return names;
    throw new InvalidArgumentError(
      `The engines are ${Object.keys(PROTOCOLS).join(", ")}. A sketch is ${SKETCH_NAMES}.`,
    );
  });
}

/** `sizes` names the option that this one replaces. */
export const faultsOption = (sizes: string): Option =>
  new Option("--f <FAULTS>", `faults to tolerate, in place of --${sizes}: 3f + 1 replicas for PBFT, else 2f + 1`)
    .argParser(numbersOption((REPLICAS_MAX - 1) >> 1))
    .conflicts(sizes);

/** Without sizes and faults, each engine gets the smallest cluster that tolerates a fault. */
export const clustersOf = (
  protocols: readonly Protocol[],
  sizes: readonly number[] | undefined,
  faults: readonly number[] | undefined,
): { readonly protocol: Protocol; readonly n: number }[] =>
  protocols.flatMap((protocol) =>
    (faults?.map((f) => replicasFor(protocol, f)) ?? sizes ?? [replicasFor(protocol, 1)]).map((n) => ({ protocol, n })),
  );

export const problemOfSize = (n: number): string | undefined =>
  n > REPLICAS_MAX ? `a cluster has at most ${REPLICAS_MAX} replicas` : undefined;

/** Estimates the memory of `n` replicas that run as processes. Each keeps a connection to every other. */
export const processesBytes = (n: number): number => n * (120e6 + n * 1e6);
