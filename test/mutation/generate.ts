/** Finds the mutants of a source file. Each one removes one reason for a refusal, or forgets one restored value. */
import ts from "typescript";
import type { Change } from "./probe.ts";

export interface Mutant {
  /** The id has no line number, so it survives edits elsewhere in the file. */
  readonly id: string;
  readonly file: string;
  readonly line: number;
  readonly start: number;
  readonly end: number;
  readonly change: Change;
  /** The name of a shorthand property, which must be spelt out when its value is wrapped. */
  readonly property: string | undefined;
}

type Site = readonly [node: ts.Node, change: Change];

const { AmpersandAmpersandToken: AND, BarBarToken: OR, QuestionQuestionToken: ELSE } = ts.SyntaxKind;
const REFUSING =
  /^(?:reject|refus|invalid|fail|problem|unproven|leaveView|accuse|verdict|finding|\{ (?:ok: false|rejection))/;
const CHECKING = /^(?:await )?[\w.#]{0,40}?\b(?:check|verify|require|refuse)[A-Z(]/;
const FINDING = /^(?:Problem|Verdict|(?:Rejection|Finding|string) \| undefined)$/;
const ID_TEXT_MAX = 100;

const textOf = (node: ts.Node): string => node.getText().replace(/\s+/g, " ");
const bare = (node: ts.Node): ts.Node => (ts.isParenthesizedExpression(node) ? bare(node.expression) : node);
const functionOf = (node: ts.Node): ts.SignatureDeclaration | undefined => ts.findAncestor(node, ts.isFunctionLike);
const returnTypeAt = (node: ts.Node): string => functionOf(node)?.type?.getText() ?? "";

function descendants(node: ts.Node): readonly ts.Node[] {
  const found: ts.Node[] = [];
  const visit = (child: ts.Node): void => {
    found.push(child);
    child.forEachChild(visit);
  };
  visit(node);
  return found;
}

/** Returns the name of the outermost function, method or constant around the node. */
function ownerOf(node: ts.Node): string {
  const owner = ts.findAncestor(node, ({ parent }) => ts.isSourceFile(parent) || ts.isClassLike(parent)) ?? node;
  const declaration = ts.isVariableStatement(owner) ? owner.declarationList.declarations[0] : owner;
  return (declaration as ts.NamedDeclaration).name?.getText() ?? "constructor";
}

function operandsOf(given: ts.Node, operator: ts.SyntaxKind): readonly ts.Node[] {
  const node = bare(given);
  if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== operator) return [node];
  return [...operandsOf(node.left, operator), ...operandsOf(node.right, operator)];
}

/** Returns the expression that a local constant stands for, or the condition of a call of `some` or `every`. */
function definitionOf(node: ts.Node): ts.Node | undefined {
  if (ts.isIdentifier(node)) {
    const locals = descendants(functionOf(node) ?? node).filter(ts.isVariableDeclaration);
    return locals.find(({ name }) => name.getText() === node.text)?.initializer;
  }
  if (!ts.isCallExpression(node) || !/\.(?:some|every)$/.test(node.expression.getText())) return undefined;
  const [callback] = node.arguments;
  return callback !== undefined && ts.isArrowFunction(callback) ? callback.body : undefined;
}

/** Returns the smallest changes that move a condition towards `value`. For false, `a || b` gives one for each operand. */
function towards(value: boolean, given: ts.Node): readonly Site[] {
  const node = bare(given);
  if (ts.isPrefixUnaryExpression(node) && node.operator === ts.SyntaxKind.ExclamationToken)
    return towards(!value, node.operand);
  const reasons = operandsOf(node, value ? AND : OR);
  if (reasons.length > 1) return reasons.flatMap((reason) => towards(value, reason));
  const parts = [...operandsOf(node, value ? OR : AND), definitionOf(node) ?? node].filter((part) => part !== node);
  const finer = parts.map((part) => towards(value, part)).filter((sites) => sites.length > 1);
  return finer.length > 0 ? finer.flat() : [[node, `${value}`]];
}

function isRefusingValue(node: ts.Node): boolean {
  const isText = ts.isStringLiteralLike(node) || ts.isTemplateExpression(node);
  if (isText) return FINDING.test(returnTypeAt(node));
  return REFUSING.test(textOf(node)) && !/^\w+\./.test(textOf(node));
}

/** A statement refuses if it throws, reports a problem, or drops the input silently. */
function refuses(statement: ts.Statement | undefined): boolean {
  if (statement === undefined) return false;
  if (ts.isBlock(statement)) return refuses(statement.statements.at(-1));
  if (ts.isExpressionStatement(statement)) return isRefusingValue(statement.expression);
  if (!ts.isReturnStatement(statement))
    return ts.isThrowStatement(statement) || ts.isBreakOrContinueStatement(statement);
  const { expression } = statement;
  if (expression === undefined || isRefusingValue(expression) || returnTypeAt(statement) === "void") return true;
  if (/^(?:false|true)$/.test(textOf(expression)) || ts.isStringLiteral(expression)) return true;
  // A function that returns a finding accepts with undefined. Any other function refuses with it.
  return (textOf(expression) === "undefined") !== FINDING.test(returnTypeAt(statement));
}

function sitesOfIf(node: ts.IfStatement): readonly Site[] {
  const siblings: readonly ts.Statement[] = ts.isBlock(node.parent) ? node.parent.statements : [];
  const rest = siblings.slice(siblings.indexOf(node) + 1);
  const next = rest.find((statement) => !ts.isVariableStatement(statement));
  // In `if (isValid) return; throw …`, the condition accepts.
  const isAccepting = /^(?:return(?: undefined)?|continue);$/.test(textOf(node.thenStatement));
  if (isAccepting && refuses(next)) return towards(true, node.expression);
  if (refuses(node.thenStatement)) return towards(false, node.expression);
  // A function that ends with `if (isValid) act()` drops everything else.
  const isLast = node.elseStatement === undefined && rest.length === 0 && ts.isFunctionLike(node.parent.parent);
  return isLast || refuses(node.elseStatement ?? next) ? towards(true, node.expression) : [];
}

function sitesOfChoice(node: ts.ConditionalExpression): readonly Site[] {
  const { condition, whenTrue, whenFalse } = node;
  if (isRefusingValue(whenTrue)) return towards(false, condition);
  if (isRefusingValue(whenFalse)) return towards(true, condition);
  if (textOf(whenFalse) === "undefined") return towards(!FINDING.test(returnTypeAt(node)), condition);
  return textOf(whenTrue) === "undefined" && FINDING.test(returnTypeAt(node)) ? towards(true, condition) : [];
}

const isFilter = (node: ts.Node): boolean =>
  ts.isCallExpression(node) && /\.(?:filter|find)$/.test(node.expression.getText());

function refusalsAt(node: ts.Node): readonly Site[] {
  if (ts.isIfStatement(node)) return sitesOfIf(node);
  if (ts.isConditionalExpression(node)) return sitesOfChoice(node);
  if (ts.isArrowFunction(node) && isFilter(node.parent) && !ts.isBlock(node.body)) return towards(true, node.body);
  if (ts.isExpressionStatement(node) && CHECKING.test(textOf(node))) return [[node.expression, "skipped"]];
  const result = ts.isReturnStatement(node) ? node.expression : ts.isArrowFunction(node) ? node.body : undefined;
  if (result !== undefined && returnTypeAt(result) === "boolean")
    return [towards(true, result), towards(false, result)].filter((sites) => sites.length > 1).flat();
  if (!FINDING.test(returnTypeAt(node))) return [];
  // A finding is also passed on by `return check(a)`, and by `check(a) ?? check(b)`.
  const chain = operandsOf(node, ELSE);
  const passed = chain.length > 1 ? chain : result === undefined ? [] : [result];
  return passed
    .filter((call) => ts.isCallExpression(call) && !/^(?:rejection|assertNever)\(/.test(textOf(call)))
    .map((call) => [call, "undefined"]);
}

/** Returns whether an expression reads a variable other than the configuration, and so may depend on the disk. */
const isRestored = (value: ts.Node): boolean =>
  descendants(value).some((node) => {
    if (!ts.isIdentifier(node) || /^(?:config$|tools$|sizes$|undefined$|[A-Z])/.test(node.text)) return false;
    const { parent } = node;
    if (ts.isCallExpression(parent)) return parent.expression !== node;
    return !(ts.isPropertyAccessExpression(parent) || ts.isPropertyAssignment(parent)) || parent.name !== node;
  });

function restorationsAt(node: ts.Node): readonly Site[] {
  if (ts.isExpressionStatement(node)) return textOf(node).startsWith("assert(") ? [] : [[node.expression, "skipped"]];
  if (ts.isIfStatement(node) && !refuses(node.thenStatement)) return towards(true, node.expression);
  if (ts.isShorthandPropertyAssignment(node)) return isRestored(node) ? [[node, "blank"]] : [];
  if (!ts.isPropertyAssignment(node) || !isRestored(node.initializer)) return [];
  const reasons = towards(false, node.initializer);
  return reasons.length > 1 ? reasons : [[node.initializer, "blank"]];
}

/** `isRestart` says that the whole file restores a replica, and not only its functions named `restore…`. */
export function mutantsIn(file: string, text: string, isRestart: boolean): readonly Mutant[] {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.ES2022, true);
  const sites = source.statements
    .flatMap(descendants)
    .flatMap((node) => [
      ...refusalsAt(node),
      ...(isRestart || ownerOf(node).startsWith("restore") ? restorationsAt(node) : []),
    ]);
  const distinct = new Map(sites.map((site) => [`${site[0].getStart()} ${site[0].end} ${site[1]}`, site]));
  const counts = new Map<string, number>();
  return [...distinct.values()].map(([node, change]) => {
    const shown = textOf(ts.isPropertyAssignment(node.parent) ? node.parent : node).slice(0, ID_TEXT_MAX);
    const name = `${file.replace(/^packages\/|src\//g, "")} ${ownerOf(node)}: ${shown.replaceAll('"', "'")} -> ${change}`;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return {
      id: count === 1 ? name : `${name} (${count})`,
      file,
      line: source.getLineAndCharacterOfPosition(node.getStart()).line + 1,
      start: node.getStart(),
      end: node.end,
      change,
      property: ts.isShorthandPropertyAssignment(node) ? node.name.text : undefined,
    };
  });
}
