/**
 * With `declaration: true`, a user's compiler writes down the inferred result of each exported function. It cannot name
 * an interface that we do not export, but it can spell out a type alias. So those interfaces become aliases.
 */
import ts from "typescript";

const usesThis = (node) => node.kind === ts.SyntaxKind.ThisType || ts.forEachChild(node, usesThis);

function aliasOf({ name, typeParameters, heritageClauses, members, end }, code) {
  const parameters = typeParameters === undefined ? "" : `<${code.slice(typeParameters.pos, typeParameters.end)}>`;
  const bases = heritageClauses?.[0].types.map((base) => base.getText()) ?? [];
  return `type ${name.text}${parameters} = ${[...bases, `{${code.slice(members.pos, end)}`].join(" & ")};`;
}

/** Rewrites one file of bundled declarations. */
export function withPrivateAliases(code) {
  const { statements } = ts.createSourceFile("bundle.d.ts", code, ts.ScriptTarget.Latest, true);
  const exported = statements
    .filter(ts.isExportDeclaration)
    .flatMap(({ exportClause }) => exportClause?.elements ?? [])
    .map(({ propertyName, name }) => (propertyName ?? name).text);
  const isMerged = (node) => statements.some((other) => other !== node && other.name?.text === node.name.text);
  return statements
    .filter(ts.isInterfaceDeclaration)
    .filter((node) => !exported.includes(node.name.text) && !isMerged(node) && !usesThis(node))
    .reduceRight((text, node) => text.slice(0, node.getStart()) + aliasOf(node, code) + text.slice(node.end), code);
}
