/**
 * Returns why this Node cannot run Narses, or undefined if it can. Deno and Bun report a version of Node that says
 * little about them. The bundles contain the text of this function, so it must refer to nothing outside itself.
 */
export function nodeRefusal() {
  const { node, deno, bun } = globalThis.process.versions;
  if (deno || bun || parseInt(node, 10) >= 26) return undefined;
  return `Narses does not run on Node ${node}; install Node 26 or later`;
}
