/** Applies a filter to the records of one answer, within a budget of work. Patterns run on RE2, in linear time. */
import { RE2JS } from "re2js";
import { badRequest, unsupported } from "../protocol/errors.ts";
import { invalidFilter, parseFilter, type Comparison, type Expression } from "./parser.ts";
import type { FieldType } from "./selectors.ts";

/** The most characters of a filter's patterns, with their repetitions written out. Larger ones get status 400. */
const PATTERNS_SIZE_MAX = 1_024;
/** The most steps of a filter on one record, during which the gateway does nothing else. More get status 400. */
const FILTER_RECORD_STEPS_MAX: number = 1 << 19;
/** The most steps of a filter on all records of an answer. More get status 400. */
const FILTER_STEPS_MAX: number = 1 << 26;

type Test = (value: unknown) => boolean;
type Members = Readonly<Record<string, unknown>>;

/** Estimates the cost of compiling a pattern, which is not linear in its length. It errs on the high side. */
function sizeOfPattern(pattern: string): number {
  const count = (part: RegExp): number => pattern.match(part)?.length ?? 0;
  // A Unicode class has hundreds of ranges, and ignoring case visits every letter of a range.
  const wideRanges = /\(\?[a-zU-]*i/.test(pattern) ? count(/-(?:\\x\{|\\?\P{ASCII})/gu) : 0;
  let size = pattern.length + 64 * count(/\\p/gi) + 256 * wideRanges;
  let factor = 1;
  // The braces of a character code such as \x{2013} are no repetition.
  const plain = pattern.replace(/\\(?:\\(?!E)|x\{)/g, "x");
  for (const [, groupEnd, least, most] of plain.matchAll(/(\)|\\E)?\{(\d+)(?:,(\d*))?\}/g)) {
    const times = Math.max(1, Number(most || least));
    if (groupEnd === undefined) size += times;
    else factor *= times;
  }
  return size * factor;
}

function equalityWith(value: string, { kind }: FieldType): Test | undefined {
  if (kind === "number" && /^[-+]?(?:0|[1-9]\d*)$/.test(value)) {
    const number = Number(value);
    return (own) => (own ?? 0) === number;
  }
  if (kind === "flag" && /^(?:1|t|true)$/i.test(value)) return (own) => own === true;
  if (kind === "flag" && /^(?:0|f|false)$/i.test(value)) return (own) => own !== true;
  return undefined;
}

/** Each read makes its own filter, so a waiting query gets a new budget and holds no compiled pattern. */
export class Filter {
  readonly #test: Test;
  #patternsSize = 0;
  #steps = 0;
  #stepsLimit = 0;

  /**
   * The empty text selects every record.
   * @throws ConsulError with status 400 if the text is no filter for this type.
   */
  constructor(text: string, type: FieldType) {
    this.#test = text === "" ? (): boolean => true : this.#compile(parseFilter(text), type);
  }

  /**
   * Returns the record, or undefined if the filter leaves it out.
   * @throws ConsulError with status 400 if the budget is used up.
   */
  select(record: object): object | undefined {
    this.#stepsLimit = Math.min(FILTER_STEPS_MAX, this.#steps + FILTER_RECORD_STEPS_MAX);
    return this.#test(record) ? record : undefined;
  }

  #charge(steps: number): void {
    this.#steps += steps;
    if (this.#steps <= this.#stepsLimit) return;
    const limits = `${FILTER_RECORD_STEPS_MAX} steps for one record, or ${FILTER_STEPS_MAX} for all`;
    throw badRequest(`the filter needs more than ${limits}; use fewer comparisons and simpler patterns`);
  }

  #compile(expression: Expression, type: FieldType): Test {
    if ("selector" in expression) return this.#descend(expression, 0, type);
    if (expression.operator === "not") {
      const test = this.#compile(expression.operand, type);
      return (record) => {
        this.#charge(1);
        return !test(record);
      };
    }
    const tests = expression.operands.map((operand) => this.#compile(operand, type));
    if (expression.operator === "and") return (record) => tests.every((test) => test(record));
    return (record) => tests.some((test) => test(record));
  }

  /** Follows the selector from its name at `depth` on. A field that the JSON leaves out counts as empty. */
  #descend(comparison: Comparison, depth: number, type: FieldType): Test {
    const { selector, operator, isNegated } = comparison;
    const name = selector[depth];
    if (name === undefined) {
      const test = this.#compare(comparison, type);
      if (test !== undefined) return (own) => test(own) !== isNegated;
      throw invalidFilter(
        `${selector.join(".")} is a ${type.kind}, so "${operator}" or its value does not apply to it`,
      );
    }
    if (type.kind === "list") {
      const test = this.#descend(comparison, depth, type.item);
      return (items) => (items as readonly unknown[]).some(test);
    }
    if (type.kind === "map") {
      const test = this.#descend(comparison, depth + 1, type.item);
      // As in Consul 1.14, a missing key satisfies both `matches` and `not matches`.
      const ifMissing = operator === "matches" || (operator === "is empty") !== isNegated;
      return (map) => (Object.hasOwn(map ?? {}, name) ? test((map as Members)[name]) : ifMissing);
    }
    const field = type.kind === "record" ? type.fields.get(name) : undefined;
    if (field === undefined) throw unsupported(`the selector ${selector.join(".")} in a filter of this path`);
    const test = this.#descend(comparison, depth + 1, field);
    return (record) => {
      this.#charge(1);
      return test((record as Members | undefined)?.[name]);
    };
  }

  /** Returns undefined if the operator or its value does not suit the type. */
  #compare({ operator, value }: Comparison, type: FieldType): Test | undefined {
    if (type.kind === "text") {
      if (operator === "matches") return this.#pattern(value);
      if (operator === "contains") return this.#onText(1 / 8, (text) => text.includes(value));
      return operator === "==" ? (text): boolean => (text ?? "") === value : undefined;
    }
    if (!("item" in type)) return operator === "==" ? equalityWith(value, type) : undefined;
    const membersOf = (own: unknown): readonly unknown[] => {
      const members = Array.isArray(own) ? own : Object.keys(own ?? {});
      this.#charge(members.length);
      return members;
    };
    if (operator === "is empty") return (own) => membersOf(own).length === 0;
    const hasTexts = type.kind === "map" || type.item.kind === "text";
    return operator === "contains" && hasTexts ? (own): boolean => membersOf(own).includes(value) : undefined;
  }

  #onText(stepsPerCharacter: number, test: (text: string) => boolean): Test {
    return (own) => {
      const text = (own ?? "") as string;
      this.#charge(stepsPerCharacter * (text.length + 1));
      return test(text);
    };
  }

  #pattern(source: string): Test {
    this.#patternsSize += sizeOfPattern(source);
    if (this.#patternsSize > PATTERNS_SIZE_MAX)
      throw invalidFilter(
        `its patterns may have ${PATTERNS_SIZE_MAX} characters, with repetitions written out; the count of each repeated group multiplies its whole pattern`,
      );
    try {
      const pattern = RE2JS.compile(source);
      // `pattern.test` would build an automaton of up to 8 MB.
      return this.#onText(pattern.programSize(), (text) => pattern.matcher(text).find());
    } catch (error) {
      throw invalidFilter((error as Error).message);
    }
  }
}
