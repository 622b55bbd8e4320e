/** Translates the specification into SMT-LIB. The name `voted@t` stands for the relation `voted` after t steps. */
import { type Action, all, closed, type Formula, isCapital, sortOf } from "../../packages/simulator/src/model/spec.ts";

/** The values of each sort in a finite world. */
export type Domains = Readonly<Record<string, readonly string[]>>;
type Names = readonly string[];

const CHANGING: ReadonlySet<string> = new Set([...all("state"), ...all("define")].map(([name]) => name));

const typed = (variables: Names): string => `(${variables.map((name) => `(${name} ${sortOf(name)})`).join(" ")})`;
const declare = (name: string, variables: Names, sort: string): string =>
  `(declare-fun ${name} (${variables.map(sortOf).join(" ")}) ${sort})`;
const define = (name: string, variables: Names, body: string): string =>
  `(define-fun ${name} ${typed(variables)} Bool ${body})`;

/** Prints a formula about the state after t steps. With `domains`, it writes each quantifier out. */
function smt(formula: Formula, t: number, domains?: Domains): string {
  if (typeof formula === "string") return formula;
  const [head, ...rest] = formula as readonly [string, ...Formula[]];
  if (head !== "forall" && head !== "exists")
    return `(${CHANGING.has(head) ? `${head}@${t}` : head} ${rest.map((part) => smt(part, t, domains)).join(" ")})`;
  const [variables, inner] = rest as [Names, Formula];
  let body = smt(inner, t, domains);
  if (domains === undefined) return `(${head} ${typed(variables)} ${body})`;
  for (const name of variables) {
    const cases = (domains[sortOf(name)] as Names).map((value) => `(let ((${name} ${value})) ${body})`);
    body = `(${head === "forall" ? "and" : "or"} ${cases.join(" ")})`;
  }
  return body;
}

export const holds = (formula: Formula, t: number, domains?: Domains): string =>
  `(assert ${smt(closed(formula), t, domains)})`;
export const fails = (formula: Formula, t: number, domains?: Domains): string =>
  holds(["not", closed(formula)], t, domains);

const definitions = (t: number, domains?: Domains): Names =>
  all("define").map(([name, variables, body]) => define(`${name}@${t}`, variables, smt(body, t, domains)));

/** Makes state 0 the start, in which every relation is empty. */
export const emptyState = (domains?: Domains): Names => [
  ...all("state").map(([name, variables]) => define(`${name}@0`, variables, "false")),
  ...definitions(0, domains),
];

/** Leaves state 0 to the solver. */
export const anyState = (): Names => [
  ...all("state").map(([name, variables]) => declare(`${name}@0`, variables, "Bool")),
  ...definitions(0),
];

/**
 * Defines state t + 1. It follows from the action if `taken@t` holds, and equals state t otherwise. The solver chooses
 * each parameter that is not `given`.
 */
export function step(
  action: Action,
  t: number,
  domains?: Domains,
  given: Readonly<Record<string, string>> = {},
): Names {
  const { parameters, guards, updates } = action;
  const bound = (text: string): string =>
    `(let (${parameters.map((name) => `(${name} ${name}@${t})`).join(" ")}) ${text})`;
  const parameter = (name: string): string =>
    name in given
      ? `(define-fun ${name}@${t} () ${sortOf(name)} ${given[name]})`
      : declare(`${name}@${t}`, [], sortOf(name));
  const relation = (name: string, columns: Names): string => {
    let body = `(${name}@${t} ${columns.join(" ")})`;
    for (const [[target, ...variables], formula] of updates) {
      if (target !== name) continue;
      const conditions = [`taken@${t}`];
      let value = smt(formula, t, domains);
      for (const [i, variable] of variables.entries()) {
        if (isCapital(variable)) value = `(let ((${variable} ${columns[i]})) ${value})`;
        else conditions.push(`(= ${variable} ${columns[i]})`);
      }
      body = bound(`(ite (and ${conditions.join(" ")}) ${value} ${body})`);
    }
    return define(`${name}@${t + 1}`, columns, body);
  };
  return [
    declare(`taken@${t}`, [], "Bool"),
    ...parameters.map(parameter),
    ...guards.map(([, guard]) => `(assert (=> taken@${t} ${bound(smt(guard, t, domains))}))`),
    ...all("state").map(([name, variables]) =>
      relation(
        name,
        variables.map((variable) => `${variable}_`),
      ),
    ),
    ...definitions(t + 1, domains),
  ];
}

function totalOrder([atMost, letter]: readonly [string, string]): readonly Formula[] {
  const [a, b, c] = [1, 2, 3].map((i) => `${letter.toUpperCase()}${i}`) as [string, string, string];
  return [
    ["or", [atMost, a, b], [atMost, b, a]],
    ["=>", ["and", [atMost, a, b], [atMost, b, a]], ["=", a, b]],
    ["=>", ["and", [atMost, a, b], [atMost, b, c]], [atMost, a, c]],
  ];
}

/** Declares the sorts and the fixed functions, and assumes the axioms. Without `domains`, the sorts have any size. */
export function background(domains?: Domains): Names {
  const sort = (name: string): string =>
    domains === undefined
      ? `(declare-sort ${name} 0)`
      : `(declare-datatype ${name} (${(domains[name] as Names).map((value) => `(${value})`).join(" ")}))`;
  const axioms = [...all("total-order").flatMap(totalOrder), ...all("axiom").map(([, axiom]) => axiom)];
  return [
    ...all("sort").map(([name]) => sort(name)),
    ...all("fixed").map((form) => declare(...form)),
    ...axioms.map((axiom) => holds(axiom, 0, domains)),
  ];
}
