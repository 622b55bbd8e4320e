/** A mirror on ports. It opens no files or sockets, so the simulator runs the same code as a real process. */
import { NarsesError, type Application, type Logger, type QueryContext } from "@narses/core";
import type { AppClient, SubmitOptions, Submitted, Timers } from "@narses/client";
import { decodeAgreedBlock } from "@narses/client/internal";
import type { AuthenticatedState } from "@narses/storage/portable";
import { Follower } from "./follower.ts";
import { Freshness } from "./freshness.ts";
import type { LocalChain } from "./local-chain.ts";
import type { Mirror, MirrorAnswer, MirrorListeners, MirrorQueryOptions } from "./mirror-api.ts";

const TIMEOUT_MS_DEFAULT = 30_000;
/** The most queries and submissions that may wait for the mirror. Further ones fail with OVERLOADED. */
export const MIRROR_WAITS_MAX = 65_536;

export interface MirrorParts extends MirrorListeners {
  /** The mirror closes the client and the state. */
  readonly client: AppClient;
  readonly state: AuthenticatedState;
  readonly app: Application;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Rewrites the error that stops the mirror, for example to name its directory. */
  readonly explain?: (error: Error) => Error;
}

/** A caller that waits for the state to reach `seq`. It is Infinity until the state is known to be fresh. */
interface Waiter {
  seq: number;
  readonly proceed: () => void;
  readonly fail: (error: unknown) => void;
}

type Listener<Name extends keyof MirrorListeners> = NonNullable<MirrorListeners[Name]>;

function checked(options: MirrorQueryOptions): MirrorQueryOptions {
  const { consistency = "linearizable" } = options;
  if (consistency === "linearizable" || consistency === "local") return options;
  throw new TypeError(`consistency must be "linearizable" or "local", got ${JSON.stringify(consistency)}`);
}

export class RunningMirror implements Mirror {
  readonly client: AppClient;
  readonly stopped: Promise<Error | undefined>;
  readonly #parts: MirrorParts;
  readonly #follower: Follower;
  readonly #freshness: Freshness;
  readonly #waiters = new Set<Waiter>();
  readonly #blockListeners = new Set<Listener<"onBlock">>();
  readonly #resetListeners = new Set<Listener<"onReset">>();
  readonly #closed = new NarsesError("CLOSED", "the mirror was closed; call follow to get a new one");
  #failure: Error | undefined;
  #seq: number;

