/** Traces one operation through the client and the replicas, and checks that tracing never disturbs execution. */
import { createHash } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, type Client } from "@narses/client";
import type { OperationSpan, OperationTracer, StateMachine } from "@narses/core";
import { createMemoryNetwork } from "@narses/network";
import { context, ROOT_CONTEXT, trace, type ContextManager } from "@opentelemetry/api";
import { TracerProvider, type ReadableSpan } from "@opentelemetry/sdk-trace";
import { afterEach, describe, expect, test, vi } from "vitest";
import { startCollector } from "../../../test/support/otlp-collector.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import {
  createCluster,
  openTelemetryTracer,
  startReplica,
  type CreateClusterOptions,
  type CreatedCluster,
  type OpenTelemetryTracer,
} from "../src/index.ts";
import { clientKey } from "../../execution/test/support/cluster.ts";
import { until } from "../../../test/support/wait.ts";
import { counter } from "../../runtime/test/support/cluster-in-process.ts";
import { recordingLogger } from "../../runtime/test/support/fakes.ts";
import { RecordingTracer } from "../../execution/test/support/tracer.ts";

const cleanups: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

interface Cluster {
  readonly client: Client;
  readonly logger: ReturnType<typeof recordingLogger>;
  /** All have executed so many slots. */
  reached(seq: number): Promise<unknown>;
  close(): Promise<void>;
}

type Made = Pick<CreatedCluster, "cluster" | "homes">;

async function open({ cluster, homes }: Made, tracer?: OperationTracer): Promise<Cluster> {
  const logger = recordingLogger();
  const network = createMemoryNetwork({ replicas: homes.length });
  const traced = tracer && { tracer };
  const replicas = await Promise.all(
    homes.map((home) =>
      startReplica({
        home,
        app: counter as StateMachine,
        logger,
        transport: ({ self }) => network.transport(self),
        ...traced,
      }),
    ),
  );
  // The backups must get no copy of a bundle, however late its answer is.
  const timeouts = { retransmitMs: 3_600_000, retransmitMaxMs: 3_600_000 };
  const client = await connect({ cluster, key: clientKey(), transport: network.client(), logger, timeouts, ...traced });
  const close = async (): Promise<void> => {
    await client.close();
    await Promise.all(replicas.map((replica) => replica.stop()));
  };
  cleanups.push(close);
  return {
    client,
    logger,
    close,
    reached: (seq) =>
      until(`slot ${seq} everywhere`, () => replicas.every((replica) => replica.status().head.seq >= seq)),
  };
}

/** The tests expect view 0, so a primary that waits for a busy disk must not be replaced. */
const PATIENT = { requestTimeoutTicks: 6_000, disconnectTimeoutTicks: 6_000 };

async function newCluster(options: CreateClusterOptions = { replicas: 4, parameters: PATIENT }): Promise<Made> {
  const directory = await mkdtemp(join(tmpdir(), "narses-spans-"));
  cleanups.push(() => rm(directory, { recursive: true }));
  return createCluster(join(directory, "cluster"), options);
}

/** Returns the names of the steps, except the waits for the disk, which overlap the other steps. */
const phasesOf = ({ steps }: OperationSpan): readonly string[] =>
  steps.flatMap(({ name }) => (name === "fsync" ? [] : [name]));

