/**
 * Defines the application interface. An application is a deterministic state machine over an ordered key-value store,
 * and it may emit events and set timers. `StateMachine` is the port, and `definition.ts` helps authors to implement it.
 */
import type { ClientId, RequestId, SeqNum } from "../protocol/ids.ts";
import type { StandardSchema } from "./standard-schema.ts";

/** Read access to the application's state. Values are stored as msgpack. */
export interface AppReader {
  /**
   * Returns the value of a key, or undefined if it has none. The value is decoded from its stored form, so changing it
   * does not change the state. Call `put` to store a change. With `sharesValues`, the value may be frozen.
   *
   * @example
   * const total = Number(store.get("total") ?? 0);
   */
  get(key: string): unknown;
}
/** Read and write access to the application's state. The writes of a refused operation are undone. */
export interface AppStore extends AppReader {
  /**
   * Stores a value (any msgpack value) under a key, and replaces an earlier one. Later reads see it at once.
   *
   * @throws TypeError or RangeError if the key is invalid, or if the value is too large or has no msgpack encoding.
   * @example
   * store.put("account/alice", { balance: 5 });
   */
  put(key: string, value: unknown): void;
  /** Removes a key and its value. Nothing happens if the key has no value. */
  delete(key: string): void;
}

/** Selects a range of keys. Keys are compared by their UTF-8 bytes. */
export interface KeyRange {
  /** Selects the keys that begin with this prefix. It cannot be combined with `from` or `to`. */
  readonly prefix?: string;
  /** The lower bound, inclusive. */
  readonly from?: string;
  /** The upper bound, exclusive. */
  readonly to?: string;
  /** Continues after this key, in the direction of the range. Pass the last key of a page to get the next page. */
  readonly after?: string;
  /**
   * The maximum number of entries, from 1 to `RANGE_LIMIT_MAX`. For more, ask again with `after`. Without a
   * limit, the call fails if the range has more than `RANGE_LIMIT_MAX` entries.
   */
  readonly limit?: number;
  /** Returns the entries in descending order of key. */
  readonly reverse?: boolean;
}

/** One key of the application's state, with its value. */
export interface AppEntry {
  /** The key, as it was passed to `put`. */
  readonly key: string;
  /** The decoded value. */
  readonly value: unknown;
}

/** A reader that can also list keys in order. */
export interface OrderedReader extends AppReader {
  /**
   * Returns the keys of a range, in key order. It reads no values, so it is much cheaper than `range`.
   *
   * @throws the errors of `range`.
   * @example
   * for (const key of store.keys({ prefix: "expired/", limit: 100 })) store.delete(key);
   */
  keys(range?: KeyRange): readonly string[];
  /**
   * Returns the entries of a range, in key order. Use `allEntries` for ranges of any length.
   *
   * @throws AppRejection RANGE_TOO_LONG if the range has no `limit` and holds more than `RANGE_LIMIT_MAX` entries.
   * @throws TypeError or RangeError if the range is invalid.
   * @throws NarsesError CONFIG_INVALID in a cluster without `parameters.orderedKeys`.
   * @example
   * const accounts = store.range({ prefix: "account/", limit: 20 }).map(({ value }) => value);
   */
  range(range?: KeyRange): readonly AppEntry[];
}
/** A store that can also list keys in order. */
export interface OrderedStore extends AppStore, OrderedReader {}

/** The maximum number of entries that one call of `range` returns. */
export const RANGE_LIMIT_MAX = 1_000;

/** The maximum number of entries that one range proof covers. Each entry adds a few kilobytes to the proof. */
export const PROVEN_ENTRIES_MAX = 200;

/** The context that the `apply` function of a plain `StateMachine` receives. It is the same on every replica. */
export interface ApplyContext {
  /** The application's state. */
  readonly store: AppStore;
  /** The agreed time in Unix milliseconds. It never goes backwards. */
  readonly time: number;
  /** The slot in which the operation executes. */
  readonly seq: SeqNum;
  /** The id of the client that submitted the operation, which is the hash of its public key. */
  readonly client: ClientId;
  /** That client's Ed25519 public key. Its signature is already verified, so use it to authorise the operation. */
  readonly publicKey: Uint8Array;
  /** The request id of the operation within the client's session. */
  readonly rid: RequestId;
  /**
   * Returns the next number in [0, 1) of a sequence that is the same on every replica. The batch, its slot and the
   * previous block seed the sequence.
   *
   * Do not use it for lotteries. Nobody else can predict the numbers before the batch is proposed, but the primary can
   * try different batches until it likes them.
   */
  readonly random: () => number;
}

