/**
 * Says which programs can read a configuration. A client skips the parameters that it does not know, and they still
 * count for the cluster id. Every release must therefore keep these rules:
 * - A parameter that changes the meaning of a receipt or a quorum has a name that begins with "critical".
 * - Any other new parameter is a number, a boolean or a text. A released parameter never gets further values,
 *   except `executionVersion`. A new value of it stops older clients.
 * - A new field outside `parameters` stops older clients, as a critical parameter does.
 */
import type { ClusterConfig } from "./config.ts";
import { IF_NEWER } from "./config-invalid.ts";
import { NarsesError } from "../errors/errors.ts";
import { PARAMETER_DEFAULTS } from "./parameters.ts";

const SKIPPABLE_NAME = /^(?!critical)[a-z][A-Za-z0-9]{0,63}$/;

const isKnown = (name: string): boolean => Object.hasOwn(PARAMETER_DEFAULTS, name);

/** No two parameters differ only in case, so such a name is a typing error. */
const resemblesKnown = (name: string): boolean =>
  isKnown(name) || Object.keys(PARAMETER_DEFAULTS).some((known) => known.toLowerCase() === name.toLowerCase());

/** Each of these values has one canonical text, so no two configurations get the same hash. */
const isPlain = (value: unknown): boolean =>
  typeof value === "boolean" || Number.isFinite(value) || (typeof value === "string" && /^[ -~]{0,1024}$/.test(value));

/** Returns those unknown members of the JSON object `parameters` that a client keeps without understanding them. */
export function skippableIn(parameters: unknown): Readonly<Record<string, unknown>> {
  const all = typeof parameters === "object" && parameters !== null ? Object.entries(parameters) : [];
  return Object.fromEntries(
    all.filter(([name, value]) => !resemblesKnown(name) && SKIPPABLE_NAME.test(name) && isPlain(value)),
  );
}

/** A mistyped parameter changes the cluster id. Returns a sentence that names it, to end a message with, or "". */
export function typoHint({ parameters }: Pick<ClusterConfig, "parameters">): string {
  const unknown = Object.keys(parameters).find((name) => !isKnown(name));
  return unknown === undefined ? "" : `. The cluster file has the unknown parameter ${unknown}, which may be mistyped`;
}

/**
 * A program that votes, executes or approves must understand every parameter.
 * @throws NarsesError CONFIG_INVALID, naming the first unknown one.
 */
export function requireKnownParameters({ parameters }: Pick<ClusterConfig, "parameters">, source: string): void {
  const unknown = Object.keys(parameters).find((name) => !isKnown(name));
  if (unknown === undefined) return;
  const field = `parameters.${unknown}`;
  const message = `${source}: ${field} is unknown, and replicas and mirrors must know every parameter; ${IF_NEWER}`;
  throw new NarsesError("CONFIG_INVALID", message, { source, field });
}
