/** `start`: runs one replica until SIGTERM. */
import { once } from "node:events";
import { Option, type Command } from "commander";
import { assert, NarsesError, type Logger } from "@narses/core";
import type { ReplicaOptions, RunningReplica } from "@narses/host";
import type { ReplicaStatus } from "@narses/runtime";
import { untilCaughtUp } from "../cluster/catch-up.ts";
import { EXIT, usage, type Exit } from "../failure.ts";
import { refuseUncheckedCode } from "../founding/rules.ts";
import { examples, integerOption, readPassphrase } from "../options.ts";
import { requireHome } from "../locations.ts";
import { pause, repairOf } from "../pod-repair.ts";
import { addAppOption, appExample, appOf, type AppFlags, type Product } from "../product.ts";
import type { Runner, CommandContext } from "../context.ts";
import { tracerFromEnvironment } from "../tracer.ts";

interface StartFlags extends AppFlags {
  readonly home: string;
  readonly logLevel: string;
  readonly logFile?: string;
  readonly passphraseFile?: string;
  readonly admin?: string;
  readonly adminTlsCert?: string;
  readonly adminTlsKey?: string;
  readonly adminTlsCa?: string;
  readonly adminTokenFile?: string;
  readonly idleWhenRetired?: boolean;
  readonly cacheMib?: number;
  readonly trace?: boolean;
  readonly guard?: boolean;
  readonly rejoin?: boolean;
  readonly trustSurvivors?: boolean;
  readonly retryOperation?: boolean;
  readonly replay?: string | true;
}

const UNHANDLED_REJECTION =
  "unhandled promise rejection: if the state machine created the promise, its work is lost. " +
  "apply and query must be synchronous";

const LEVELS = ["debug", "info", "warn", "error", "silent"];

/**
 * Returns a note if the replica does not vote because of a full disk or amnesia, or if it got an amnesia option that it
 * does not need. Such an option may have been meant for another machine.
 */
function startNote(
  { first, now }: { readonly first: ReplicaStatus; readonly now: ReplicaStatus },
  { rejoin, trustSurvivors }: StartFlags,
  name: string,
): string | undefined {
  const { replica, disk, engine, halted, transfer } = now;
  if (typeof disk?.frozenMs === "number")
    return `replica ${replica} is frozen, because its disk is full; to see how much space it needs, run: ${name} why`;
  // A state transfer also halts execution, but it needs no operator.
  if (halted !== null && transfer === null)
    return `replica ${replica} executes nothing: ${halted}; to see what to do, run: ${name} why`;
  if (engine.silence?.cause === "amnesia")
    return `replica ${replica} does not vote yet; to see why, and what it is waiting for, run: ${name} why`;
  const hadVoteLog = first.engine.silence?.cause === "recalling";
  if (!hadVoteLog || (rejoin !== true && trustSurvivors !== true)) return undefined;
  return (
    `replica ${replica} has its vote log, so it needs neither --rejoin nor --trust-survivors; ` +
    `to see which replicas have lost theirs, run: ${name} why`
  );
}

function adminOptionsOf(flags: StartFlags): Pick<ReplicaOptions, "admin" | "adminTls" | "adminTokenFile"> {
  const { admin, adminTlsCert: cert, adminTlsKey: key, adminTlsCa: ca, adminTokenFile } = flags;
  const plain = { ...(admin !== undefined && { admin }), ...(adminTokenFile !== undefined && { adminTokenFile }) };
  if ((cert ?? key ?? ca) === undefined) return plain;
  if (cert === undefined || key === undefined) throw usage("TLS needs both --tls-cert and --tls-key", "admin-tls-cert");
  return { ...plain, adminTls: { cert, key, ca } };
}

/**
 * A state machine may leave a rejected promise behind. Exiting for that would stop every replica, and again after each
 * restart. The listener ends with `run`, because it would hide the rejections of a program that runs on.
 */
