/** Reads the specification. The prover and the oracle both get it from here. */
import { PBFT_SPEC } from "./pbft-spec.ts";

/** A name, or an operator followed by its operands. */
export type Formula = string | readonly Formula[];
type Names = readonly string[];
type Named = readonly [name: string, formula: Formula];
export type Mutant = readonly [name: string, action: string, clause: string, replacement: Formula];

/** What follows the first word of each kind of form. */
interface Forms {
  sort: readonly [name: string, letter: string, ...letters: string[]];
  fixed: readonly [name: string, variables: Names, sort: string];
  "total-order": readonly [name: string, letter: string];
  axiom: Named;
  state: readonly [name: string, variables: Names];
  define: readonly [name: string, variables: Names, body: Formula];
  action: readonly [name: string, parameters: Names, ...clauses: Formula[]];
  require: Named;
  set: readonly [target: readonly [relation: string, ...variables: string[]], value: Formula];
  invariant: Named;
  theorem: Named;
  mutant: Mutant;
}

export interface Action {
  readonly parameters: Names;
  readonly guards: readonly Named[];
  readonly updates: readonly Forms["set"][];
}

const KINDS: Names = "sort fixed total-order axiom state define action invariant theorem mutant".split(" ");

/** A misspelt "theorem" or "require" must not be passed over in silence. */
function requireKinds(forms: readonly Formula[], kinds: Names): void {
  const unknown = forms.find((form) => !kinds.includes(form[0] as string));
  if (unknown !== undefined)
    throw new SyntaxError(`the specification has ${JSON.stringify(unknown)}: begin it with one of ${kinds.join(", ")}`);
}

/** @throws SyntaxError if the parentheses do not match, or if a form is of an unknown kind. */
export function parse(text: string): readonly Formula[] {
  const forms: Formula[] = [];
  const open: Formula[][] = [forms];
  for (const token of text.replace(/;.*/g, "").match(/[()]|[^\s()]+/g) ?? []) {
    const part = token === "(" ? [] : token;
    if (part === ")") open.pop();
    else open.at(-1)?.push(part);
    if (typeof part !== "string") open.push(part);
  }
  if (open.at(-1) !== forms) throw new SyntaxError("the parentheses of the specification do not match");
  requireKinds(forms, KINDS);
  return forms;
}

const FORMS: readonly Formula[] = /* @__PURE__ */ parse(PBFT_SPEC);

/** Returns the forms of one kind, without their first word. */
export const all = <Kind extends keyof Forms>(kind: Kind, within: readonly Formula[] = FORMS): readonly Forms[Kind][] =>
  within.filter((form) => form[0] === kind).map((form) => form.slice(1) as unknown as Forms[Kind]);

export function sortOf(variable: string): string {
  const sort = all("sort").find((form) => form.includes(variable.charAt(0).toLowerCase()));
  if (sort === undefined) throw new SyntaxError(`the variable ${variable} must begin with the letter of a sort`);
  return sort[0];
}

export const isCapital = (name: string): boolean => /^[A-Z]\d?$/.test(name);

const namesIn = (formula: Formula): Names => (typeof formula === "string" ? [formula] : formula.flatMap(namesIn));

/** Binds the capital variables of a formula. */
export function closed(formula: Formula): Formula {
  const capitals = [...new Set(namesIn(formula).filter(isCapital))];
  return capitals.length === 0 ? formula : ["forall", capitals, formula];
}

/** Returns the actions by name, with one clause replaced if a mutant is given. */
export function actionsOf(mutant?: Mutant): ReadonlyMap<string, Action> {
  return new Map(
    all("action").map(([name, parameters, ...clauses]): [string, Action] => {
      requireKinds(clauses, ["require", "set"]);
      const pick = (clause: string, formula: Formula): Formula =>
        mutant?.[1] === name && mutant[2] === clause ? mutant[3] : formula;
      const guards = all("require", clauses).map(([rule, formula]): Named => [rule, closed(pick(rule, formula))]);
      const updates = all("set", clauses).map(([target, value]) => [target, pick(target[0], value)] as const);
      return [name, { parameters, guards, updates }];
    }),
  );
}
