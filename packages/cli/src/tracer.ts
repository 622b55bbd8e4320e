/**
 * Traces operations when the OpenTelemetry environment variables name a collector. Otherwise no tracing code is loaded.
 */
import type { OpenTelemetryTracer } from "@narses/host";
import { failureOf } from "./failure.ts";

/**
 * Returns a tracer if the environment asks for one. Tracing problems go to `onProblem` and never fail a command.
 */
export async function tracerFromEnvironment(
  env: Readonly<Record<string, string | undefined>>,
  onProblem: (problem: string) => void,
): Promise<OpenTelemetryTracer | undefined> {
  const endpoints = [env["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"], env["OTEL_EXPORTER_OTLP_ENDPOINT"]];
  if (endpoints.every((endpoint = "") => endpoint.trim() === "")) return undefined;
  const { isTracingOff, openTelemetryTracer } = await import("@narses/host");
  if (isTracingOff(env)) return undefined;
  try {
    return await openTelemetryTracer({ onProblem });
  } catch (error) {
    onProblem(`operations are not traced: ${failureOf(error).message}`);
    return undefined;
  }
}
