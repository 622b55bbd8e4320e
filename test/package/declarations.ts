/** Reads the exported declarations of a checkout with the compiler, and describes each as a tree of named parts. */
import ts from "typescript";
import { entriesOf, isPromised } from "./exported-names.ts";

/**
 * The parts of a type by name. A member has its own name, `(0)` is the first parameter, `()` the result, `new(0)` and
 * `new()` those of a constructor, `<0>` a type argument, `=x` a string in a union, and `type=x` a variant of a union.
 * The name of an optional member or parameter ends with `?`. A part is 0 if its own parts are recorded elsewhere, or if
 * it has none.
 */
export interface Shape {
  readonly [part: string]: Shape | 0;
}

export interface Part {
  readonly role: "member" | "parameter" | "other";
  readonly isOptional: boolean;
  readonly type?: ts.Type;
}

const DEPTH_MAX = 5;
const STRUCTURED = ts.TypeFlags.Object | ts.TypeFlags.UnionOrIntersection;

const isOurs = (node: ts.Node | undefined): boolean => !node?.getSourceFile().fileName.includes("/node_modules/");

function isPublic({ name, declarations: [node] = [] }: ts.Symbol): boolean {
  if (/^(?:#|__[@#]|prototype$)/.test(name) || !isOurs(node)) return false;
  return node === undefined || (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Private) === 0;
}

export class Declarations {
  /** The exported types by key, such as "narses type AppStore" or "narses value connect". */
  readonly types = new Map<string, ts.Type>();
  /** One key for each declaration, however many entries export it. */
  readonly #firstKeys: string[] = [];
  readonly #symbols = new Set<ts.Symbol | undefined>();
  readonly #checker: ts.TypeChecker;

  constructor(root: string) {
    const entries = [...entriesOf(root)];
    const program = ts.createProgram(
      entries.map(([, path]) => path),
      {
        strict: true,
        module: ts.ModuleKind.NodeNext,
        lib: ["lib.es2023.d.ts"],
        types: [],
        customConditions: ["@narses/source"],
        paths: Object.fromEntries(entries.map(([name, path]) => [name, [path]])),
      },
    );
    this.#checker = program.getTypeChecker();
    for (const [entry, path] of entries.filter(([name]) => isPromised(name))) {
      const module = this.#checker.getSymbolAtLocation(program.getSourceFile(path)!)!;
      for (const exported of this.#checker.getExportsOfModule(module)) this.#add(entry, exported);
    }
  }

  #add(entry: string, exported: ts.Symbol): void {
    const checker = this.#checker;
    const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
    const add = (kind: string, type: ts.Type): void => {
      const key = `${entry} ${kind} ${exported.name}`;
      this.types.set(key, type);
      if (!this.#symbols.has(symbol)) this.#firstKeys.push(key);
    };
    if (symbol.flags & ts.SymbolFlags.Value) add("value", checker.getTypeOfSymbol(symbol));
    if (symbol.flags & ts.SymbolFlags.Type)
      add(symbol.flags & ts.SymbolFlags.Class ? "class" : "type", checker.getDeclaredTypeOfSymbol(symbol));
    this.#symbols.add(symbol);
  }

  /** Returns the shape of every declaration that has parts. */
  shapes(): Readonly<Record<string, Shape>> {
    const shapes = this.#firstKeys.sort().map((key) => [key, this.#shapeOf(this.types.get(key)!, 0)] as const);
    return Object.fromEntries(shapes.filter(([, shape]) => Object.keys(shape).length > 0));
  }

  #shapeOf(type: ts.Type, depth: number): Shape {
    const shape: Record<string, Shape | 0> = {};
    for (const [name, { type: inner, isOptional }] of this.partsOf(type)) {
      const ends = inner === undefined || depth === DEPTH_MAX || this.#isExported(inner);
      const parts = ends ? {} : this.#shapeOf(inner, depth + 1);
      shape[isOptional ? `${name}?` : name] = Object.keys(parts).length > 0 ? parts : 0;
    }
    return shape;
  }

  #isExported(type: ts.Type): boolean {
    const { aliasSymbol, symbol } = this.#checker.getNonNullableType(type);
    return this.#symbols.has(aliasSymbol) || this.#symbols.has(symbol);
  }

  partsOf(nullable: ts.Type): ReadonlyMap<string, Part> {
    const checker = this.#checker;
    const type = checker.getNonNullableType(nullable);
    const parts = new Map<string, Part>();
    if ((type.flags & STRUCTURED) === 0) return parts;
    if (!isOurs(type.symbol?.declarations?.[0]) && (type as ts.ObjectType).objectFlags & ts.ObjectFlags.Reference) {
      for (const [index, argument] of checker.getTypeArguments(type as ts.TypeReference).entries())
        parts.set(`<${index}>`, { role: "other", isOptional: false, type: argument });
      return parts;
    }
    for (const member of type.getProperties().filter(isPublic)) {
      const isOptional = (member.flags & ts.SymbolFlags.Optional) !== 0;
      parts.set(member.name, { role: "member", isOptional, type: checker.getTypeOfSymbol(member) });
    }
    this.#addSignature(parts, "", type.getCallSignatures());
    this.#addSignature(parts, "new", type.getConstructSignatures());
    if (type.isUnion()) for (const variant of type.types) this.#addVariant(parts, variant);
    return parts;
  }

  /** The last overload is the most general one. */
  #addSignature(parts: Map<string, Part>, prefix: string, overloads: readonly ts.Signature[]): void {
    const signature = overloads.at(-1);
    if (signature === undefined || !isOurs(signature.declaration)) return;
    for (const [index, parameter] of signature.parameters.entries()) {
      const node = parameter.valueDeclaration as ts.ParameterDeclaration | undefined;
      const isOptional = (node?.questionToken ?? node?.initializer ?? node?.dotDotDotToken) !== undefined;
      parts.set(`${prefix}(${index})`, {
        role: "parameter",
        isOptional,
        type: this.#checker.getTypeOfSymbol(parameter),
      });
    }
    parts.set(`${prefix}()`, { role: "other", isOptional: false, type: signature.getReturnType() });
  }

  /** A variant is named after its first member that has only one possible value. */
  #addVariant(parts: Map<string, Part>, variant: ts.Type): void {
    if (variant.isStringLiteral()) parts.set(`=${variant.value}`, { role: "other", isOptional: false });
    for (const member of variant.getProperties().filter(isPublic)) {
      const value = this.#checker.getTypeOfSymbol(member);
      if ((value.flags & ts.TypeFlags.Literal) === 0) continue;
      const name = `${member.name}=${this.#checker.typeToString(value).replaceAll('"', "")}`;
      parts.set(name, { role: "other", isOptional: false, type: variant });
      return;
    }
  }
}
