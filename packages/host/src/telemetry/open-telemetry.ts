/**
 * Exports spans through the official OpenTelemetry SDK. The SDK is loaded on demand, and the user must install it. Its
 * own OTEL_* environment variables control the destination, the service name and the sampling.
 */
import type { Span } from "@opentelemetry/api";
import type * as Tracing from "@opentelemetry/sdk-trace";
import type { Sampler, SpanExporter } from "@opentelemetry/sdk-trace";
import { NarsesError, unawaited, type OperationSpan, type OperationTracer } from "@narses/core";
import { exportSettingsOf, type ExportSettings } from "./otel-environment.ts";

/** The options of `openTelemetryTracer`. */
export interface OpenTelemetryOptions {
  /**
   * Called for each OTEL_* variable that is ignored, and with the reason when exports start to fail. A failure is not
   * reported again until an export has succeeded.
   */
  readonly onProblem?: (problem: string) => void;
}

/** A tracer that exports its spans to an OpenTelemetry collector. */
export interface OpenTelemetryTracer extends OperationTracer, AsyncDisposable {
  /** Sends the queued spans within the exporter's time limit, and stops recording. It never rejects. */
  close(): Promise<void>;
}

const PACKAGES = [
  "@opentelemetry/api@~1.10",
  "@opentelemetry/sdk-trace@3",
  "@opentelemetry/resources@3",
  "@opentelemetry/exporter-trace-otlp-http@0.303",
];
const PROTOBUF_PACKAGE = "@opentelemetry/exporter-trace-otlp-proto@0.303";

const missing = (cause?: unknown): NarsesError =>
  new NarsesError(
    "CONFIG_INVALID",
    `tracing needs packages that are not installed: npm install ${PACKAGES.join(" ")}`,
    { field: "tracer" },
    { cause },
  );

const isMissing = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === "ERR_MODULE_NOT_FOUND";

/**
 * Loads the SDK's package for traces. Version 2 has another name, and wins if it is installed, because the user has
 * then chosen the other packages to match it. Its classes read their own variables, and they get version 3's names here.
 */
