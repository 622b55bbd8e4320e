/** The endpoint /v1/txn, for operations on keys. */
import type { Steps } from "@narses/coordination/gateway";
import { parse as parseWithoutLoss } from "lossless-json";
import { NarsesError } from "narses";
import { badRequest, ConsulError, refusalIn, unsupported } from "../protocol/errors.ts";
import { Fields, parseJson, undecodable } from "../protocol/fields.ts";
import { entryJson } from "../protocol/shapes.ts";
import { entryOf } from "../state-machine/entries.ts";
import {
  READ_VERBS,
  TXN_STEPS_MAX,
  VALUE_BYTES_MAX,
  WRITE_VERBS,
  type Step,
  type Verb,
} from "../state-machine/operations.ts";
import { check, RESULTS_BYTES_MAX, resultsOf, type Collector, type StepFailure } from "../state-machine/steps.ts";
import { datacenterOf, jsonText, type Call, type Reply, type Routes } from "./call.ts";
import { joined } from "./json-steps.ts";
import { checkKey, indexFrom, sessionFrom } from "./kv.ts";
import { freshnessHeaders, modeOf } from "./reads.ts";

/** The largest body of a transaction. It has room for the largest value in base64. A larger one gets status 413. */
export const TXN_BYTES_MAX: number = 1 << 20;

const VERBS: readonly Verb[] = [...READ_VERBS, ...WRITE_VERBS];
const isWrite = ({ verb }: Step): boolean => WRITE_VERBS.some((known) => known === verb);

function readStep(fields: Fields): Step {
  const name = fields.text("Verb");
  const orEmpty = name === "get-or-empty";
  const verb = orEmpty ? "get" : VERBS.find((known) => known === name);
  if (verb === undefined) throw unsupported(`the verb ${JSON.stringify(name)}`);
  const key = checkKey(fields.text("Key"));
  if (key === "" && !verb.endsWith("-tree")) throw badRequest("Must provide key");
  const base64 = fields.text("Value");
  const value = Buffer.from(base64, "base64");
  if (value.toString("base64") !== base64.replace(/[\r\n]/g, ""))
    throw undecodable(`the value of ${key} is not base64`);
  if (value.length > VALUE_BYTES_MAX)
    throw new ConsulError(
      413,
      `Value for key ${JSON.stringify(key)} is too large (${value.length} > ${VALUE_BYTES_MAX} bytes)`,
    );
  fields.ignore("LockIndex", "CreateIndex", "ModifyIndex");
  const [flags, index] = [fields.uint64("Flags"), indexFrom(fields.uint64("Index"))];
  return { verb, key, value, flags, index, session: sessionFrom(fields.text("Session")), ...(orEmpty && { orEmpty }) };
}

function readOperation(fields: Fields): Step | undefined {
  if (["Node", "Service", "Check", "Session"].some((name) => fields.isSet(name)))
    throw unsupported("transactions on nodes, services, checks or sessions", "only KV operations are possible");
  return fields.object("KV", readStep);
}

function readSteps({ body }: Call): Step[] {
  const operations = parseJson(body.toString(), parseWithoutLoss);
  if (!Array.isArray(operations)) throw undecodable("the body must be a list of operations");
  if (operations.length > TXN_STEPS_MAX)
    throw new ConsulError(413, `Transaction contains too many operations (${operations.length} > ${TXN_STEPS_MAX})`);
  return operations.map((operation, position) => {
    const step = Fields.read(operation, readOperation, `[${position}].`);
    if (step === undefined) throw undecodable(`operation ${position} has no field KV`);
    return step;
  });
}

