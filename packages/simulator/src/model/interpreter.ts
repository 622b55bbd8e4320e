/**
 * Runs the actions of the specification on concrete values. Each formula is compiled to closures.
 *
 * An update such as "r has left every view below w" covers any number of facts. So a relation stores the steps that
 * updated it, and evaluates them when it is asked. No cost depends on the size of a number.
 */
import { type Action, actionsOf, all, type Formula, isCapital, sortOf } from "./spec.ts";

/** The meaning of each fixed function of the specification. None takes more than two values. */
export type Fixed = Readonly<Record<string, (a: never, b: never) => unknown>>;
/** The values over which a guard's variables range, by sort. */
export type Domains = Readonly<Record<string, readonly unknown[]>>;

/** The parameters of a step, followed by the current values of the quantified variables. */
type Values = unknown[];
type Term = (values: Values) => unknown;
type Scope = ReadonlyMap<string, Term>;

interface Step {
  readonly time: number;
  readonly values: Values;
  readonly update: Update;
  readonly previous: Step | undefined;
}

/** Nested maps with one level for each key. The last level holds the latest step. */
type Tree = Map<unknown, unknown>;

/** One `set` clause, with the steps that have applied it. */
interface Update {
  /** The relation's columns that the step fixes, and those that it sets for all values. */
  readonly keys: readonly Place[];
  readonly capitals: readonly Place[];
  /** True if the clause has the form (set X (or X value)), so that it keeps the earlier facts. */
  readonly onlyAdds: boolean;
  readonly value: Term;
  readonly steps: Tree;
}

/** A column of a relation, and the position of its variable among a step's values. */
interface Place {
  readonly column: number;
  readonly position: number;
}

interface Compiled {
  readonly guards: readonly { readonly rule: string; readonly holds: Term }[];
  readonly updates: readonly Update[];
}

const scopeOf = (names: readonly string[]): Scope => new Map(names.map((name, i) => [name, (values) => values[i]]));

function known<T>(found: T | undefined, name: string): T {
  if (found === undefined)
    throw new SyntaxError(`the interpreter cannot evaluate ${name} here: see model/pbft-spec.ts`);
  return found;
}

function latestStep({ keys, steps }: Update, fact: readonly unknown[]): Step | undefined {
  let node: unknown = steps;
  for (const { column } of keys) node = (node as Tree | undefined)?.get(fact[column]);
  return node as Step | undefined;
}

/** Evaluates the steps that concern a fact, newest first, until one of them settles it. */
function isTrue(updates: readonly Update[], fact: readonly unknown[]): boolean {
  const pending = updates.map((update) => latestStep(update, fact));
  for (;;) {
    let newest = 0;
    for (let i = 1; i < pending.length; i++) if ((pending[i]?.time ?? 0) > (pending[newest]?.time ?? 0)) newest = i;
    const step = pending[newest];
    if (step === undefined) return false;
    const { update, values } = step;
    for (const { column, position } of update.capitals) values[position] = fact[column];
    if (update.value(values) === true) return true;
    if (!update.onlyAdds) return false;
    pending[newest] = step.previous;
  }
}

/** Builds "or" if the decisive value is true, and "and" if it is false. */
const junction = (terms: readonly Term[], decisive: boolean): Term =>
  terms.reduceRight((rest, term) => (values) => (term(values) === decisive ? decisive : rest(values)));

export class Interpreter {
  readonly #fixed: Fixed;
  readonly #relations = new Map<string, readonly Update[]>();
  readonly #actions = new Map<string, Compiled>();
  #domains: Domains = {};
  #time = 0;

