/** Answers the requests that need only the mirror's state: reads, and everything about watches. */
import type { Steps } from "@narses/coordination/gateway";
import { ALL_NAMES, attachedNames, lengthOf, namesIn, type NameRange } from "@narses/coordination/machine";
import type { OrderedReader } from "narses";
import type { JuteWriter } from "../protocol/jute.ts";
import { OP, type Local, type PathRead, type WatchLists } from "../protocol/requests.ts";
import { beginPart, endParts, failedPart, reply } from "../protocol/responses.ts";
import { allows } from "../state-machine/acl.ts";
import { endingOf, ownedNames, shownNode } from "../state-machine/endings.ts";
import { dataOf, nodeAt, nodeNamed, NODES, statOf, type TreeNode } from "../state-machine/nodes.ts";
import { childIn, childOf, childrenRange } from "../state-machine/paths.ts";
import { ERROR, EVENT, PERMISSION, type Acl, type EventType, type Identity } from "../state-machine/vocabulary.ts";
import { metaOf, type Ending } from "../state-machine/work.ts";
import { WATCH, type Watches } from "./watches.ts";

/** The most bytes of data in the answer to a multiRead. The parts beyond it fail with "marshalling error". */
const MULTI_READ_BYTES_MAX: number = 16 << 20;

/** The connection that reads. */
export interface Reader {
  readonly session: string;
  readonly identities: readonly Identity[];
  readonly isSuper: boolean;
  notify(event: EventType, path: string): void;
}

export interface Reading {
  readonly store: OrderedReader;
  /** Unlike `store`, this shows the changes since the first turn of the read. */
  readonly newestNode: (path: string) => TreeNode | undefined;
  readonly zxid: number;
  readonly endings: readonly Ending[];
  readonly reader: Reader;
  readonly watches: Watches<Reader>;
}

/** The kinds of watches, by the numbers in addWatch, and by those in checkWatches and removeWatches. */
const ADDED: readonly number[] = [WATCH.LASTING, WATCH.RECURSIVE];
const NAMED: readonly (number | undefined)[] = [undefined, WATCH.CHILDREN, WATCH.DATA, WATCH.ANY, ...ADDED];

const pathNamed = (store: OrderedReader, name: string): string => (nodeNamed(store, name) as TreeNode).path;

/** Writes a list of texts. `textOf` returns undefined for a name that the list leaves out. */
function* writeList(
  writer: JuteWriter,
  names: Iterable<string>,
  textOf: (name: string) => string | undefined,
): Steps<JuteWriter> {
  const texts: string[] = [];
  for (const name of names) {
    const text = textOf(name);
    if (text !== undefined) texts.push(text);
    yield text === undefined ? 0 : 32 + name.length + 2 * text.length;
  }
  writer.int(texts.length);
  for (const [index, text] of texts.entries()) {
    writer.string(text);
    if (index % 64 === 0) yield 0;
  }
  return writer;
}

/** Counts the stored nodes in a range that are marked as gone. */
function* countGone({ store, endings }: Reading, range: NameRange): Steps<number> {
  let count = 0;
  for (const { session } of endings)
    for (const _name of ownedNames(store, session, range)) if (++count % 256 === 0) yield 0;
  return count;
}

function* descendantsOf(reading: Reading, top: TreeNode): Steps<number> {
  const { store } = reading;
  if (top.path === "/") return metaOf(store).nodes - 1 - (yield* countGone(reading, ALL_NAMES));
  let count = 0;
  const parents = [top.path];
  for (let path = parents.pop(); path !== undefined; path = parents.pop()) {
    for (const name of namesIn(store, NODES, childrenRange(path))) {
      const child = nodeNamed(store, name) as TreeNode;
      if (endingOf(reading, child.owner) === undefined) count++;
      if (child.children > 0) parents.push(child.path);
      yield child.children > 0 ? child.path.length : 0;
    }
  }
  return count;
}

/** Without the permission admin, a client does not see the digests of passwords. */
function shownAcl({ acl }: TreeNode, { identities, isSuper }: Reader): Acl {
  if (isSuper || allows(acl, identities, PERMISSION.ADMIN)) return acl;
  return acl.map(([permissions, scheme, id]) => [
    permissions,
    scheme,
    scheme === "digest" ? id.replace(/:.*/s, ":x") : id,
  ]);
}

/** Finds the node of a read and sets its watch. Returns an error code if the read fails. */
function lookUp({ store, endings, reader, watches }: Reading, { op, path, watch }: PathRead): TreeNode | number {
  const node = shownNode(store, { endings }, nodeAt(store, path));
  if (op === OP.EXISTS) {
    if (path.includes("\0")) return ERROR.BAD_ARGUMENTS;
    if (watch) watches.add(reader, path, WATCH.DATA);
    return node ?? ERROR.NO_NODE;
  }
  if (node === undefined) return ERROR.NO_NODE;
  const permissions = op === OP.GET_ACL ? PERMISSION.READ | PERMISSION.ADMIN : PERMISSION.READ;
  if (!reader.isSuper && !allows(node.acl, reader.identities, permissions)) return ERROR.NO_AUTH;
  if (watch) watches.add(reader, path, op === OP.GET_DATA ? WATCH.DATA : WATCH.CHILDREN);
  return node;
}