function sentenceOf(failure: StepFailure, { verb, key: plainKey, index, session, orEmpty }: Step): string {
  const key = `key ${JSON.stringify(plainKey)}`;
  switch (failure.reason) {
    case "missing":
      if (orEmpty === true) return "get-or-empty beside a write needs version 2 of the rules; upgrade the cluster";
      return `${verb === "get" ? "" : `failed to ${verb.replace("-", " ")}, `}${key} doesn't exist`;
    case "exists":
      return `${key} exists`;
    case "stale":
      return `failed to ${verb === "cas" ? "set" : "delete"} ${key}, index is stale`;
    case "held":
      return `failed to lock ${key}, lock is already held`;
    case "not-held":
      return session === ""
        ? "missing session"
        : `failed to unlock ${key}, lock isn't held, or is held by another session`;
    case "delayed":
      return `failed to lock ${key} due to lock delay`;
    case "denied":
      return "Permission denied";
    case "no-session":
      return session === "" ? "missing session" : `invalid session ${JSON.stringify(session)}`;
    case "other-index":
      return `failed index check for ${key}, current modify index ${failure.index} != ${index}`;
    case "other-session":
      return `failed session check for ${key}, current session "${failure.session}" != ${JSON.stringify(session)}`;
  }
}

function rolledBack(steps: readonly Step[], failures: readonly StepFailure[]): Reply {
  const Errors = failures.map((failure) => ({
    OpIndex: failure.step,
    What: sentenceOf(failure, steps[failure.step] as Step),
  }));
  return jsonText(JSON.stringify({ Results: null, Errors }), 409);
}

/** Gathers the entries of an answer, up to its limit. */
class Results {
  /** Undefined until the mirror executes the transaction. */
  #texts: string[] | undefined;
  #bytes = 0;
  #countedBytes = 0;

  get isFull(): boolean {
    return this.#bytes > RESULTS_BYTES_MAX;
  }

  start(): Collector {
    const texts: string[] = [];
    this.#texts = texts;
    this.#bytes = 0;
    return (result) => {
      if (result === undefined) this.#bytes = Infinity;
      if (result === undefined || this.isFull) return;
      const text = `{"KV":${entryJson(...result)}}`;
      this.#bytes += text.length;
      texts.push(text);
    };
  }

  /** Returns the bytes that were gathered since the last call. */
  newBytes(): number {
    const added = this.#bytes - this.#countedBytes;
    this.#countedBytes = this.#bytes;
    return added;
  }

  *reply(): Steps<Reply> {
    if (this.#texts === undefined)
      throw new ConsulError(500, "the transaction succeeded, but the gateway fell behind and has missed its results");
    if (this.isFull)
      throw new ConsulError(
        500,
        `the transaction succeeded, but its results have more than ${RESULTS_BYTES_MAX} bytes`,
      );
    yield this.newBytes();
    return jsonText(yield* joined(this.#texts, '{"Results":[', '],"Errors":null}'));
  }
}

async function runReads(call: Call, steps: readonly Step[]): Promise<Reply> {
  const datacenter = datacenterOf(call);
  const mode = modeOf(call, datacenter);
  if (mode !== "stale") await datacenter.sync();
  return datacenter.readInTurns(function* (view) {
    const results = new Results();
    const collect = results.start();
    const failures = steps.flatMap((step, position) => {
      const failure = check(step, entryOf(view, step.key));
      return failure === undefined ? [] : { ...failure, step: position };
    });
    for (const step of failures.length > 0 ? [] : steps) {
      for (const result of resultsOf(view, step)) {
        if (result !== undefined) collect(result);
        yield results.newBytes();
        if (results.isFull) break;
      }
    }
    const reply = failures.length > 0 ? rolledBack(steps, failures) : yield* results.reply();
    return { ...reply, headers: { ...reply.headers, ...freshnessHeaders(call, datacenter, mode, view.meta.index) } };
  }, call.answer);
}

async function run(call: Call): Promise<Reply> {
  const steps = readSteps(call);
  if (!steps.some(isWrite)) return runReads(call, steps);
  call.requireWriter();
  const results = new Results();
  try {
    await datacenterOf(call).transact(steps, () => results.start());
  } catch (error) {
    if (refusalIn(error) !== "ROLLED_BACK") throw error;
    const { failures } = (error as NarsesError).data["data"] as { readonly failures: readonly StepFailure[] };
    return rolledBack(steps, failures);
  }
  try {
    return await call.answer.run(results.reply());
  } catch (error) {
    // Status 429 would invite the client to repeat the writes.
    throw error instanceof NarsesError
      ? new ConsulError(500, `the transaction succeeded, but ${error.message}`)
      : error;
  }
}

export const TXN_ROUTES: Routes = { "/v1/txn": { PUT: run, mayOnlyRead: true } };
