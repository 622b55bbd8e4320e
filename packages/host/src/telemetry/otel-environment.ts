/**
 * Reads the OTEL_* variables that the SDK leaves to us, by the rules of the OpenTelemetry specification. An empty value
 * counts as unset, and a choice may have any letter case. An unknown choice is reported and then ignored.
 */
import { NarsesError } from "@narses/core";
import { SPANS_TIMEOUT_MS } from "../limits.ts";

type Environment = Readonly<Record<string, string | undefined>>;
type Report = (problem: string) => void;

const SAMPLERS = ["always_on", "always_off", "traceidratio"].flatMap((name) => [name, `parentbased_${name}`]);
const PROTOCOLS = ["http/json", "http/protobuf"] as const;
const BATCH_VARIABLES = {
  scheduledDelayMillis: "OTEL_BSP_SCHEDULE_DELAY",
  exportTimeoutMillis: "OTEL_BSP_EXPORT_TIMEOUT",
  maxQueueSize: "OTEL_BSP_MAX_QUEUE_SIZE",
  maxExportBatchSize: "OTEL_BSP_MAX_EXPORT_BATCH_SIZE",
} as const;

export interface ExportSettings {
  readonly protocol: (typeof PROTOCOLS)[number];
  readonly compression: "none" | "gzip";
  readonly timeoutMillis: number;
  /** The share of traces to record, from 0 to 1. */
  readonly ratio: number;
  /** The options of the batch processor that the environment sets. */
  readonly batch: Readonly<Partial<Record<keyof typeof BATCH_VARIABLES, number>>>;
}

const valueOf = (env: Environment, name: string): string | undefined => env[name]?.trim() || undefined;

/** Returns the names of an exporter option. The one for traces takes precedence. */
const namesOf = (option: string): readonly string[] => [
  `OTEL_EXPORTER_OTLP_TRACES_${option}`,
  `OTEL_EXPORTER_OTLP_${option}`,
];

/** Returns the first valid value among the variables `names`. */
function read<T>(
  env: Environment,
  names: readonly string[],
  { parse, expected }: { readonly parse: (text: string) => T | undefined; readonly expected: string },
  report: Report,
): T | undefined {
  for (const name of names) {
    const text = valueOf(env, name);
    if (text === undefined) continue;
    const value = parse(text);
    if (value !== undefined) return value;
    report(`${name}=${text} is ignored; Narses supports ${expected}`);
  }
  return undefined;
}

const oneOf = <T extends string>(choices: readonly T[]) => ({
  parse: (text: string): T | undefined => choices.find((choice) => choice === text.toLowerCase()),
  expected: choices.join(", "),
});

const between = (min: number, max: number) => ({
  parse: (text: string): number | undefined => (Number(text) >= min && Number(text) <= max ? Number(text) : undefined),
  expected: `a number from ${min} to ${max}`,
});

/** Returns whether the environment turns tracing off. */
export function isTracingOff(env: Environment, report: Report = () => undefined): boolean {
  if (read(env, ["OTEL_SDK_DISABLED"], oneOf(["true", "false"]), report) === "true") return true;
  const exporters = (valueOf(env, "OTEL_TRACES_EXPORTER") ?? "otlp").split(",").map((name) => name.trim());
  const chosen = exporters.map((name) =>
    read({ OTEL_TRACES_EXPORTER: name }, ["OTEL_TRACES_EXPORTER"], oneOf(["otlp", "none"]), report),
  );
  return chosen.includes("none") && !chosen.includes("otlp");
}

/** The SDK would replace a malformed endpoint with localhost, and tell nobody. */
function checkEndpoint(env: Environment): void {
  const name = namesOf("ENDPOINT").find((each) => valueOf(env, each) !== undefined);
  if (name === undefined) return;
  const url = valueOf(env, name) ?? "";
  if (/^https?:\/\//i.test(url) && URL.canParse(url)) return;
  throw new NarsesError("CONFIG_INVALID", `${name} must be a URL such as http://collector.example:4318`, {
    field: name,
  });
}

function ratioOf(env: Environment, report: Report): number {
  const sampler = read(env, ["OTEL_TRACES_SAMPLER"], oneOf(SAMPLERS), report) ?? "always_on";
  if (sampler.endsWith("traceidratio")) return read(env, ["OTEL_TRACES_SAMPLER_ARG"], between(0, 1), report) ?? 1;
  return sampler.endsWith("always_on") ? 1 : 0;
}

function batchOf(env: Environment, report: Report): ExportSettings["batch"] {
  const entries = Object.entries(BATCH_VARIABLES).flatMap(([option, name]) => {
    const value = read(env, [name], between(option.endsWith("Size") ? 1 : 0, 2 ** 31 - 1), report);
    return value === undefined ? [] : [[option, value] as const];
  });
  return Object.fromEntries(entries);
}

/** @throws NarsesError CONFIG_INVALID if the endpoint is not an HTTP URL. */
export function exportSettingsOf(env: Environment, report: Report): ExportSettings {
  checkEndpoint(env);
  return {
    // The specification lets an implementation keep the default protocol that it has been released with.
    protocol: read(env, namesOf("PROTOCOL"), oneOf(PROTOCOLS), report) ?? "http/json",
    compression: read(env, namesOf("COMPRESSION"), oneOf(["none", "gzip"]), report) ?? "none",
    timeoutMillis: read(env, namesOf("TIMEOUT"), between(1, 2 ** 31 - 1), report) ?? SPANS_TIMEOUT_MS,
    ratio: isTracingOff(env, report) ? 0 : ratioOf(env, report),
    batch: batchOf(env, report),
  };
}
