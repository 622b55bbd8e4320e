/** Parses the expressions of Consul's option `filter`. */
import { badRequest, type ConsulError } from "../protocol/errors.ts";

/** The most characters of a filter. A longer one gets status 400. */
const FILTER_LENGTH_MAX = 4_096;
/** The deepest nesting of parentheses and of `not` in a filter. A deeper one gets status 400. */
const FILTER_DEPTH_MAX = 32;

export interface Comparison {
  readonly operator: "==" | "contains" | "matches" | "is empty";
  /** Unlike a `not` around the comparison, this applies to each item of a list that the selector passes through. */
  readonly isNegated: boolean;
  readonly selector: readonly string[];
  readonly value: string;
}

export type Expression =
  | Comparison
  | { readonly operator: "not"; readonly operand: Expression }
  | { readonly operator: "and" | "or"; readonly operands: readonly Expression[] };

export const invalidFilter = (problem: string): ConsulError =>
  badRequest(`Failed to create boolean expression evaluator: ${problem}`);

const TOKEN = /"[^"]*"|`[^`]*`|[a-z]\w*|-?\d+(?:\.\d+)?|[=!]=|\S/gi;
const [NAME, STRING, NUMBER] = [/^[a-z]/i, /^["`]./s, /^-?\d/];

/** Go's strings have a few more escapes than JSON's. Those are refused. */
function unquote(token: string): string {
  if (token.startsWith("`")) return token.slice(1, -1);
  try {
    return JSON.parse(token) as string;
  } catch {
    throw invalidFilter(
      `the string ${token} has an escape that JSON lacks; write the text between backticks, without escapes`,
    );
  }
}

class Parser {
  readonly #tokens: readonly string[];
  #at = 0;

  constructor(text: string) {
    this.#tokens = text.match(TOKEN) ?? [];
  }

  whole(): Expression {
    const expression = this.#chain("or", 0);
    if (this.#next !== "") throw this.#expected('"and" or "or"');
    return expression;
  }

  get #next(): string {
    return this.#tokens[this.#at] ?? "";
  }

  #expected(what: string): ConsulError {
    return invalidFilter(`the filter needs ${what} ${this.#next === "" ? "at its end" : `in place of ${this.#next}`}`);
  }

  #accept(token: string): boolean {
    if (this.#next !== token) return false;
    this.#at++;
    return true;
  }

  #require(token: string): void {
    if (!this.#accept(token)) throw this.#expected(`"${token}"`);
  }

  #take(kind: RegExp, what: string): string {
    const token = this.#next;
    if (!kind.test(token)) throw this.#expected(what);
    this.#at++;
    return token;
  }

  #chain(operator: "and" | "or", depth: number): Expression {
    const operands: Expression[] = [];
    do {
      operands.push(operator === "or" ? this.#chain("and", depth) : this.#operand(depth));
    } while (this.#accept(operator));
    return operands.length === 1 ? (operands[0] as Expression) : { operator, operands };
  }

  #operand(depth: number): Expression {
    if (depth > FILTER_DEPTH_MAX) throw invalidFilter(`a filter may nest at most ${FILTER_DEPTH_MAX} levels`);
    if (this.#accept("not")) return { operator: "not", operand: this.#operand(depth + 1) };
    if (!this.#accept("(")) return this.#membership() ?? this.#comparison();
    const inner = this.#chain("or", depth + 1);
    this.#require(")");
    return inner;
  }

  /** Reads `VALUE in SELECTOR`, or nothing. */
  #membership(): Comparison | undefined {
    const start = this.#at;
    const value = this.#value();
    const isNegated = this.#accept("not");
    if (this.#accept("in")) return { operator: "contains", isNegated, selector: this.#selector(), value };
    this.#at = start;
    return undefined;
  }

  #comparison(): Comparison {
    const selector = this.#selector();
    if (this.#accept("==")) return { operator: "==", isNegated: false, selector, value: this.#value() };
    if (this.#accept("!=")) return { operator: "==", isNegated: true, selector, value: this.#value() };
    const asksForEmpty = this.#accept("is");
    const isNegated = this.#accept("not");
    if (asksForEmpty) {
      this.#require("empty");
      return { operator: "is empty", isNegated, selector, value: "" };
    }
    const operator = this.#take(/^(?:contains|matches)$/, "an operator") as "contains" | "matches";
    return { operator, isNegated, selector, value: this.#value() };
  }

  #selector(): string[] {
    const names = [this.#take(NAME, "a selector")];
    for (;;) {
      if (this.#accept(".")) {
        names.push(this.#take(NAME, "a name"));
      } else if (this.#accept("[")) {
        names.push(unquote(this.#take(STRING, "a string")));
        this.#require("]");
      } else {
        return names;
      }
    }
  }

  /** A value that looks like a selector needs no quotes. */
  #value(): string {
    if (NAME.test(this.#next)) return this.#selector().join(".");
    return NUMBER.test(this.#next) ? this.#take(NUMBER, "a value") : unquote(this.#take(STRING, "a value"));
  }
}

/** @throws ConsulError with status 400. */
export function parseFilter(text: string): Expression {
  if (text.length > FILTER_LENGTH_MAX) throw invalidFilter(`a filter has at most ${FILTER_LENGTH_MAX} characters`);
  return new Parser(text).whole();
}