async function loggingRejections<T>(logger: Logger, run: () => Promise<T>): Promise<T> {
  const onRejection = (reason: unknown): void =>
    logger.error(
      { stack: String((reason instanceof Error ? reason.stack : undefined) ?? reason) },
      UNHANDLED_REJECTION,
    );
  process.on("unhandledRejection", onRejection);
  try {
    return await run();
  } finally {
    process.off("unhandledRejection", onRejection);
  }
}

async function start(context: CommandContext, flags: StartFlags, product: Product): Promise<Exit> {
  requireHome(flags.home);
  const admin = adminOptionsOf(flags);
  const mayIdle = flags.idleWhenRetired === true;
  // Source maps make stack traces in the log point to the application's own files.
  if (product.loadApp === undefined) process.setSourceMapsEnabled(true);
  const passphrase = readPassphrase(flags.passphraseFile);
  const [host, app] = await Promise.all([import("@narses/host"), appOf(product, flags)]);
  const { createPinoLogger, idleAsRetired, loadHomeFiles, openLogDestination, startReplica, tuneProcess } = host;
  if (flags.app !== undefined && flags.rejoin !== true)
    refuseUncheckedCode(await loadHomeFiles(flags.home), flags, product);
  assert(app !== undefined, "a program has a state machine or takes --app");
  if (flags.replay !== undefined) {
    const { replayHome } = await import("../chain/replay-home.ts");
    await replayHome(context, flags.home, app, flags.replay === true ? undefined : flags.replay);
  }
  const destination = openLogDestination(flags.logFile ?? process.stderr.fd);
  const logger = createPinoLogger({ level: flags.logLevel }, destination);
  tuneProcess();
  return loggingRejections(logger, async () => {
    const tracer = await tracerFromEnvironment(context.env, (problem) => logger.warn({}, problem));
    const replica = await startReplica({
      home: flags.home,
      app,
      logger,
      signal: context.signal,
      ...(passphrase === undefined ? {} : { passphrase }),
      ...(flags.guard === true
        ? { guard: product.loadApp === undefined ? true : { fresh: await product.loadApp() } }
        : {}),
      ...(flags.rejoin === true ? { rejoin: true } : {}),
      ...(flags.trustSurvivors === true ? { trustSurvivors: true } : {}),
      ...(flags.retryOperation === true ? { retryOperation: true } : {}),
      ...admin,
      ...(flags.cacheMib === undefined ? {} : { cacheBytes: flags.cacheMib * 2 ** 20 }),
      ...(product.keepBlocksByDefault === undefined ? {} : { keepBlocksByDefault: product.keepBlocksByDefault }),
      ...(flags.trace === true ? { trace: true } : {}),
      ...(tracer === undefined ? {} : { tracer }),
    }).catch((error: unknown) => {
      if (mayIdle && error instanceof NarsesError && error.data["retired"] === true) return;
      if (error !== context.signal.reason) throw error; // Otherwise a joining replica was stopped while it waited.
    });
    const failure = replica && (await serve(context, replica, flags, product));
    // A replica ends without a failure and without a signal only when it has been removed.
    if (mayIdle && failure === undefined && !context.signal.aborted)
      await idleAsRetired({ home: flags.home, ...admin }, logger, context.signal);
    await tracer?.close();
    destination.end();
    if (failure instanceof Error) throw failure;
    return EXIT.ok;
  });
}

/** Serves until the replica stops. Returns the failure that stopped it, or undefined after a signal. */
async function serve(
  context: CommandContext,
  replica: RunningReplica,
  flags: StartFlags,
  product: Product,
): Promise<unknown> {
  const ending = new AbortController();
  const ended = AbortSignal.any([context.signal, ending.signal]);
  let failure: Error | undefined;
  void replica.stopped.then((error) => {
    failure = error;
    ending.abort();
  });
  const first = replica.status();
  const lacks = await untilCaughtUp(replica, ended);
  if (!ended.aborted) {
    const status = replica.status();
    const { seq } = status.head;
    context.output.result(
      { ready: true, replica: status.replica, pid: process.pid, block: seq, caughtUp: lacks === undefined },
      `ready replica ${status.replica} pid ${process.pid} block ${seq}${lacks === undefined ? "" : ` (${lacks})`}`,
    );
    const note = startNote({ first, now: status }, flags, product.name);
    if (note !== undefined) context.output.note(note);
    await once(ended, "abort");
  }
  await replica.stop();
  return failure;
}

