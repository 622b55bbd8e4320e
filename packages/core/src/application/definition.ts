/**
 * Lets an author write a typed state machine with schemas for operations and questions.
 *
 * The resulting {@link Application} refuses a malformed operation identically on every replica, and names the field. A
 * client that has the same application reports the detailed reason and sends nothing.
 */
import {
  AppRejection,
  type Application,
  type OperationContext,
  type OrderedStore,
  type QuestionContext,
  type UpgradeContext,
} from "./application.ts";
import { atOnce } from "./synchronous.ts";
import type { StandardIssue, StandardResult, StandardSchema } from "./standard-schema.ts";

/** The functions and versions that an author passes to `defineStateMachine`. */
export interface Definition<Op, Result, Question, Answer, OpInput = Op> {
  /** See {@link Application.version}. */
  readonly version?: number;
  /** See {@link Application.oldestVersion}. */
  readonly oldestVersion?: number;
  /** See {@link Application.upgrade}. */
  upgrade?(store: OrderedStore, version: number, context: UpgradeContext<NoInfer<OpInput>>): void;
  /** See {@link Application.mayRead}. */
  mayRead?(...asked: Parameters<NonNullable<Application["mayRead"]>>): boolean;
  /** See {@link Application.partyOf}. */
  readonly partyOf?: NonNullable<Application["partyOf"]>;
  /** See {@link Application.notices}. */
  readonly notices?: NonNullable<Application["notices"]>;
  /** See {@link Application.sharesValues}. */
  readonly sharesValues?: boolean;
  /** Initializes the empty state. It is called once, with the `genesis` value of the cluster file. */
  genesis?(data: unknown, store: OrderedStore): void;
  /**
   * Executes one operation and returns its result. If there is an `operation` schema, `op` is that schema's output. The
   * function must be synchronous and deterministic, and keep all state in `context.store`.
   *
   * @throws AppRejection to refuse the operation, which also undoes its writes.
   */
  apply(op: Op, context: OperationContext<OpInput>): Result;
  /**
   * Answers a question from the current state, without changing it. If there is a `question` schema, `question` is that
   * schema's output. The function must be synchronous and deterministic.
   */
  query?(question: Question, context: QuestionContext): Answer;
}

/** One way in which a value fails its schema. */
export interface Issue {
  /** The path of the field, such as `legs[1].amount`. It is empty for the value itself. */
  readonly field: string;
  /** Why the field does not fit. */
  readonly reason: string;
}

/** The maximum number of issues reported for one value. */
const ISSUES_MAX = 8;
const REASON_LENGTH_MAX = 200;
/**
 * The `schemaPrice` above which a request is large: about 250 objects or 1,000 plain values. A smaller request is far
 * from overflowing the stack. Results depend on this limit, so it must never change.
 */
const DETAILED_PRICE_MAX = 2_048;
/** The symbol is registered, because the application may have its own copy of this package. */
const PLAIN_REFUSAL = Symbol.for("narses.plainRefusal");

/**
 * Defines an application with a single `apply` function. New applications use `defineApplication`, unless their
 * operations cannot have a field `type`.
 *
 * The optional `operation` and `question` schemas may come from any Standard Schema library, such as Zod. They are
 * checked before `apply` and `query` run. `apply` and `query` must be synchronous and deterministic.
 *
 * @throws TypeError if `apply` is missing, if a function is not synchronous, or if a version is invalid.
 * @example
 * const counter = defineStateMachine({
 *   operation: z.object({ add: z.number().int() }),
 *   apply({ add }, { store }) {
 *     const total = Number(store.get("total") ?? 0) + add;
 *     store.put("total", total);
 *     return total;
 *   },
 *   query: (_question, { store }) => Number(store.get("total") ?? 0),
 * });
 */
export function defineStateMachine<OpInput, Op, Result, QuestionInput, Question = QuestionInput, Answer = unknown>(
  machine: Definition<Op, Result, Question, Answer, OpInput> & {
    readonly operation: StandardSchema<OpInput, Op>;
    readonly question: StandardSchema<QuestionInput, Question>;
  },
): Application<OpInput, Result, QuestionInput, Answer>;
/** Defines an application with a schema for its operations only. The first overload has an example. */
export function defineStateMachine<OpInput, Op, Result, Question = unknown, Answer = unknown>(
  machine: Definition<Op, Result, Question, Answer, OpInput> & { readonly operation: StandardSchema<OpInput, Op> },
): Application<OpInput, Result, Question, Answer>;
/** Defines an application without schemas. `apply` and `query` must then validate what clients send. */
export function defineStateMachine<Op = unknown, Result = unknown, Question = unknown, Answer = unknown>(
  machine: Definition<Op, Result, Question, Answer>,
): Application<Op, Result, Question, Answer>;
export function defineStateMachine(
  machine: Definition<unknown, unknown, unknown, unknown> & Pick<Application, "operation" | "question">,
): Application {
  checkShape(machine);
  checkMayRead(machine);
  const { operation, question } = machine;
  if (operation === undefined && question === undefined) return machine as Application;
  const { query } = machine;
  return {
    ...machine,
    apply: (op, context) =>
      machine.apply(agreed("operation", operation, op, context as OperationContext), context as OperationContext),
    ...(query !== undefined && {
      query: (asked, context) =>
        query.call(
          machine,
          agreed("question", question, asked, context as QuestionContext),
          context as QuestionContext,
        ),
    }),
  } as Application;
}

