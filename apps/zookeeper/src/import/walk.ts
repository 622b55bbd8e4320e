/** Reads a ZooKeeper's tree, with each parent before its children. */
import { OP } from "../protocol/requests.ts";
import type { ImportedNode } from "../state-machine/operations.ts";
import { joined } from "../state-machine/paths.ts";
import { ERROR } from "../state-machine/vocabulary.ts";
import type { Source } from "./source.ts";

/** The walk reads this many nodes at a time. */
const NODES_IN_FLIGHT = 64;

/** A node with its children, a node that is left out on purpose, or one that could not be read. */
export type Visit =
  | { readonly kind: "node"; readonly node: ImportedNode; readonly children: readonly string[] }
  | { readonly kind: "ephemeral" }
  | { readonly kind: "unread"; readonly path: string; readonly reason: string };

const REASONS: Readonly<Record<number, string>> = {
  [ERROR.NO_AUTH]: "its ACL forbids reading it; pass --login-file",
  [ERROR.NO_NODE]: "it was deleted during the import",
};

async function visit(source: Source, path: string): Promise<Visit> {
  const [data, acl, children] = await Promise.all([
    source.call(OP.GET_DATA, (body) => body.string(path).boolean(false)),
    source.call(OP.GET_ACL, (body) => body.string(path)),
    source.call(OP.GET_CHILDREN, (body) => body.string(path).boolean(false)),
  ]);
  const error = data.error || acl.error || children.error;
  if (error !== ERROR.OK)
    return { kind: "unread", path, reason: REASONS[error] ?? `ZooKeeper gave the error ${error}` };
  const node = { path, data: data.body.buffer(), stat: data.body.stat(), acl: acl.body.acl() };
  if (node.stat.ephemeralOwner !== "") return { kind: "ephemeral" };
  // A copy with a hidden digest would lock its user out.
  if (node.acl.some(([, scheme, id]) => scheme === "digest" && id.endsWith(":x")))
    return { kind: "unread", path, reason: "its ACL is shown only with the permission admin; pass --login-file" };
  return { kind: "node", node, children: children.body.strings().map((child) => joined(path, child)) };
}

/** Yields every node but ZooKeeper's own. The children of a node that cannot be read are not visited. */
export async function* walk(source: Source): AsyncGenerator<Visit> {
  const paths = ["/"];
  while (paths.length > 0) {
    const visits = await Promise.all(paths.splice(-NODES_IN_FLIGHT).map((path) => visit(source, path)));
    for (const own of visits) {
      if (own.kind === "node") for (const child of own.children) if (child !== "/zookeeper") paths.push(child);
      yield own;
    }
  }
}
