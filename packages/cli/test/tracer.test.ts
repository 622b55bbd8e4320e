/** A command exports spans if the environment names a collector, and otherwise loads no tracing code. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { createCluster } from "@narses/host";
import { expect, onTestFinished, test, vi } from "vitest";
import { JsonProgram } from "../../../test/support/json-program.ts";
import { startCollector } from "../../../test/support/otlp-collector.ts";
import { runCommandLine } from "../src/command-line.ts";
import { freePorts } from "../src/ports.ts";
import { tracerFromEnvironment } from "../src/tracer.ts";

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

test.each([
  {},
  { OTEL_EXPORTER_OTLP_ENDPOINT: "" },
  { OTEL_EXPORTER_OTLP_ENDPOINT: "http://127.0.0.1:4318", OTEL_SDK_DISABLED: "True" },
  { OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: "http://127.0.0.1:4318/v1/traces", OTEL_TRACES_EXPORTER: "none" },
])("with %j there is no tracer", async (env) => {
  const problems: string[] = [];
  expect(await tracerFromEnvironment(env, (problem) => void problems.push(problem))).toBeUndefined();
  expect(problems).toEqual([]);
});

test("an empty endpoint for traces does not hide the general one", async () => {
  const env = { OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: "", OTEL_EXPORTER_OTLP_ENDPOINT: "http://127.0.0.1:4318" };
  const tracer = await tracerFromEnvironment(env, expect.unreachable);
  await tracer?.close(); // It has no span to send.
  expect(tracer).toBeDefined();
});

test("start and submit share one trace, and flush their spans before they exit", async () => {
  const root = mkdtempSync(join(tmpdir(), "narses-traced-"));
  const collector = await startCollector();
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await collector.close();
    rmSync(root, { recursive: true });
  });
  vi.stubEnv("OTEL_EXPORTER_OTLP_ENDPOINT", collector.endpoint);
  writeFileSync(join(root, "package.json"), '{ "type": "module" }');
  writeFileSync(join(root, "app.js"), "export const app = { apply: (op) => op };\n");
  const { homes } = await createCluster(join(root, "cluster"), { replicas: 1, port: await freePorts(1) });
  const start = [
    "start",
    "--home",
    homes[0] as string,
    "--app",
    join(root, "app.js"),
    "--log-file",
    join(root, "log"),
    "--json",
  ];
  const replica = new JsonProgram(process.execPath, [at("../../narses/bin/narses.js"), ...start], { cwd: at("..") });
  onTestFinished(() => replica.kill());
  await replica.until(({ ready }) => ready === true);
  let printed = "";
  const write = (text: string): void => void (printed += text);
  const surroundings = {
    stdout: { write },
    stderr: { write },
    env: { NO_COLOR: "1" },
    signal: new AbortController().signal,
  };
  expect([await runCommandLine(["submit", "7", "--dir", join(root, "cluster")], surroundings), printed]).toEqual([
    0,
    expect.stringMatching(/^7 /m),
  ]);
  expect(collector.spans.map(({ name }) => name)).toContain("submit");
  replica.kill("SIGTERM");
  expect(await replica.exited).toBe(0);
  const roots = collector.spans.filter(({ parentSpanId }) => parentSpanId === undefined);
  expect(roots.map(({ name }) => name).sort()).toEqual(["replica 0", "submit"]);
  expect(new Set(collector.spans.map(({ traceId }) => traceId)).size).toBe(1);
});