describe("a tracer", () => {
  test("gets one span from the client and one from each replica, with the phases in order", async () => {
    const tracer = new RecordingTracer();
    const { client, reached } = await open(await newCluster(), tracer);
    const { seq } = await client.submit({ add: 1 });
    await reached(seq);
    const [submit, ...others] = tracer.spans.filter(({ name }) => name === "submit");
    expect(others).toEqual([]);
    const replicas = tracer.spans.filter((span) => span !== submit).sort((a, b) => a.name.localeCompare(b.name));
    const bundle = String(submit?.attributes["narses.bundle"]);
    expect(new Set(tracer.spans.map(({ traceId }) => traceId))).toEqual(new Set([bundle.slice(0, 32)]));
    expect(replicas.map(({ name, attributes }) => ({ name, ...attributes }))).toEqual(
      [0, 1, 2, 3].map((id) => ({
        name: `replica ${id}`,
        "narses.replica": id,
        "narses.slot": seq,
        "narses.view": 0,
        "narses.bundle": bundle,
        "narses.operations": 1,
      })),
    );
    // The client has sent it to the primary alone: the others know it from the proposal.
    const phases = ["prepare", "commit", "execute", "reply"];
    expect(replicas.map(phasesOf)).toEqual([["wait", ...phases], phases, phases, phases]);
    for (const { steps, startMs, endMs } of replicas) {
      const phase = steps.filter(({ name }) => name !== "fsync");
      expect(phase.map((step) => step.startMs)).toEqual([startMs, ...phase.slice(0, -1).map((step) => step.endMs)]);
      expect(phase.at(-1)?.endMs).toBe(endMs);
      // Before PREPARE, or the proposal, and before COMMIT.
      expect(steps.filter(({ name }) => name === "fsync").length).toBeGreaterThanOrEqual(1);
      expect(steps.every((step) => step.startMs >= startMs && step.startMs <= step.endMs && step.endMs <= endMs)).toBe(
        true,
      );
    }
    expect(submit?.startMs).toBeLessThanOrEqual(replicas[0]?.startMs ?? 0);
    expect(submit?.steps.map(({ name }) => name)).toEqual(["queue", "await replies"]);
    expect(submit?.endMs).toBeGreaterThanOrEqual(Math.min(...replicas.map(({ endMs }) => endMs)));
  });

  test.each(["raft", "paxos"] as const)("gets the phases that %s has", async (engine) => {
    const tracer = new RecordingTracer();
    const { client, reached } = await open(await newCluster({ replicas: 3, engine }), tracer);
    const { seq } = await client.submit({ add: 1 });
    await reached(seq);
    const replicas = tracer.spans.filter(
      ({ attributes }) => attributes["narses.slot"] === seq && attributes["narses.replica"] !== undefined,
    );
    expect(replicas.map(({ attributes }) => attributes["narses.replica"]).sort()).toEqual([0, 1, 2]);
    for (const span of replicas) expect(phasesOf(span).slice(-3)).toEqual(["commit", "execute", "reply"]);
    expect(replicas.flatMap(phasesOf)).not.toContain("prepare");
  });

  test("chooses its traces and gets those complete, and slots that a restart executes again are not traced", async () => {
    const made = await newCluster();
    const asked = new Map<string, boolean>();
    const everySecond = new RecordingTracer((traceId) => {
      if (!asked.has(traceId)) asked.set(traceId, asked.size % 2 === 0);
      return asked.get(traceId) === true;
    });
    const first = await open(made, everySecond);
    for (let i = 0; i < 4; i++) await first.client.submit({ add: 1 });
    await first.reached(4);
    expect(everySecond.spans.map(({ traceId }) => asked.get(traceId))).toEqual(Array.from({ length: 10 }, () => true));
    expect(new Set(everySecond.spans.map(({ traceId }) => traceId)).size).toBe(2);
    await first.close();

    const all = new RecordingTracer();
    const second = await open(made, all);
    const { seq } = await second.client.submit({ add: 1 });
    await second.reached(seq);
    expect(all.spans.map(({ attributes }) => attributes["narses.slot"])).toEqual([seq, seq, seq, seq, seq]);
  });

  test("that fails is not called again, and every operation continues", async () => {
    const broken: OperationTracer = {
      nowMs: () => 0,
      samples: () => true,
      record: () => {
        throw new TypeError("no room");
      },
    };
    const { client, reached, logger } = await open(await newCluster(), broken);
    for (let total = 1; total <= 3; total++) expect(await client.submit({ add: 1 })).toMatchObject({ result: total });
    await reached(3);
    const logged = logger.lines.filter(({ message }) => message.startsWith("the tracer has failed"));
    expect(logged).toHaveLength(5); // each replica, and the client
  });
});