/** The part of an epoch's configuration on which an application may base rights. */
export interface AppMembership {
  /** The number of replicas. */
  readonly n: number;
  /** The number of replicas that may be Byzantine. */
  readonly f: number;
  /** The public keys (in hex) that approve a reconfiguration, and how many of them must. */
  readonly approvers: { readonly keys: readonly string[]; readonly needed: number };
  /**
   * The cluster's id, which only a restore changes, and the public keys (in hex) of its replicas. It is absent while a
   * founder reviews the genesis.
   */
  readonly cluster?: {
    readonly id: string;
    readonly replicaKeys: readonly string[];
    /** The agreed time of the backup from which this cluster was restored. Any other cluster has none. */
    readonly backupTime?: number;
  };
}

/** Something in the application's state that the operators of all parties should know. */
export interface Notice {
  /**
   * - "pending": a decision is open, or takes effect later. It raises the alert `NarsesDecisionPending`.
   * - "warning": the operators should change something.
   * - "power": some parties can do this without the others.
   */
  readonly kind: "pending" | "warning" | "power";
  /** What is the case, and what to do about it. Text beyond 1,000 characters is cut. */
  readonly text: string;
  /** For a power, the number of parties that it takes. The default is 1. */
  readonly parties?: number | undefined;
  /**
   * For a warning about a table that fills up, how full it is. `status` and the metric `narses_limit_used_ratio` show
   * the share, which raises an alert from one half on. The name has up to 40 small letters, digits and hyphens.
   */
  readonly limit?: { readonly name: string; readonly used: number; readonly max: number } | undefined;
}

/** The context that `apply` receives. {@link ApplyContext} is the subset that a plain `StateMachine` declares. */
export interface OperationContext<Op = unknown> extends ApplyContext {
  /** The application's state, with ordered ranges. */
  readonly store: OrderedStore;
  /**
   * Emits an event (any msgpack value) to all subscribers. Events are part of the operation's result, which the block
   * commits to. The events of a refused operation are discarded.
   *
   * @example
   * context.emit({ type: "paid", amount: 5 });
   */
  readonly emit: (event: unknown) => void;
  /**
   * Sets a timer that applies `operation` once, in the first block whose time has reached `at` (Unix milliseconds). The
   * timer fires even if no client submits anything, and the operation runs with the key of the client that scheduled
   * it.
   *
   * Each `id` (1 to 255 UTF-8 bytes) has one timer, so a second call replaces the first. Timers fire in order of `at`,
   * and then of `id`.
   *
   * @example
   * context.schedule("lease/7", context.time + 60_000, { type: "expire", lease: 7 });
   */
  readonly schedule: (id: string, at: number, operation: Op) => void;
  /** Cancels the timer with this id, and returns whether it existed. */
  readonly cancel: (id: string) => boolean;
  /**
   * Charges for the application's own work, before it is done. A unit is roughly a microsecond, and the store charges
   * for its calls itself. Past `parameters.workMax` it throws, and the operation is refused with WORK_EXCEEDED even if
   * the error is caught. Every context that Narses provides has this function.
   *
   * @example
   * context.charge?.(200 * signatures.length);
   */
  readonly charge?: (units: number) => void;
  /** The id of the timer that applies this operation, or undefined if a client submitted it. */
  readonly timer: string | undefined;
  /**
   * The time of the previous block. A large gap to `time` reveals an outage, in which no client could renew anything.
   */
  readonly previousTime: number;
  /** The version of the rules in force. It is below {@link Application.version} until the cluster upgrades. */
  readonly version: number;
  /**
   * What `partyOf` returned for the caller's key before this bundle. It is absent for a timer, and unless the cluster
   * admits by party.
   */
  readonly party?: string | undefined;
  /** The membership in the current epoch. It is absent for a timer, and in tests that run without a cluster. */
  readonly membership?: AppMembership | undefined;
}

