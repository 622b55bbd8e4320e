/** Checks and encodes a client's operations, splits them into bundles for its session, and collects their outcomes. */
import { InvariantViolation, NarsesError, type Operation } from "@narses/core";
import { approvedRules } from "../epochs/approved-rules.ts";
import type { Epochs } from "../epochs/epochs.ts";
import type { ResolvedOptions } from "../options.ts";
import type { Session } from "../sessions/session.ts";
import { bundleBytesFor } from "../support/signing.ts";
import { splitIntoUnits } from "./bundle-size.ts";
import { encodeApply, requireLastingKey, type FirstResults } from "./idempotency.ts";
import type { SubmitOptions } from "./submit-options.ts";
import type { Submitted } from "./unit.ts";
import { misfit } from "./unsendable.ts";

const FINAL_CODES: ReadonlySet<string> = new Set(["APP_REJECTED", "NOT_EXECUTED", "IN_DOUBT", "IDEMPOTENCY_CONFLICT"]);

/** Returns true if the error means that the operation cannot execute later. */
const isFinal = (reason: unknown): boolean => reason instanceof NarsesError && FINAL_CODES.has(reason.code);

type Outcomes = readonly PromiseSettledResult<Submitted>[];

interface Parts {
  readonly epochs: Epochs;
  readonly options: ResolvedOptions;
  readonly firstResults: FirstResults;
  readonly session: () => Session;
  /** Called with the block of an operation, before its caller learns that it has executed. */
  readonly onWritten: (seq: number) => void;
}

export class Submissions {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  async submit(operation: unknown, options: SubmitOptions): Promise<Submitted> {
    const { epochs, onWritten } = this.#parts;
    requireLastingKey(this.#parts.options, options);
    const wrong = this.checkSchema("apply", operation);
    if (wrong !== undefined) throw await wrong;
    const submitted = await this.submitEncoded(encodeApply(epochs, operation, options.idempotencyKey), options);
    onWritten(submitted.seq);
    return submitted;
  }

  async submitMany(operations: readonly unknown[], options: SubmitOptions): Promise<Outcomes> {
    const { epochs, onWritten } = this.#parts;
    requireLastingKey(this.#parts.options, options);
    for (const operation of operations) {
      const wrong = this.checkSchema("apply", operation);
      if (wrong !== undefined) throw await wrong;
    }
    const encoded = operations.map((operation, index) => encodeApply(epochs, operation, options.idempotencyKey, index));
    const answers: PromiseSettledResult<Submitted>[] = [];
    for (const unit of this.#unitsOf(encoded)) {
      const open = answers.find((answer) => answer.status === "rejected" && !isFinal(answer.reason));
      answers.push(...(open === undefined ? await this.#send(unit, options) : unit.map(() => open)));
    }
    for (const answer of answers) if (answer.status === "fulfilled") onWritten(answer.value.seq);
    return answers;
  }

  async submitEncoded(operation: Operation, options: SubmitOptions): Promise<Submitted> {
    const [unit = []] = this.#unitsOf([operation]);
    const [answer] = await this.#send(unit, options);
    if (answer === undefined) throw new InvariantViolation("one operation makes one unit");
    if (answer.status === "rejected") throw answer.reason;
    return answer.value;
  }

  /**
   * Checks an operation or a question against the schema of the approved rules, and returns a promise of the error if
   * it does not fit. A value that fits causes no wait, so calls are sent in the order in which they were made.
   */
  checkSchema(kind: "apply" | "query", value: unknown): Promise<unknown> | undefined {
    const { epochs, options } = this.#parts;
    return misfit(kind, approvedRules(options.app, epochs), value, options.timers);
  }

  #unitsOf(operations: readonly Operation[]): readonly (readonly Operation[])[] {
    const { key, limits } = this.#parts.options;
    const { parameters } = this.#parts.epochs.current.cluster;
    return splitIntoUnits(operations, {
      operationsMax: Math.min(parameters.bundleOperationsMax, limits.outstanding),
      bundleBytesMax: bundleBytesFor(key, parameters),
    });
  }

  #send(unit: readonly Operation[], options: SubmitOptions): Promise<Outcomes> {
    const { session, firstResults } = this.#parts;
    const { timers, timeouts } = this.#parts.options;
    const sent = session().enqueue(unit, options);
    if (options.idempotencyKey === undefined) return sent;
    const deadlineMs = timers.now() + (options.timeoutMs ?? timeouts.operationMs);
    return sent.then((outcomes) =>
      firstResults.replace(outcomes, unit, { timers, deadlineMs, signal: options.signal }),
    );
  }
}