describe("with OpenTelemetry", () => {
  /** Its SDK reads the environment when a tracer is made. */
  async function openWith(
    variables: Readonly<Record<string, string>>,
    onProblem?: (problem: string) => void,
  ): Promise<OpenTelemetryTracer> {
    for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
    try {
      return await openTelemetryTracer({ ...(onProblem && { onProblem }) });
    } finally {
      vi.unstubAllEnvs();
    }
  }

  test("a collector gets every phase of every replica under one trace id, and nothing from a cluster without a tracer", async () => {
    const collector = await startCollector();
    cleanups.push(() => collector.close());
    const silent = await open(await newCluster());
    await silent.client.submit({ add: 1 });
    await silent.reached(1);
    const tracer = await openWith({ OTEL_EXPORTER_OTLP_ENDPOINT: collector.endpoint, OTEL_SERVICE_NAME: "bank" });
    const { client, reached } = await open(await newCluster(), tracer);
    const { seq } = await client.submit({ add: 1 });
    await reached(seq);
    await tracer.close();
    const { spans } = collector;
    const [submit, ...replicas] = spans
      .filter(({ parentSpanId }) => parentSpanId === undefined)
      .sort((a, b) => Number(a.start - b.start));
    expect(submit?.name).toBe("submit");
    expect(replicas.map(({ name }) => name).sort()).toEqual([0, 1, 2, 3].map((id) => `replica ${id}`));
    expect(new Set(spans.map(({ traceId }) => traceId))).toEqual(
      new Set([String(submit?.attributes["narses.bundle"]).slice(0, 32)]),
    );
    expect(new Set(spans.map(({ service }) => service))).toEqual(new Set(["bank"]));
    for (const { spanId, start, end, attributes } of replicas) {
      const steps = spans
        .filter(({ parentSpanId }) => parentSpanId === spanId)
        .sort((a, b) => Number(a.start - b.start) || Number(a.end - b.end));
      const phases = steps.filter(({ name }) => name !== "fsync").map(({ name }) => name);
      expect(phases.slice(-4)).toEqual(["prepare", "commit", "execute", "reply"]);
      expect(attributes).toMatchObject({ "narses.slot": seq, "narses.view": 0 });
      expect(
        steps.filter(
          (step) =>
            step.start < start || step.end > end || step.attributes["narses.replica"] !== attributes["narses.replica"],
        ),
      ).toEqual([]);
    }
  });

  test("a bundle's trace and its caller's trace link to each other", async () => {
    const collector = await startCollector();
    cleanups.push(() => collector.close());
    const tracer = await openWith({ OTEL_EXPORTER_OTLP_ENDPOINT: collector.endpoint });
    const payment = new TracerProvider().getTracer("shop").startSpan("payment");
    const during = trace.setSpan(ROOT_CONTEXT, payment);
    const manager: ContextManager = {
      active: () => during,
      with: (_context, work, self, ...args) => work.apply(self as never, args),
      bind: (_context, target) => target,
      enable: () => manager,
      disable: () => manager,
    };
    context.setGlobalContextManager(manager);
    const caller = tracer.caller?.();
    context.disable();
    const traceId = "0123456789abcdef".repeat(2);
    tracer.record({
      traceId,
      name: "submit",
      startMs: tracer.nowMs(),
      endMs: tracer.nowMs(),
      attributes: {},
      steps: [],
      callers: [caller],
    });
    await tracer.close();
    expect(collector.spans).toMatchObject([{ traceId, links: [payment.spanContext().traceId] }]);
    expect((payment as unknown as ReadableSpan).links.map((link) => link.context.traceId)).toEqual([traceId]);
  });

  test("OTEL_TRACES_SAMPLER selects traces by their ids", async () => {
    const ids = Array.from({ length: 400 }, (_, i) =>
      createHash("sha256").update(String(i)).digest("hex").slice(0, 32),
    );
    const chosen = async (variables: Readonly<Record<string, string>>): Promise<readonly string[]> => {
      await using tracer = await openWith(variables);
      return ids.filter((id) => tracer.samples(id));
    };
    expect(await chosen({})).toEqual(ids);
    expect(await chosen({ OTEL_TRACES_SAMPLER: "always_off" })).toEqual([]);
    expect(await chosen({ OTEL_TRACES_SAMPLER: "traceidratio", OTEL_TRACES_SAMPLER_ARG: "one in ten" })).toEqual(ids);
    const quarter = { OTEL_TRACES_SAMPLER: "parentbased_traceidratio", OTEL_TRACES_SAMPLER_ARG: "0.25" };
    const some = await chosen(quarter);
    expect(some.length).toBeGreaterThan(60);
    expect(some.length).toBeLessThan(140);
    expect(await chosen(quarter)).toEqual(some);
  });

  test("an unreachable collector only loses the spans, and is reported once", async () => {
    const [port = 0] = await reservePorts(1);
    const problems: string[] = [];
    const tracer = await openWith(
      { OTEL_EXPORTER_OTLP_ENDPOINT: `http://127.0.0.1:${port}`, OTEL_EXPORTER_OTLP_TIMEOUT: "200" },
      (problem) => void problems.push(problem),
    );
    const { client, reached } = await open(await newCluster(), tracer);
    expect(await client.submit({ add: 1 })).toMatchObject({ result: 1 });
    await reached(1);
    await tracer.close();
    expect(problems).toEqual([expect.stringMatching(/^spans cannot be sent to the collector: /)]);
  });
});
