/** Adds the defaults of a Node process to a mirror: it connects like `connect`. */
import type { AppClient, LiveSource } from "@narses/client";
import type { Application, AppTypes, EventOf } from "@narses/core";
import { within } from "@narses/host";
import { startMirror, type Mirror, type MirrorOptions } from "@narses/mirror";
import { connect, type ConnectOptions } from "./connect.ts";

/** The options of `follow`: those of `connect`, and those of the mirror. `cluster` and `app` are required. */
export interface FollowOptions<
  Op = unknown,
  Result = unknown,
  Question = unknown,
  Answer = unknown,
  Types extends AppTypes = AppTypes,
> extends Omit<ConnectOptions, "app" | "logger" | "signal">,
    MirrorOptions<Op, EventOf<Types>> {
  /** The state machine that the replicas run. */
  readonly app: Application<Op, Result, Question, Answer, Types>;
}

/**
 * Starts a mirror: a copy of the state in this process, which executes every block itself and never votes. It trusts no
 * single replica. The promise resolves once the mirror is up to date.
 *
 * @throws the errors of `connect`, and NarsesError TIMEOUT if the mirror makes no progress for `startMs`.
 * @throws NarsesError APP_VERSION if `app` has other rules than the cluster.
 * @throws NarsesError BLOCKS_PRUNED or UNAVAILABLE if `onBlock` would miss blocks, and there is no `onReset`.
 * @throws NarsesError DATA_CORRUPT, DATA_DIR_FOREIGN or DATA_DIR_LOCKED if `dir` cannot be used.
 * @example
 * await using mirror = await follow({ cluster: "cluster.json", app: counter, dir: "mirror" });
 * await mirror.submit({ type: "add", amount: 1 });
 * const { result } = await mirror.query({ type: "total" });
 */
export async function follow<
  Op = unknown,
  Result = unknown,
  Question = unknown,
  Answer = unknown,
  Types extends AppTypes = AppTypes,
>(
  options: FollowOptions<Op, Result, Question, Answer, Types>,
): Promise<Mirror<Op, Result, Question, Answer, Types> & LiveSource<Question, Answer, Types>> {
  if (typeof (options as Partial<FollowOptions> | undefined)?.app?.apply !== "function") {
    throw new TypeError("follow needs the state machine that the replicas run: follow({ cluster, app, dir })");
  }
  const { dir: _dir, cacheBytes: _cache, startMs: _start, onBlock: _block, onReset: _reset, ...connecting } = options;
  const client = await connect<Op, Result, Question, Answer, Types>(connecting);
  const mirror = await startMirror(client as AppClient, options.app as Application, options as MirrorOptions, within);
  return mirror as never;
}