async function loadTracing() {
  try {
    const base = await import("@opentelemetry/sdk-trace-base");
    const batches = ({ exporter }: Tracing.BatchSpanProcessorOptions) => new base.BatchSpanProcessor(exporter);
    return { ...base, TracerProvider: base.BasicTracerProvider, batches };
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
  try {
    const tracing = await import("@opentelemetry/sdk-trace");
    return {
      ...tracing,
      batches: (options: Tracing.BatchSpanProcessorOptions) => new tracing.BatchSpanProcessor(options),
    };
  } catch (error) {
    throw isMissing(error) ? missing(error) : error;
  }
}

async function loadSdk() {
  const base = await loadTracing();
  try {
    // A user's bundler tolerates a missing package only if its import is awaited directly inside `try`.
    const api = await import("@opentelemetry/api");
    const resources = await import("@opentelemetry/resources");
    const { OTLPTraceExporter } = await import("@opentelemetry/exporter-trace-otlp-http");
    if (typeof resources.defaultResource !== "function") throw missing(); // Version 1 of the SDK is installed.
    return { api, base, resources, OTLPTraceExporter };
  } catch (error) {
    throw isMissing(error) ? missing(error) : error;
  }
}

type Sdk = Awaited<ReturnType<typeof loadSdk>>;

/** Returns the sampler, which decides by trace id alone. It is asked first, so unsampled traces are never recorded. */
function samplerOf({ base }: Sdk, ratio: number): Sampler {
  if (ratio === 0) return new base.AlwaysOffSampler();
  return ratio === 1 ? new base.AlwaysOnSampler() : new base.TraceIdRatioBasedSampler(ratio);
}

/** Creates the exporter for the chosen protocol. A collector that takes protobuf over HTTP usually takes JSON too. */
async function exporterOf(
  sdk: Sdk,
  { protocol, compression, timeoutMillis }: ExportSettings,
  onProblem: (problem: string) => void,
): Promise<SpanExporter> {
  const options = { compression, timeoutMillis } as ConstructorParameters<Sdk["OTLPTraceExporter"]>[0];
  if (protocol === "http/json") return new sdk.OTLPTraceExporter(options);
  try {
    const { OTLPTraceExporter } = await import("@opentelemetry/exporter-trace-otlp-proto");
    return new OTLPTraceExporter(options);
  } catch (error) {
    if (!isMissing(error)) throw error;
    onProblem(`spans are sent as http/json, because http/protobuf needs: npm install ${PROTOBUF_PACKAGE}`);
    return new sdk.OTLPTraceExporter(options);
  }
}

/**
 * Creates the provider. Span ids are random, but the trace id is derived from the bundle. Every process can therefore
 * start its own root span in the same trace, without waiting for a span from another process.
 */
function providerOf(
  { base, resources }: Sdk,
  { sampler, otlp, batch }: { readonly sampler: Sampler; readonly otlp: SpanExporter } & Pick<ExportSettings, "batch">,
  traceId: () => string,
  onProblem: (problem: string) => void,
) {
  const random = new base.RandomIdGenerator();
  let failing = false;
  return new base.TracerProvider({
    sampler,
    idGenerator: { generateTraceId: traceId, generateSpanId: () => random.generateSpanId() },
    resource: resources
      .defaultResource()
      .merge(resources.resourceFromAttributes({ "service.name": "narses" }))
      .merge(resources.detectResources({ detectors: [resources.envDetector] })),
    spanProcessors: [
      base.batches({
        ...batch,
        exporter: {
          shutdown: () => otlp.shutdown(),
          forceFlush: async () => otlp.forceFlush?.(),
          export: (spans, done) =>
            otlp.export(spans, (result) => {
              if (result.error !== undefined && !failing)
                onProblem(`spans cannot be sent to the collector: ${result.error.message}`);
              failing = result.error !== undefined;
              done(result);
            }),
        },
      }),
    ],
  });
}

/**
 * Creates a tracer that exports spans to an OpenTelemetry collector over OTLP/HTTP. The standard OTEL_* environment
 * variables configure it. Share one tracer among all `startReplica` and `connect` calls of a process, and close it at
 * the end.
 *
 * @throws NarsesError CONFIG_INVALID if the OpenTelemetry SDK is not installed, or if the endpoint is not a URL. The
 * message says what to do.
 *
 * @example
 * ```ts
 * const tracer = await openTelemetryTracer({ onProblem: console.warn });
 * const replica = await startReplica({ home: "cluster/replica-0", app, tracer });
 * await replica.stopped;
 * await tracer.close();
 * ```
 */
export async function openTelemetryTracer(options: OpenTelemetryOptions = {}): Promise<OpenTelemetryTracer> {
  const onProblem = (problem: string): void => unawaited(options.onProblem?.(problem));
  const sdk = await loadSdk();
  const { ROOT_CONTEXT, SpanStatusCode, trace } = sdk.api;
  const settings = exportSettingsOf(process.env, onProblem);
  const sampler = samplerOf(sdk, settings.ratio);
  const otlp = await exporterOf(sdk, settings, onProblem);
  let traceId = "";
  const provider = providerOf(sdk, { sampler, otlp, batch: settings.batch }, () => traceId, onProblem);
  const tracer = provider.getTracer("narses");
  // The exporter has already reported any failure.
  const close = async (): Promise<void> => provider.shutdown().catch(() => undefined);
  return {
    nowMs: () => performance.timeOrigin + performance.now(),
    samples: (id) =>
      sampler.shouldSample(ROOT_CONTEXT, id, "", 0, {}, []).decision === sdk.base.SamplingDecision.RECORD_AND_SAMPLED,
    caller() {
      const span = trace.getActiveSpan();
      return span?.isRecording() === true ? span : undefined;
    },
    record({ steps, callers = [], error, attributes, ...whole }: OperationSpan) {
      traceId = whole.traceId;
      const spans = callers as readonly Span[];
      const root = tracer.startSpan(
        whole.name,
        { startTime: whole.startMs, attributes, links: spans.map((span) => ({ context: span.spanContext() })) },
        ROOT_CONTEXT,
      );
      const within = trace.setSpan(ROOT_CONTEXT, root);
      for (const { name, startMs, endMs } of steps)
        tracer.startSpan(name, { startTime: startMs, attributes }, within).end(endMs);
      if (error !== undefined) root.setStatus({ code: SpanStatusCode.ERROR, message: error });
      root.end(whole.endMs);
      // Link each caller's span to this trace.
      for (const span of spans) if (span.isRecording()) span.addLink({ context: root.spanContext() });
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}
