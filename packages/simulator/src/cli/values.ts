/**
 * Parsers for the values of flags. Each throws an error that lists the valid values, and the program turns it into
 * exit code 64.
 */
import { isEngineName, type EngineName } from "@narses/core";
import {
  COMPACT_POLICY_NAMES,
  LINEAR_POLICY_NAMES,
  POLICY_NAMES,
  OTHER_MODE_POLICY_NAMES,
  type PolicyName,
} from "../adversaries/index.ts";
import { FAULT_KINDS, type FaultKind } from "../options.ts";
import { ORACLE_NAMES, type OracleName } from "../oracles/index.ts";
import type { Depth } from "../base/depth.ts";

export const integer =
  (name: string, min: number) =>
  (text: string): number => {
    const value = Number(text);
    if (text.trim() === "" || !Number.isSafeInteger(value) || value < min)
      throw new RangeError(`${name} must be an integer of at least ${min}, got ${text}`);
    return value;
  };

export function faultKind(text: string): FaultKind {
  const found = FAULT_KINDS.find((kind) => kind === text);
  if (found === undefined) throw new RangeError(`--faults must be one of ${FAULT_KINDS.join(", ")}, got ${text}`);
  return found;
}

export function engine(text: string): EngineName | "pbft" {
  if (text !== "pbft" && !isEngineName(text)) throw new RangeError(`--engine must be pbft, raft or paxos, got ${text}`);
  return text;
}

export function depth(text: string): Depth {
  if (text !== "replica" && text !== "engine") throw new RangeError(`--depth must be replica or engine, got ${text}`);
  return text;
}

export function oracles(text: string): readonly OracleName[] {
  return text.split(",").map((name) => {
    const found = ORACLE_NAMES.find((one) => one === name);
    if (found === undefined) throw new RangeError(`unknown oracle ${name}; the oracles are ${ORACLE_NAMES.join(", ")}`);
    return found;
  });
}

export function policies(text: string): readonly (PolicyName | "twins")[] {
  const known: readonly (PolicyName | "twins")[] = [
    "twins",
    ...POLICY_NAMES,
    ...LINEAR_POLICY_NAMES,
    ...COMPACT_POLICY_NAMES,
    ...OTHER_MODE_POLICY_NAMES,
  ];
  return text.split(",").map((name) => {
    const found = known.find((one) => one === name);
    if (found === undefined) throw new RangeError(`unknown policy ${name}; the policies are ${known.join(", ")}`);
    return found;
  });
}