/** The context that `upgrade` receives. A cluster whose `executionVersion` is below 3 passes none. */
export interface UpgradeContext<Op = unknown> {
  /** The agreed time of the block that switches to the new rules, in Unix milliseconds. */
  readonly time: number;
  /**
   * Sets a timer, as in {@link OperationContext}. Its operation runs under the new rules, with a public key of 32 zero
   * bytes. If their schema refuses the operation, the upgrade fails. `status` counts these timers, and those that they set.
   *
   * @example
   * upgrade: (_store, _version, { schedule, time }) => schedule("migrate", time, { type: "migrate" })
   */
  readonly schedule: (id: string, at: number, operation: Op) => void;
}

/** The context that `query` receives. */
export interface QueryContext {
  /** Read access to the application's state. */
  readonly store: OrderedReader;
  /** The agreed time of slot `seq`, in Unix milliseconds. */
  readonly time: number;
  /** The slot at which the state is read. */
  readonly seq: SeqNum;
  /** The version of the rules in force, as in {@link OperationContext}. */
  readonly version: number;
}

/** The client that asks a question. Its signature is already verified. */
export interface Caller {
  readonly client: ClientId;
  readonly publicKey: Uint8Array;
  /** What `partyOf` returns for that key. It is absent unless the cluster admits by party. */
  readonly party?: string | undefined;
}

/** The context that the `query` of a defined application receives. */
export interface QuestionContext extends QueryContext {
  /**
   * Returns the client that asks. Only ordered questions are signed, so a fast read that calls this is ordered instead.
   * It keeps nothing secret from a key that may read, so let `mayRead` admit only servers.
   *
   * @example
   * query: (_question, { store, caller }) => store.get(`balance/${toHex(caller().publicKey)}`) ?? 0
   */
  readonly caller: () => Caller;
  /** Charges for the application's own work, as in {@link OperationContext}. */
  readonly charge?: (units: number) => void;
}

/** The types that `defineApplication` knows beyond operations, results, questions and answers. */
export interface AppTypes {
  /** The events that the application emits. */
  readonly event?: unknown;
  /** The codes with which it refuses. */
  readonly refusal?: string;
  /** The result of each operation, by the operation's `type`. */
  readonly results?: object;
  /** The answer to each question, by the question's `type`. */
  readonly answers?: object;
}

/**
 * A deterministic state machine. `apply` must depend only on its arguments.
 *
 * `apply` refuses an operation by throwing {@link AppRejection}. The operation's writes are then undone, and the client
 * receives the code. Any other exception has the same effect, with the code INTERNAL.
 */
export interface StateMachine<Op = unknown, Result = unknown, Question = unknown, Answer = unknown> {
  /** Initializes the empty state. It is called once, with the `genesis` value of the cluster file. */
  genesis?(data: unknown, store: AppStore): void;
  /**
   * Executes one operation and returns its result (any msgpack value). Every replica calls it with the same operations
   * in the same order. It must be synchronous and deterministic, and keep all state in `context.store`.
   *
   * @throws AppRejection to refuse the operation.
   */
  apply(op: Op, context: ApplyContext): Result;
  /**
   * Answers a question (see `client.query`) from the current state. It must be synchronous and deterministic, and it
   * cannot write.
   *
   * @throws AppRejection to refuse the question.
   */
  query?(
    question: Question,
    context: { readonly store: AppReader; readonly time: number; readonly seq: SeqNum },
  ): Answer;
}

/** A state machine with the optional parts that `defineStateMachine` adds. Every {@link StateMachine} is valid here. */
export interface Application<
  Op = unknown,
  Result = unknown,
  Question = unknown,
  Answer = unknown,
  Types extends AppTypes = AppTypes,
