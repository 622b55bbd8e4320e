/** Opens a mirror's directory, and starts the mirror on a connected client. */
import { AsyncLocalStorage } from "node:async_hooks";
import { NarsesError, unawaitedLogger, type Application, type Logger } from "@narses/core";
import { systemTimers, type AppClient } from "@narses/client";
import { hasher } from "@narses/crypto";
import { silentLogger } from "@narses/runtime";
import { CACHE_BYTES_MIN, memoryStateStore, openStateCopy, type AuthenticatedState } from "@narses/storage";
import type { TimeLimit } from "../live/answerer.ts";
import type { Mirror, MirrorListeners } from "./mirror-api.ts";
import { RunningMirror, type MirrorParts } from "./mirror.ts";

/** The options of a mirror, apart from those of its client. */
export interface MirrorOptions<Op = unknown, Event = unknown> extends MirrorListeners<Op, Event> {
  /** The directory in which the mirror keeps its state. Without it, the state is in memory and fetched at each start. */
  readonly dir?: string;
  /** `follow` fails with TIMEOUT if the mirror makes no progress for this long. The default is ten minutes. */
  readonly startMs?: number;
  /** The bytes of state pages to keep in memory, at least 1 MiB. The default is 64 MiB. */
  readonly cacheBytes?: number;
  readonly logger?: Logger;
  /** Aborts the start. It has no effect on a running mirror. */
  readonly signal?: AbortSignal;
}

const START_MS_DEFAULT = 600_000;
const HEAD_MS = 5_000;

/** Adds the directory and the remedy that suits a mirror to the failures of its store. */
function explainIn(directory: string | undefined): (error: unknown) => Error {
  return (error) => {
    if (!(error instanceof NarsesError) || directory === undefined) return error as Error;
    const problems: Partial<Record<typeof error.code, string>> = {
      DATA_CORRUPT: `is damaged: ${error.message}`,
      DATA_DIR_FOREIGN: `cannot be used: ${error.message}; pass another \`dir\``,
      ...(error.data["field"] === "bucketBits" && { CONFIG_INVALID: "belongs to another cluster; pass another `dir`" }),
      DATA_DIR_LOCKED: "is in use; close the mirror that has it open, or pass another `dir`",
    };
    const problem = problems[error.code];
    if (problem === undefined) return error;
    return new NarsesError(error.code, `the mirror's directory ${directory} ${problem}`, error.data, { cause: error });
  };
}

/** No block confirms the genesis state of a cluster that has none yet, so the replicas are asked for theirs. */
async function checkGenesis(client: AppClient, stateRoot: string): Promise<void> {
  const { replicas, quorums } = client.epochs.current;
  const heads = await Promise.all(
    replicas.map((replica) => client.call(replica, "head", {}, { timeoutMs: HEAD_MS }).catch(() => null)),
  );
  const isOther = (head: unknown): boolean => {
    const reported = head as { readonly seq?: unknown; readonly stateRoot?: unknown } | null;
    return reported?.seq === 0 && reported.stateRoot !== stateRoot;
  };
  if (heads.filter(isOther).length < quorums.weak) return;
  throw new NarsesError(
    "APP_VERSION",
    "the mirror's `genesis` gives another state than the replicas have. Pass the application that the replicas run, " +
      "and delete the mirror's `dir` if it has one",
    { seq: 0 },
  );
}

/** `damage` is what the running mirror has found in its state, if anything. */
async function openState(
  client: AppClient,
  { dir, cacheBytes }: MirrorOptions,
  logger: Logger,
  damage?: NarsesError,
): Promise<AuthenticatedState> {
  if (cacheBytes !== undefined && !(Number.isSafeInteger(cacheBytes) && cacheBytes >= CACHE_BYTES_MIN))
    throw new TypeError(`follow: \`cacheBytes\` must be an integer of at least ${CACHE_BYTES_MIN}, got ${cacheBytes}`);
  const { stateBits: bucketBits } = client.epochs.current.cluster.parameters;
  const layout = { hasher, cacheBytes, bucketBits };
  if (dir === undefined) return memoryStateStore(layout);
  const onEmptied = (what: string): void =>
    logger.warn({ directory: dir }, `${what}; the mirror rebuilds its state from the cluster`);
  const onMigration = (text: string): void => logger.info({ directory: dir }, text);
  return openStateCopy({ ...layout, directory: dir, onMigration }, onEmptied, damage);
}

/** Resolves when the mirror is up to date. The mirror owns the client, which is closed even if the start fails. */
export async function openMirror(client: AppClient, app: Application, options: MirrorOptions): Promise<Mirror> {
  return startMirror(client, app, options, undefined);
}

/** Works like `openMirror`. `within` comes from a higher layer, which has the process's watchdog. */
export async function startMirror(
  client: AppClient,
  app: Application,
  options: MirrorOptions & Pick<MirrorParts, "onExecuted">,
  within: TimeLimit | undefined,
): Promise<RunningMirror> {
  const { dir, startMs = START_MS_DEFAULT, signal } = options;
  const logger = unawaitedLogger(options.logger ?? silentLogger);
  const explain = explainIn(dir);
  let state = await openState(client, options, logger).catch(async (error: unknown) => {
    await client.close();
    throw explain(error);
  });
  const rebuild = async (damage: NarsesError): Promise<AuthenticatedState> => {
    state = await openState(client, options, logger, damage);
    return state;
  };
  const scope = new AsyncLocalStorage<object>();
  const mirror = new RunningMirror({
    ...options,
    client,
    app,
    state,
    logger,
    explain,
    scope,
    within,
    timers: systemTimers,
    ...(dir !== undefined && { rebuild }),
  });
  void mirror.stopped.then(() => scope.disable());
  try {
    const waiting = { consistency: "linearizable", timeoutMs: startMs, ...(signal && { signal }) } as const;
    const genesisRoot = await mirror.whenCaughtUp(waiting, () => (mirror.seq === 0 ? state.root() : undefined));
    if (genesisRoot !== undefined) await checkGenesis(client, genesisRoot);
  } catch (error) {
    await mirror.close();
    throw error;
  }
  return mirror;
}