function* writeNode(writer: JuteWriter, reading: Reading, op: number, node: TreeNode): Steps<JuteWriter> {
  const { store, reader } = reading;
  if (op === OP.GET_ALL_CHILDREN_NUMBER) return writer.int(yield* descendantsOf(reading, node));
  const gone = node.children === 0 ? 0 : yield* countGone(reading, childrenRange(node.path));
  const isGone = (name: string): boolean =>
    gone > 0 && endingOf(reading, (nodeNamed(store, name) as TreeNode).owner) !== undefined;
  if (op === OP.GET_DATA) {
    yield lengthOf(node.data ?? 0);
    writer.buffer(dataOf(store, node));
  }
  if (op === OP.GET_ACL) writer.acl(shownAcl(node, reader));
  if (op === OP.GET_CHILDREN || op === OP.GET_CHILDREN2)
    yield* writeList(writer, namesIn(store, NODES, childrenRange(node.path)), (name) =>
      isGone(name) ? undefined : (childIn(name) ?? childOf(pathNamed(store, name))),
    );
  return op === OP.GET_CHILDREN ? writer : writer.stat(statOf({ ...node, children: node.children - gone }));
}

function* multiRead(writer: JuteWriter, reading: Reading, parts: readonly PathRead[]): Steps<JuteWriter> {
  for (const part of parts) {
    const found = writer.length > MULTI_READ_BYTES_MAX ? ERROR.MARSHALLING_ERROR : lookUp(reading, part);
    if (typeof found === "number") failedPart(writer, found);
    else yield* writeNode(beginPart(writer, part.op), reading, part.op, found);
    yield 0;
  }
  return endParts(writer);
}

/** Sets the watches of a client that has reconnected. Those whose change it has missed fire at once. */
function* restoreWatches({ newestNode, reader, watches }: Reading, seenZxid: number, lists: WatchLists): Steps<void> {
  // These come first, because they cannot make up for a change between two turns.
  for (const path of lists.lasting) watches.add(reader, path, WATCH.LASTING);
  for (const path of lists.recursive) watches.add(reader, path, WATCH.RECURSIVE);
  function* restore(
    paths: readonly string[],
    kind: number,
    missed: (node?: TreeNode) => EventType | false,
  ): Steps<void> {
    for (const path of paths) {
      const event = missed(newestNode(path));
      if (event === false) watches.add(reader, path, kind);
      else reader.notify(event, path);
      yield 0;
    }
  }
  yield* restore(lists.data, WATCH.DATA, (node) =>
    node ? node.mzxid > seenZxid && EVENT.DATA_CHANGED : EVENT.DELETED,
  );
  yield* restore(lists.exists, WATCH.DATA, (node) => node !== undefined && EVENT.CREATED);
  yield* restore(lists.children, WATCH.CHILDREN, (node) =>
    node ? node.pzxid > seenZxid && EVENT.CHILDREN_CHANGED : EVENT.DELETED,
  );
}

function writeIdentities(writer: JuteWriter, identities: readonly Identity[]): JuteWriter {
  writer.int(identities.length);
  for (const [scheme, id] of identities)
    writer.string(scheme).string(scheme === "digest" ? id.replace(/:.*/s, "") : id);
  return writer;
}

/** @throws RangeError if the gateway has no room for a watch. */
export function* answerLocally(reading: Reading, xid: number, body: Local): Steps<JuteWriter> {
  const { store, zxid, reader, watches } = reading;
  switch (body.kind) {
    case "read": {
      const found = lookUp(reading, body);
      return typeof found === "number"
        ? reply(xid, zxid, found)
        : yield* writeNode(reply(xid, zxid), reading, body.op, found);
    }
    case "multi-read":
      return yield* multiRead(reply(xid, zxid), reading, body.parts);
    case "add-watch": {
      const kind = ADDED[body.mode];
      if (kind === undefined) return reply(xid, zxid, ERROR.MARSHALLING_ERROR);
      watches.add(reader, body.path, kind);
      return reply(xid, zxid).int(ERROR.OK);
    }
    case "check-watches":
    case "remove-watches": {
      const kinds = NAMED[body.mode];
      if (kinds === undefined) return reply(xid, zxid, ERROR.MARSHALLING_ERROR);
      if (!watches.has(reader, body.path, kinds)) return reply(xid, zxid, ERROR.NO_WATCHER);
      if (body.kind === "remove-watches") watches.remove(reader, body.path, kinds);
      return reply(xid, zxid);
    }
    case "set-watches":
      yield* restoreWatches(reading, body.zxid, body.lists);
      return reply(xid, zxid);
    case "ephemerals": {
      const prefix = body.prefix.trim();
      return yield* writeList(reply(xid, zxid), attachedNames(store, reader.session), (name) => {
        const path = pathNamed(store, name);
        return path.startsWith(prefix) ? path : undefined;
      });
    }
    case "who-am-i":
      return writeIdentities(reply(xid, zxid), reader.identities);
    case "ping":
      return reply(xid, zxid);
  }
}