function checkShape({
  apply,
  query,
  version = 1,
  oldestVersion = version,
}: { readonly [Name in "apply" | "query" | "version" | "oldestVersion"]?: unknown }): void {
  if (typeof apply !== "function") throw new TypeError("a state machine needs a function `apply(op, context)`");
  for (const [name, made] of [
    ["apply", apply],
    ["query", query],
  ] as const) {
    if (Object.prototype.toString.call(made) === "[object AsyncFunction]") {
      const why =
        "every replica must compute the same result, and the state may change while it " +
        "waits. Do asynchronous work in the client, and submit its result";
      throw new TypeError(`${name} of a state machine must be synchronous: ${why}`);
    }
  }
  if (!Number.isSafeInteger(version) || (version as number) < 1)
    throw new TypeError(`version of a state machine must be an integer of at least 1, got ${String(version)}`);
  if (
    Number.isSafeInteger(oldestVersion) &&
    (oldestVersion as number) >= 1 &&
    (oldestVersion as number) <= (version as number)
  )
    return;
  throw new TypeError(
    `oldestVersion of a state machine must be an integer from 1 to its version ${String(version)}, got ${String(oldestVersion)}`,
  );
}

function checkMayRead({ mayRead }: { readonly mayRead?: unknown }): void {
  if (mayRead === undefined || Object.prototype.toString.call(mayRead) === "[object Function]") return;
  throw new TypeError("mayRead of a state machine must be a synchronous function `mayRead(publicKey, context)`");
}

/** The error for an operation or question that does not fit its schema. `issues` lists the fields at fault. */
export class SchemaMismatch extends AppRejection {
  /** The fields that do not fit, each with its reason. */
  readonly issues: readonly Issue[];

  constructor(what: "operation" | "question", issues: readonly Issue[]) {
    const text = issues.map(({ field, reason }) => (field === "" ? reason : `${field}: ${reason}`)).join("; ");
    super(what === "operation" ? "OPERATION_INVALID" : "QUESTION_INVALID", text, { issues });
    this.issues = issues;
  }
}

/**
 * Validates like {@link conforming}, but replaces the validator's messages with fixed text. A refusal is part of the
 * block, and a validator's messages can change with its version and locale. A client that has the application still
 * gets the detailed reason.
 */
function agreed(
  what: "operation" | "question",
  schema: StandardSchema | undefined,
  value: unknown,
  context: Pick<OperationContext, "charge"> | undefined,
): unknown {
  if (schema !== undefined) context?.charge?.(schemaPrice(value));
  try {
    return conforming(what, schema, value);
  } catch (error) {
    const mismatchAt = (issues: readonly Pick<Issue, "field">[]): SchemaMismatch =>
      new SchemaMismatch(
        what,
        issues.map(({ field }) => ({ field, reason: `does not fit the schema of ${what}s` })),
      );
    const failure = error instanceof SchemaMismatch ? mismatchAt(error.issues.slice(0, 1)) : error;
    if (failure instanceof Error && schemaPrice(value) > DETAILED_PRICE_MAX)
      Object.defineProperty(failure, PLAIN_REFUSAL, { value: mismatchAt([{ field: "" }]), configurable: true });
    throw failure;
  }
}

/**
 * Returns the refusal that names no field, if `error` is the failure of a schema on a large request. A schema can
 * overflow the stack on such a request, so the way in which it fails may differ between replicas.
 */
export const plainRefusalOf = (error: unknown): SchemaMismatch | undefined =>
  (error as { readonly [PLAIN_REFUSAL]?: SchemaMismatch } | null | undefined)?.[PLAIN_REFUSAL];

/**
 * Returns the units of work for checking a value. A schema describes every invalid entry of a list, even of a list that
 * is too long, and one byte can be such an entry. Results depend on this price, so it must never change.
 */
function schemaPrice(value: unknown): number {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return 2;
  let price = 8;
  for (const part of Array.isArray(value) ? value : Object.values(value)) price += schemaPrice(part);
  return price;
}

/**
 * Validates a value and returns the schema's output. Without a schema, it returns the value unchanged.
 * @throws SchemaMismatch if the value does not fit, or AnswersLater if the schema returns a promise.
 */
export function conforming(
  what: "operation" | "question",
  schema: StandardSchema | undefined,
  value: unknown,
): unknown {
  if (schema === undefined) return value;
  // Zod also returns a promise when a custom check throws.
  const problem = `the schema of ${what}s gave a promise: one of its checks throws an error or waits for something. It must answer at once, on every replica alike`;
  const result = atOnce(schema["~standard"].validate(value), problem) as StandardResult<unknown>;
  if (result.issues === undefined) return result.value;
  throw new SchemaMismatch(
    what,
    result.issues
      .slice(0, ISSUES_MAX)
      .map((issue) => ({ field: fieldOf(issue), reason: issue.message.slice(0, REASON_LENGTH_MAX) })),
  );
}

function fieldOf({ path = [] }: StandardIssue): string {
  let text = "";
  for (const step of path) {
    const key = typeof step === "object" ? step.key : step;
    if (typeof key === "number") text += `[${key}]`;
    else text += text === "" ? String(key) : `.${String(key)}`;
  }
  return text;
}