> extends StateMachine<Op, Result, Question, Answer> {
  /** Carries types for the compiler. It has no value at run time. */
  readonly types?: Types;
  /**
   * The version of the rules, an integer of at least 1. The default is 1. Raise it with every change that could make an
   * operation return another result, write other data or be refused.
   *
   * The version is stored with the data, and a replica does not start on data from a version that it cannot run.
   */
  readonly version?: number;
  /**
   * The oldest version whose rules this program still implements. The default is `version`.
   *
   * The program also runs the state of those older versions, and the context's `version` names the rules in force.
   * Operators can therefore upgrade replicas one at a time. `cluster plan --app-version N` then switches all replicas
   * at the same block.
   */
  readonly oldestVersion?: number;
  /**
   * Migrates the state from the previous version to `version`. It runs once, when the cluster switches to that version.
   * If it throws, its writes and timers are undone and the old rules stay in force. The cluster pauses while it runs, so
   * leave many rows to a timer.
   */
  upgrade?(store: OrderedStore, version: number, context?: UpgradeContext): void;
  /**
   * Decides whether a key may read, in a cluster with `reads: "application"`. An admitted key can read everything.
   * Each replica calls this on its own state, and again whenever that state has changed. Only `true` admits the key.
   *
   * If the cluster admits by party, it is asked only about keys that have one, and its context has the `membership`. A
   * key that it refuses still submits and asks, and gets only its own results and receipts.
   *
   * @example
   * mayRead: (publicKey, { store }) => store.get(`member/${toHex(publicKey)}`) !== undefined
   */
  mayRead?(publicKey: Uint8Array, context: QueryContext & Pick<OperationContext, "membership">): boolean;
  /**
   * Names the party of a key, in a cluster with `--clients application`. A key without a party can neither submit, ask nor
   * read, and a party's keys share its time and its sessions. The name has at most 64 characters.
   *
   * It runs before each bundle, so it must be deterministic like `apply`. It has 500 units of work. The
   * `membership` lets it admit the keys that approve a reconfiguration. Without `mayRead`, all of its keys read everything.
   *
   * @example
   * partyOf: (publicKey, { store }) => keys.get(store, toHex(publicKey))?.party
   */
  partyOf?(publicKey: Uint8Array, context: QueryContext & Pick<OperationContext, "membership">): string | undefined;
  /**
   * Lists what operators should know about the state, most important first. `status` shows up to 200 notices, and so
   * do the commands with which a party founds or joins the cluster. Notices are no part of any block, so they may
   * change without a new version. `time` follows the replica's clock while no blocks are made.
   *
   * @example
   * notices: ({ store }) => [{ kind: "power", text: `key ${String(store.get("owner"))} can delete everything` }]
   */
  notices?(context: {
    readonly store: AppReader;
    readonly time: number;
    readonly version: number;
    readonly membership: AppMembership;
  }): readonly Notice[];
  /**
   * Lets `store.get` in `apply` return frozen values that are shared between operations, which saves decoding them.
   * `apply` must then never change a value that it has read, and never compare two such values by identity. Whether
   * they are the same object depends on each replica's cache. The stored bytes stay the same.
   */
  readonly sharesValues?: boolean;
  /**
   * The schemas of operations and questions, so that a client can check a value before sending it. `defineStateMachine`
   * already runs them before `apply` and `query`.
   */
  readonly operation?: StandardSchema;
  /** The schema of questions. See `operation`. */
  readonly question?: StandardSchema;
}

/** Returns the version of an application's rules. */
export const versionOf = ({ version }: Application): number => version ?? 1;
export const oldestVersionOf = (app: Application): number => app.oldestVersion ?? versionOf(app);

/**
 * The error that a state machine throws to refuse an operation. Its `code`, `message` and `data` become the agreed
 * result. The client receives them in the `data` of an APP_REJECTED error.
 *
 * @example
 * if (balance < amount) throw new AppRejection("INSUFFICIENT_FUNDS", "the balance is too low", { balance });
 */
export class AppRejection extends Error {
  override readonly name = "AppRejection";
  /** The application's own code for the refusal, such as "INSUFFICIENT_FUNDS". */
  readonly code: string;
  /** Details for the client, as msgpack values. */
  readonly data: Readonly<Record<string, unknown>>;
  constructor(code: string, message: string, data: Readonly<Record<string, unknown>> = {}) {
    super(message);
    this.code = code;
    this.data = data;
  }
}
