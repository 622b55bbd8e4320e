/** Compares the record of a release with today's code, and lists what would break a program of that release. */
import type ts from "typescript";
import type { Declarations, Shape } from "./declarations.ts";

export type Lists = Readonly<Record<string, readonly string[]>>;

export function missingNames(released: Lists, today: Lists): readonly string[] {
  return Object.entries(released).flatMap(([owner, names]) => {
    const present = today[owner];
    if (present === undefined) return [`${owner} is gone`];
    return names.filter((name) => !present.includes(name)).map((name) => `${owner}: ${name} is gone`);
  });
}

/** The side that creates the values of a type. The other side provides the arguments of its functions. */
type Maker = "users" | "narses" | "both";
const CALLER = { users: "narses", narses: "users", both: "both" } as const;

function* compare(today: Declarations, path: string, shape: Shape, type: ts.Type, maker: Maker): Generator<string> {
  const parts = today.partsOf(type);
  for (const recorded of Object.keys(shape)) {
    const name = recorded.replace(/\?$/, "");
    if (!parts.has(name)) yield `${path}.${name} is gone`;
  }
  for (const [name, part] of parts) {
    const provider = part.role === "parameter" ? CALLER[maker] : maker;
    const isNewDuty = part.role !== "other" && !part.isOptional && !Object.hasOwn(shape, name);
    if (isNewDuty && provider !== "narses") yield `${path}.${name} is now required`;
    const inner = Object.hasOwn(shape, name) ? shape[name] : shape[`${name}?`];
    if (inner && part.type !== undefined) yield* compare(today, `${path}.${name}`, inner, part.type, provider);
  }
}

/** Users may implement every exported type, except those in `results`, which they only receive. */
export function brokenDeclarations(
  released: Readonly<Record<string, Shape>>,
  today: Declarations,
  results: readonly string[] = [],
): readonly string[] {
  return Object.entries(released).flatMap(([key, shape]) => {
    const [, kind, name = ""] = key.split(" ");
    const type = today.types.get(key);
    if (type === undefined) return [`${key} is gone`];
    return [...compare(today, key, shape, type, kind === "type" && !results.includes(name) ? "both" : "narses")];
  });
}
