/** The OTEL_* variables follow the OpenTelemetry specification for empty values, letter case and the protocol. */
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { SPANS_TIMEOUT_MS } from "../src/limits.ts";
import { openTelemetryTracer } from "../src/telemetry/open-telemetry.ts";
import { exportSettingsOf, type ExportSettings } from "../src/telemetry/otel-environment.ts";

type Variables = Readonly<Record<string, string>>;

const DEFAULTS: ExportSettings = {
  protocol: "http/json",
  compression: "none",
  timeoutMillis: SPANS_TIMEOUT_MS,
  ratio: 1,
  batch: {},
};

afterEach(() => void vi.unstubAllEnvs());

test.each<[Variables, Partial<ExportSettings>]>([
  [{ OTEL_SDK_DISABLED: "", OTEL_TRACES_EXPORTER: "", OTEL_TRACES_SAMPLER: "", OTEL_EXPORTER_OTLP_TIMEOUT: "" }, {}],
  [{ OTEL_EXPORTER_OTLP_TRACES_TIMEOUT: "", OTEL_EXPORTER_OTLP_TIMEOUT: "70" }, { timeoutMillis: 70 }],
  [{ OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: "http/json", OTEL_EXPORTER_OTLP_PROTOCOL: "grpc" }, {}],
  [{ OTEL_SDK_DISABLED: "TRUE" }, { ratio: 0 }],
  [{ OTEL_TRACES_EXPORTER: "None" }, { ratio: 0 }],
  [{ OTEL_TRACES_SAMPLER: "ALWAYS_OFF" }, { ratio: 0 }],
  [{ OTEL_TRACES_SAMPLER: "ParentBased_TraceIdRatio", OTEL_TRACES_SAMPLER_ARG: "0.25" }, { ratio: 0.25 }],
  [{ OTEL_TRACES_SAMPLER: "traceidratio", OTEL_TRACES_SAMPLER_ARG: " " }, {}],
  [
    { OTEL_BSP_SCHEDULE_DELAY: "0", OTEL_BSP_MAX_QUEUE_SIZE: "9" },
    { batch: { scheduledDelayMillis: 0, maxQueueSize: 9 } },
  ],
])("%j gives %j", (variables, settings) => {
  expect(exportSettingsOf(variables, expect.unreachable)).toEqual({ ...DEFAULTS, ...settings });
});

test.each([
  ["OTEL_SDK_DISABLED", "1"],
  ["OTEL_TRACES_EXPORTER", "zipkin"],
  ["OTEL_TRACES_SAMPLER", "not_always_off"],
  ["OTEL_EXPORTER_OTLP_PROTOCOL", "grpc"],
  ["OTEL_EXPORTER_OTLP_TIMEOUT", "5s"],
  ["OTEL_BSP_MAX_EXPORT_BATCH_SIZE", "0"],
])("%s=%s is reported and ignored", (name, value) => {
  const problems: string[] = [];
  expect(exportSettingsOf({ [name]: value }, (problem) => void problems.push(problem))).toEqual(DEFAULTS);
  expect(problems).toEqual([expect.stringContaining(`${name}=${value} is ignored`)]);
});

test.each(["collector.example:4318", "192.0.2.1:4318", "http://"])("the endpoint %s is refused", (endpoint) => {
  expect(() => exportSettingsOf({ OTEL_EXPORTER_OTLP_ENDPOINT: endpoint }, expect.unreachable)).toThrow(
    "must be a URL",
  );
});

test.each<[Variables, Variables]>([
  [{ OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: "", OTEL_EXPORTER_OTLP_PROTOCOL: "" }, { "content-type": "application/json" }],
  [{ OTEL_EXPORTER_OTLP_PROTOCOL: "HTTP/Protobuf" }, { "content-type": "application/x-protobuf" }],
  [{ OTEL_EXPORTER_OTLP_COMPRESSION: "GZIP" }, { "content-encoding": "gzip" }],
])("with %j a collector receives %j", async (variables, headers) => {
  const collector = createServer((request, response) => request.resume().on("end", () => response.end()));
  await once(collector.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => collector.close().closeAllConnections());
  vi.stubEnv("OTEL_EXPORTER_OTLP_ENDPOINT", `http://127.0.0.1:${(collector.address() as AddressInfo).port}`);
  vi.stubEnv("OTEL_EXPORTER_OTLP_TIMEOUT", "60000");
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  const received = once(collector, "request");
  const tracer = await openTelemetryTracer();
  tracer.record({ traceId: "1".repeat(32), name: "submit", startMs: 1, endMs: 2, attributes: {}, steps: [] });
  await tracer.close();
  const [request] = (await received) as [IncomingMessage];
  expect([request.url, request.headers]).toMatchObject(["/v1/traces", headers]);
});