  constructor(parts: MirrorParts) {
    const { client, timers } = parts;
    this.#parts = parts;
    this.client = client;
    this.#seq = parts.state.durableSeq;
    if (parts.onBlock !== undefined) this.onBlock(parts.onBlock);
    if (parts.onReset !== undefined) this.onReset(parts.onReset);
    this.#freshness = new Freshness({
      client,
      timers,
      executedSeq: () => this.#follower.chain?.head.header.seq ?? -1,
      hasEnded: (epoch) => this.#follower.chain?.hasEnded(epoch) ?? true,
    });
    this.#follower = new Follower({
      ...parts,
      onBlock: (agreed) => {
        this.#seq = agreed.block.header.seq;
        const decoded = this.#blockListeners.size === 0 ? undefined : decodeAgreedBlock(agreed);
        if (decoded !== undefined) for (const listener of [...this.#blockListeners]) listener(decoded);
      },
      onReset: (seq) => {
        this.#seq = seq;
        for (const listener of [...this.#resetListeners]) listener({ seq });
      },
      onProgress: () => this.#onProgress(),
    });
    this.stopped = this.#follower.run().catch((error: unknown) => this.#end(error));
  }

  get seq(): number {
    return this.#seq;
  }

  async query(question: unknown, options: MirrorQueryOptions = {}): Promise<MirrorAnswer> {
    const { id: client, publicKey } = this.client;
    const answer = (chain: LocalChain): unknown => chain.query(question, { client, publicKey: publicKey.slice() });
    return this.when(checked(options), () => ({ result: this.#use(answer), seq: this.#seq }));
  }

  async sync(options: MirrorQueryOptions = {}): Promise<void> {
    return this.when(checked(options), () => undefined);
  }

  read<T>(read: (context: QueryContext) => T): T {
    return this.#use((chain) => chain.read(read));
  }

  hold(): ReturnType<LocalChain["hold"]> {
    const [own, held] = this.#use((chain) => [chain, chain.hold()] as const);
    return {
      ...held,
      read: (read) =>
        this.#use((chain) => {
          if (chain === own) return held.read(read);
          throw new NarsesError("UNAVAILABLE", "a snapshot has replaced the state of this read; read again");
        }),
    };
  }

  /** Reads the state, and stops the mirror if the state turns out to be damaged. */
  #use<T>(use: (chain: LocalChain) => T): T {
    if (this.#failure !== undefined) throw this.#failure;
    const { chain } = this.#follower;
    if (chain === undefined)
      throw new NarsesError("UNAVAILABLE", "the mirror is installing a snapshot; call sync, and then read again");
    try {
      return use(chain);
    } catch (error) {
      if (!(error instanceof NarsesError) || error.code !== "DATA_CORRUPT") throw error;
      this.#stopServing(this.#parts.explain?.(error) ?? error);
      throw this.#failure;
    }
  }

  async submit(operation: unknown, options: SubmitOptions = {}): Promise<Submitted> {
    if (this.#failure !== undefined) throw this.#failure;
    const submitted = await this.client.submit(operation, options);
    // The operation has happened, so a timeout now would only hide its result.
    return this.when(
      {
        consistency: "local",
        atLeastSeq: submitted.seq,
        timeoutMs: Infinity,
        ...(options.signal && { signal: options.signal }),
      },
      () => submitted,
    );
  }

  /** Resolves with the value of `read`, which is called while the state is as the options require. */
  when<T>(
    { consistency, atLeastSeq = 0, timeoutMs = TIMEOUT_MS_DEFAULT, signal }: MirrorQueryOptions,
    read: () => T,
  ): Promise<T> {
    const { timers } = this.#parts;
    return new Promise<T>((resolve, reject) => {
      signal?.throwIfAborted();
      if (this.#failure !== undefined) throw this.#failure;
      if (this.#waiters.size >= MIRROR_WAITS_MAX) {
        throw new NarsesError("OVERLOADED", `${MIRROR_WAITS_MAX} calls are waiting for the mirror; try again later`);
      }
      const cleanUps: (() => void)[] = [() => this.#waiters.delete(waiter)];
      const settle = (outcome: () => T): void => {
        for (const cleanUp of cleanUps) cleanUp();
        try {
          resolve(outcome());
        } catch (error) {
          reject(error);
        }
      };
      const fail = (error: unknown): void => {
        for (const cleanUp of cleanUps) cleanUp();
        reject(error);
      };
      const waiter: Waiter = {
        seq: consistency === "local" ? atLeastSeq : Infinity,
        proceed: () => settle(read),
        fail,
      };
      if (this.#isReached(waiter)) return waiter.proceed();
      this.#waiters.add(waiter);
      if (timeoutMs !== Infinity) {
        const timer = timers.set(timeoutMs, () => fail(this.#timedOut(timeoutMs, atLeastSeq)));
        cleanUps.push(() => timers.clear(timer));
      }
      const abort = (): void => fail(signal?.reason);
      signal?.addEventListener("abort", abort);
      cleanUps.push(() => signal?.removeEventListener("abort", abort));
      if (consistency === "local") return;
      const onFresh = (): void => {
        waiter.seq = atLeastSeq;
        if (this.#isReached(waiter)) waiter.proceed();
      };
      cleanUps.push(this.#freshness.whenFresh(onFresh));
    });
  }

  /** Like `when`, but the time limit starts again for as long as the mirror makes progress. */
  async whenCaughtUp<T>(options: MirrorQueryOptions, read: () => T): Promise<T> {
    for (;;) {
      const { progress } = this.#follower;
      try {
        return await this.when(options, read);
      } catch (error) {
        const isAdvancing = this.#follower.isInstalling || this.#follower.progress > progress;
        if (!isAdvancing || this.#failure !== undefined || options.signal?.aborted === true) throw error;
        if (!(error instanceof NarsesError) || error.code !== "TIMEOUT") throw error;
      }
    }
  }

  onBlock(listener: Listener<"onBlock">): () => void {
    this.#blockListeners.add(listener);
    return () => void this.#blockListeners.delete(listener);
  }

  onReset(listener: Listener<"onReset">): () => void {
    this.#resetListeners.add(listener);
    return () => void this.#resetListeners.delete(listener);
  }

  async close(): Promise<void> {
    this.#stopServing(this.#closed);
    await this.client.close(); // This ends the calls of a snapshot that is being fetched.
    await this.stopped;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #isReached({ seq }: Waiter): boolean {
    return seq <= (this.#follower.chain?.head.header.seq ?? -1);
  }

  #onProgress(): void {
    for (const waiter of this.#waiters) if (this.#isReached(waiter)) waiter.proceed();
    this.#freshness.onProgress();
  }

  #timedOut(timeoutMs: number, atLeastSeq: number): NarsesError {
    const { connected, missing } = this.client.status();
    const reach = `it is at block ${this.#seq} and reaches ${connected.length} of ${connected.length + missing.length} replicas`;
    const goal = atLeastSeq > this.#seq ? `did not reach block ${atLeastSeq}` : "was not up to date";
    const message = `the mirror ${goal} within ${timeoutMs} ms: ${this.#follower.obstacle ?? reach}`;
    return new NarsesError("TIMEOUT", `${message}. Check the cluster with \`status\``, { seq: this.#seq, connected });
  }

  #stopServing(reason: Error): void {
    this.#failure ??= reason;
    this.#follower.stop(this.#failure);
    for (const waiter of this.#waiters) waiter.fail(this.#failure);
    this.#freshness.onProgress();
  }

  async #end(cause: unknown): Promise<Error | undefined> {
    const { state, logger, explain = (error: Error): Error => error } = this.#parts;
    this.#stopServing(explain(cause instanceof Error ? cause : new Error(String(cause))));
    let failure = this.#failure === this.#closed ? undefined : this.#failure;
    await this.client.close();
    try {
      if (failure === undefined) await this.#follower.chain?.flush();
    } catch (error) {
      failure = error as Error;
    }
    await state.close().catch(() => undefined); // A store that fails here has already failed the mirror.
    if (failure !== undefined) logger.error({}, `the mirror has stopped: ${failure.message}`);
    return failure;
  }
}
