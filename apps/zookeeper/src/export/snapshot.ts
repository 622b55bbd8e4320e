/** Writes the tree in the format of ZooKeeper's snapshot files. Sessions and their ephemeral nodes are left out. */
import type { Steps } from "@narses/coordination/gateway";
import { namesIn } from "@narses/coordination/machine";
import type { OrderedReader } from "narses";
import { JuteWriter } from "../protocol/jute.ts";
import { shownNode } from "../state-machine/endings.ts";
import { dataOf, nodeAt, nodeNamed, NODES, type TreeNode } from "../state-machine/nodes.ts";
import { childrenRange } from "../state-machine/paths.ts";
import type { Acl } from "../state-machine/vocabulary.ts";
import { metaOf } from "../state-machine/work.ts";

/** The letters ZKSN. */
const MAGIC = 0x5a4b534e;
const FORMAT = 2;
const NO_DATABASE_ID = -1;
/** This ends the nodes, and then the file. The root therefore has the empty path. */
const END = "/";
const ADLER_MODULUS = 65_521;

/** Yields each parent before its children. */
function* allNodes(store: OrderedReader): Generator<TreeNode> {
  const meta = metaOf(store);
  yield shownNode(store, meta, nodeAt(store, "/")) as TreeNode;
  const parents = ["/"];
  for (let path = parents.pop(); path !== undefined; path = parents.pop()) {
    for (const name of namesIn(store, NODES, childrenRange(path))) {
      const node = nodeNamed(store, name) as TreeNode;
      if (node.children > 0) parents.push(node.path);
      if (node.owner === "") yield shownNode(store, meta, node) as TreeNode;
    }
  }
}

/** ZooKeeper marks containers and TTL nodes in the field of the owner. */
function ownerOf({ lifetime }: TreeNode): string {
  if (lifetime === null) return "";
  return lifetime === "container" ? "8000000000000000" : `ff${lifetime.toString(16).padStart(14, "0")}`;
}

/** Passes the file's bytes to `write`, and returns the number of nodes. */
export function* writeSnapshot(store: OrderedReader, write: (bytes: Buffer) => void): Steps<number> {
  // These are the two halves of the Adler-32 checksum.
  let [low, high] = [1, 0];
  const put = (record: JuteWriter): void => {
    // A file has no frames, so the length in front goes.
    const bytes = record.finish().subarray(4);
    for (const byte of bytes) {
      low = (low + byte) % ADLER_MODULUS;
      high = (high + low) % ADLER_MODULUS;
    }
    write(bytes);
  };

  const aclIds = new Map<string, number>();
  for (const { acl } of allNodes(store)) {
    const text = JSON.stringify(acl);
    const isNew = !aclIds.has(text);
    if (isNew) aclIds.set(text, aclIds.size + 1);
    yield isNew ? text.length : 0;
  }
  const sessions = 0;
  put(new JuteWriter().int(MAGIC).int(FORMAT).long(NO_DATABASE_ID).int(sessions).int(aclIds.size));
  for (const [text, id] of aclIds) put(new JuteWriter().long(id).acl(JSON.parse(text) as Acl));

  let count = 0;
  for (const node of allNodes(store)) {
    const record = new JuteWriter().string(node.path === "/" ? "" : node.path).buffer(dataOf(store, node));
    record.long(aclIds.get(JSON.stringify(node.acl)) as number);
    record.long(node.czxid).long(node.mzxid).long(node.ctime).long(node.mtime);
    // The stored cversion is the sequence counter, unlike the one that clients see.
    const cversion = node.creates | 0;
    put(record.int(node.version).int(cversion).int(node.aversion).session(ownerOf(node)).long(node.pzxid));
    count++;
    yield 0;
  }
  put(new JuteWriter().string(END));
  put(new JuteWriter().long(high * 2 ** 16 + low).string(END));
  return count;
}