/**
 * Adds the `start` command, which runs one replica in the foreground until SIGINT or SIGTERM. The replica runs the
 * state machine from `product.loadApp`. Without `loadApp`, the command requires `--app FILE`.
 * @example
 * const product: Product = { name: "tally", operation: "vote", directory: "./tally", loadApp: async () => () => app };
 * const commands: Register[] = [(program, runner) => registerStart(program, runner, product)];
 * // With these commands in `runProgram`, a user runs: tally start --home ./tally/replica-0
 */
export function registerStart(program: Command, runner: Runner, product: Product): void {
  const { name, directory } = product;
  const command = program
    .command("start")
    .description("run one replica in the foreground; it prints one line when it is ready, and stops cleanly on SIGTERM")
    .requiredOption("--home <DIR>", "home directory of the replica, made by `init`")
    .addOption(new Option("--log-level <LEVEL>", "least severe message to log").choices(LEVELS).default("info"))
    .option("--log-file <FILE>", "append the log (JSON lines) to FILE (default: stderr)")
    .option(
      "--guard",
      "for development: repeat every operation under the determinism guard, " +
        "and stop if the state machine is not deterministic",
    )
    .option("--passphrase-file <FILE>", "file with the passphrase of replica.key, if it is encrypted")
    .option(
      "--trace",
      "record the latest messages between replicas, for tools that visualise them (costs some CPU time)",
    )
    .option(
      "--rejoin",
      "use after this replica lost its data directory: it fetches the state from the others, " +
        "and votes again once it cannot contradict its earlier votes",
    )
    .option(
      "--trust-survivors",
      "use after more replicas lost their vote history than the cluster tolerates: " +
        "you assert that every other replica is honest and has its own intact data directory",
    )
    .option(
      "--replay [SNAPSHOT]",
      "use if the rules keep something in a variable, and so cannot restart: " +
        "first execute the stored blocks again, from genesis or from the snapshot",
    )
    .option(
      "--retry-operation",
      "use after you fixed the state machine or raised operationTimeoutMs: " +
        "run the operation at which this replica is stuck once more",
    )
    .option(
      "--cache-mib <N>",
      'keep N MiB of the state in memory (default: "cacheBytes" in replica.json; otherwise 64)',
      integerOption(1, 1 << 20),
    )
    .option(
      "--listen, --admin <HOST:PORT>",
      'serve /live, /health, /ready, /metrics, /status and /why over HTTP (default: "admin" in replica.json; ' +
        "otherwise disabled); beyond loopback, the last two need --tokens; this is not the address for other replicas",
    )
    .option(
      "--tls-cert, --admin-tls-cert <FILE>",
      "serve the admin endpoint over HTTPS with this certificate (PEM); changes are reloaded",
    )
    .option("--tls-key, --admin-tls-key <FILE>", "private key of that certificate (PEM)")
    .option("--tls-ca, --admin-tls-ca <FILE>", "admit its clients that have a certificate from this authority")
    .option("--tokens, --admin-token-file <FILE>", "admit its clients that send a bearer token in FILE")
    .option(
      "--idle-when-retired",
      "once this replica is removed, keep answering probes instead of exiting; for containers",
    );
  runner.run(
    examples(addAppOption(command, product, true), [
      `${name} start --home ${directory}/replica-0${appExample(product)}`,
      `${name} start --home ${directory}/replica-0${appExample(product)} --log-file replica-0.log --log-level warn`,
    ]),
    async (context, _args, flags: StartFlags) => {
      const repair = repairOf(context);
      if (repair.pause !== true) return start(context, { ...flags, ...repair }, product);
      await pause(context);
      return EXIT.ok;
    },
    { isServer: true, homes: ({ home }) => [home] },
  );
}
