/**
 * The demo runs four replicas as four processes, imports a payment day and kills the primary half-way through. It exits
 * with 0 only if every check passes.
 */
import { setMaxListeners } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ENGINE_TITLES, isEngineName } from "@narses/core";
import { bar, count, createOutput, EXIT, failureOf, interrupted, usage, type Exit } from "@narses/cli";
import { investigate } from "./findings.ts";
import { APPROVALS, BANK_KEYS, BANKS } from "./founding.ts";
import { planDay } from "./payment-day.ts";
import { play, setStage, type ClusterShape, type Events, type Stage } from "./scenario.ts";
import type { ReplicaProcess } from "./replica-process.ts";
import type { ServeOptions } from "./serve.ts";
import { createScreen, stamp } from "./screen.ts";
import { summarize } from "./summary.ts";

/** The maximum number of replicas, all of which run on one machine. */
const REPLICAS_MAX = 16;
/** The default port of the page that `--serve` serves. */
const PORT_DEFAULT = 7_180;
/** Payments per second, slow enough for a person to follow. `--full-speed` removes the limit. */
const PACE = 300;

const output = createOutput({ json: false, stdout: process.stdout, stderr: process.stderr, env: process.env });
const live = process.stdout.isTTY && process.env["TERM"] !== "dumb";

function eventsOn(screen: ReturnType<typeof createScreen>, startedMs: number): Events {
  let tenth = 0;
  return {
    happened: (text) => screen.print(`${stamp(output, startedMs)}${text}`),
    progress: (done, total, reports) => {
      const line = `payments ${bar(done, total, 32)} ${count(done)} of ${count(total)}`;
      const states = reports.map(({ replica, status }) =>
        status === undefined
          ? `  replica ${replica}  ${output.style("red", "down")}`
          : `  replica ${replica}  view ${status.view}${status.primary === replica ? ", primary" : ""}`.padEnd(30) +
            `block ${status.seq}`,
      );
      screen.show(["", `        ${line}`, ...states.map((state) => `      ${state}`)]);
      const reached = Math.floor((10 * done) / total);
      if (reached > tenth) screen.milestone(`${stamp(output, startedMs)}${line}`);
      tenth = Math.max(tenth, reached);
    },
  };
}

/**
 * Cleans up the demo's directory. By default it leaves the receipt and the cluster file, which the printed command
 * needs. `keep` leaves everything, and `all` removes everything.
 */
function tidy(
  directory: string,
  { keep, all, replicas }: { readonly keep: boolean; readonly all: boolean; readonly replicas: number },
): void {
  if (keep) {
    process.stdout.write(`data and logs are in ${directory}\n`);
    return;
  }
  const throwAway = Array.from({ length: replicas }, (_, i) => `replica-${i}`).concat("admin.key", BANK_KEYS);
  for (const path of all ? [directory] : throwAway.map((name) => join(directory, name)))
    rmSync(path, { recursive: true, force: true });
}

/** Serves the explorer page. It never resolves, and the signal closes the gateway. */
async function serveUntil(stage: Stage, options: ServeOptions): Promise<never> {
  const { serveDemo } = await import("./serve.ts");
  const { gateway, page } = await serveDemo(stage, options);
  options.signal.addEventListener("abort", () => void gateway.close(), { once: true });
  options.happened(`open ${output.style("bold", page)} and break something; Ctrl-C ends it`);
  return new Promise<never>(() => undefined);
}

interface Options extends ClusterShape {
  readonly fullSpeed: boolean;
  /** The port of the page. If undefined, the demo runs its scenario once. */
  readonly serve: number | undefined;
  readonly keep: boolean;
}

/** Resolves as `work` does, or rejects with the signal's reason as soon as that is aborted. */
function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  const aborted = new Promise<never>((_, reject) => {
    const stop = (): void => reject(signal.reason as Error);
    if (signal.aborted) stop();
    else signal.addEventListener("abort", stop, { once: true });
  });
  return Promise.race([work, aborted]);
}