  constructor(fixed: Fixed) {
    this.#fixed = fixed;
    // An update is evaluated later than its step, so it must not read the state. No relation is known to it yet.
    const actions = [...actionsOf()].map(([name, action]) => ({ name, action, updates: this.#updatesOf(action) }));
    for (const [relation] of all("state")) {
      const updates = actions.flatMap((one) =>
        one.updates.filter((_, i) => one.action.updates[i]?.[0][0] === relation),
      );
      this.#relations.set(relation, updates);
    }
    for (const { name, action, updates } of actions) {
      const { parameters } = action;
      const compile = (guard: Formula): Term => this.#compile(guard, scopeOf(parameters), parameters.length);
      const guards = action.guards.map(([rule, guard]) => ({ rule, holds: compile(guard) }));
      this.#actions.set(name, { guards, updates });
    }
  }

  has(relation: string, ...fact: readonly unknown[]): boolean {
    return isTrue(known(this.#relations.get(relation), relation), fact);
  }

  /** Returns the name of the first guard that forbids a step. `values` holds the action's parameters in order. */
  brokenGuard(action: string, values: Values, domains: Domains): string | undefined {
    this.#domains = domains;
    return known(this.#actions.get(action), action).guards.find(({ holds }) => holds(values) !== true)?.rule;
  }

  /** Applies the updates of a step, and keeps `values`. */
  apply(action: string, values: Values): void {
    const time = ++this.#time;
    for (const update of known(this.#actions.get(action), action).updates) {
      const path = update.keys.map(({ position }) => values[position]);
      const last = path.pop();
      let tree = update.steps;
      for (const key of path) {
        if (!tree.has(key)) tree.set(key, new Map());
        tree = tree.get(key) as Tree;
      }
      tree.set(last, { time, values, update, previous: update.onlyAdds ? tree.get(last) : undefined });
    }
  }

  #updatesOf({ parameters, updates }: Action): readonly Update[] {
    return updates.map(([target, value]) => {
      const variables = target.slice(1);
      const names = [...parameters, ...variables.filter(isCapital)];
      const places = variables.map((name, column) => ({ column, position: names.indexOf(name) }));
      const onlyAdds = value[0] === "or" && JSON.stringify(value[1]) === JSON.stringify(target);
      return {
        keys: places.filter(({ position }) => position < parameters.length),
        capitals: places.filter(({ position }) => position >= parameters.length),
        onlyAdds,
        value: this.#compile(onlyAdds ? ["or", ...value.slice(2)] : value, scopeOf(names), names.length),
        steps: new Map(),
      };
    });
  }

  /** `free` is the first position among the values that no variable uses. */
  #compile(formula: Formula, scope: Scope, free: number): Term {
    if (formula === "true") return () => true;
    if (typeof formula === "string") return known(scope.get(formula), formula);
    const [head, ...operands] = formula as readonly [string, Formula, Formula];
    if (head === "forall" || head === "exists")
      return this.#quantify(head === "exists", operands[0] as readonly string[], operands[1], scope, free);
    const terms = operands.map((operand) => this.#compile(operand, scope, free));
    const [a, b] = terms as [Term, Term | undefined];
    if (head === "and" || head === "or") return junction(terms, head === "or");
    if (head === "not") return (values) => a(values) !== true;
    if (head === "=>") return (values) => a(values) !== true || b?.(values);
    if (head === "=") return (values) => a(values) === b?.(values);
    const fixed = this.#fixed[head];
    if (fixed !== undefined) return (values) => fixed(a(values) as never, b?.(values) as never);
    const definition = all("define").find(([name]) => name === head);
    if (definition !== undefined)
      return this.#compile(definition[2], new Map(definition[1].map((name, i) => [name, terms[i] as Term])), free);
    const updates = known(this.#relations.get(head), head);
    return (values) =>
      isTrue(
        updates,
        terms.map((term) => term(values)),
      );
  }

  /** Builds "exists" if the decisive value is true, and "forall" if it is false. */
  #quantify(decisive: boolean, [name, ...others]: readonly string[], body: Formula, scope: Scope, free: number): Term {
    if (name === undefined) return this.#compile(body, scope, free);
    const sort = sortOf(name);
    const inner = this.#quantify(
      decisive,
      others,
      body,
      new Map(scope).set(name, (values) => values[free]),
      free + 1,
    );
    return (values) => {
      for (const value of known(this.#domains[sort], sort)) {
        values[free] = value;
        if (inner(values) === decisive) return decisive;
      }
      return !decisive;
    };
  }
}