async function run(options: Options, signal: AbortSignal): Promise<boolean> {
  const { engine, replicas: n } = options;
  const startedMs = performance.now();
  const screen = createScreen(process.stdout, { live });
  const events = eventsOn(screen, startedMs);
  const directory = mkdtempSync(join(tmpdir(), "narses-demo-"));
  let processes: readonly ReplicaProcess[] = [];
  let stage: Stage | undefined;
  let everythingHeld = false;
  /** Cleans up synchronously at exit, so that no process or key is left behind. */
  const abandon = (): void => {
    for (const replica of processes) replica.signal("SIGKILL");
    if (!options.keep) rmSync(directory, { recursive: true, force: true, maxRetries: 10, retryDelay: 20 });
  };
  process.on("exit", abandon);
  const runDemo = async (): Promise<boolean> => {
    const orderedBy = isEngineName(engine) ? `, ordered by ${ENGINE_TITLES[engine]}` : "";
    screen.print(
      output.style("bold", `Narses: a ledger of ${n} replicas that survives the loss of any one of them${orderedBy}\n`),
    );
    stage = await setStage(directory, options, {
      onReplicas: (made) => (processes = made),
      signal,
      staged: options.serve !== undefined,
    });
    events.happened(
      `${n} replicas run as processes ${processes.map((replica) => String(replica.pid)).join(", ")} in ${directory}`,
    );
    events.happened(`the ledger belongs to ${BANKS.map(({ name }) => name).join(", ")}`);
    events.happened(`only ${BANKS[0].name} may issue EUR, and an admin operation needs ${APPROVALS} banks`);
    if (options.serve !== undefined)
      return serveUntil(stage, { port: options.serve, signal, happened: events.happened });
    const plan = planDay();
    events.happened(
      `a payment day of ${count(plan.payments.length)} payments between ${plan.accounts.length} accounts of ` +
        `${stage.banks.length} banks begins; each bank signs with its own key`,
    );
    const played = await play(stage, plan, { perSecond: options.fullSpeed ? undefined : PACE, events, signal });
    screen.clear();
    events.happened("the day is over; waiting for every replica, importing the same run again, verifying the chain");
    const findings = await investigate(stage, played, plan);
    const { text, held } = summarize(findings, { plan, pace: options.fullSpeed ? undefined : PACE, output, engine });
    process.stdout.write(text);
    return held;
  };
  try {
    everythingHeld = await unlessAborted(runDemo(), signal);
    return everythingHeld;
  } finally {
    screen.clear();
    await Promise.allSettled(
      [stage?.main, stage?.observer, ...(stage?.banks ?? [])].map(async (each) => each?.close()),
    );
    await Promise.allSettled(processes.map((replica) => replica.end("SIGTERM")));
    // After an abort the handler stays, because a replica may just be restarting.
    if (!signal.aborted) process.off("exit", abandon);
    tidy(directory, { keep: options.keep || !(everythingHeld || signal.aborted), all: signal.aborted, replicas: n });
  }
}

/** The flags of `narses demo`. */
export interface DemoFlags {
  readonly fullSpeed?: boolean;
  readonly keep?: boolean;
  readonly engine?: string;
  readonly replicas?: string;
  readonly serve?: boolean;
  readonly port?: string;
}

/** @throws NarsesError USAGE for an invalid engine or number of replicas. */
function clusterShapeOf({ engine = "pbft", replicas }: DemoFlags): ClusterShape {
  if (engine !== "pbft" && !isEngineName(engine))
    throw usage(`--engine ${engine} must be pbft, raft or paxos`, "engine");
  const least = engine === "pbft" ? 4 : 3;
  const n = replicas === undefined ? least : Number(replicas);
  if (!Number.isInteger(n) || n < least || n > REPLICAS_MAX) {
    throw usage(
      `--replicas ${replicas ?? ""} must be from ${least} to ${REPLICAS_MAX}; ` +
        "a smaller cluster cannot survive the loss of a replica",
      "replicas",
    );
  }
  return { engine, replicas: n };
}

/** @throws NarsesError USAGE for an invalid port, or for `--port` without `--serve`. */
function portOf({ serve = false, port }: DemoFlags): number | undefined {
  if (!serve && port !== undefined)
    throw usage("--port sets the port of the explorer page, so it needs --serve", "port");
  if (port !== undefined && !(/^\d{1,5}$/.test(port) && Number(port) <= 65_535))
    throw usage(`--port ${port} must be from 0 to 65535; 0 picks a free port`, "port");
  return serve ? Number(port ?? PORT_DEFAULT) : undefined;
}

/** Runs the demo, and returns its exit status. */
export async function demo(flags: DemoFlags): Promise<Exit> {
  const stop = new AbortController();
  setMaxListeners(0, stop.signal);
  for (const name of ["SIGINT", "SIGTERM"] as const) {
    // This listener must run before any other. A second signal then exits through the handler that cleans up.
    process.prependListener(name, () =>
      stop.signal.aborted ? process.exit(EXIT.interrupted) : stop.abort(interrupted(name)),
    );
  }
  try {
    const { fullSpeed = false, keep = false } = flags;
    const hasPassed = await run({ ...clusterShapeOf(flags), fullSpeed, serve: portOf(flags), keep }, stop.signal);
    return hasPassed ? EXIT.ok : EXIT.internal;
  } catch (error) {
    const { code, message, exit } = failureOf(error);
    if (stop.signal.aborted) {
      process.stderr.write(`the demo was ${message}; its replicas were stopped\n`);
      process.exit(exit); // Pending work would wait for replicas that are gone.
    }
    process.stderr.write(`the demo failed: ${message} [${code}]\n`);
    return exit;
  }
}
