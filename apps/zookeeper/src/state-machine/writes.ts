/** Executes the writes of a session. The checks run in ZooKeeper's order, so the same error wins. */
import type { Signer } from "@narses/coordination/machine";
import { storedAcl, allows } from "./acl.ts";
import type { Behaviours } from "./behaviours.ts";
import { busy, endingOf } from "./endings.ts";
import { isShared, mayChange, mayCreate, withLastingAncestor } from "./grants.ts";
import { addNode, blankNode, nodeAt, removeNode, saveNode, sizeOf, statOf, storeData, type TreeNode } from "./nodes.ts";
import type { Context, Create, Part, Write } from "./operations.ts";
import { childOf, isValidPath, parentOf } from "./paths.ts";
import { asQueue, jumpsQueue } from "./queues.ts";
import { ERROR, EVENT, PERMISSION, type Identity } from "./vocabulary.ts";
import { allOrNothing, type Answer, type Work } from "./work.ts";

/** The longest lifetime of a TTL node in milliseconds, as in ZooKeeper. A longer one fails with "bad arguments". */
const TTL_MS_MAX: number = 2 ** 40 - 1;

/** The nodes that every tree has, and that cannot be deleted. */
export const BUILT_IN: readonly string[] = ["/", "/zookeeper", "/zookeeper/config", "/zookeeper/quota"];

export interface Writer {
  readonly session: string;
  readonly identities: readonly Identity[];
  /** The super user passes every ACL, but not the grants. */
  readonly isSuper: boolean;
  readonly signer: Signer;
  readonly does: Behaviours;
  readonly charge: Context["charge"];
}

/** The kinds of nodes, by the flags of a create. */
const MODES: readonly { readonly kind: "persistent" | "ephemeral" | "container" | "ttl"; isSequential?: true }[] = [
  { kind: "persistent" },
  { kind: "ephemeral" },
  { kind: "persistent", isSequential: true },
  { kind: "ephemeral", isSequential: true },
  { kind: "container" },
  { kind: "ttl" },
  { kind: "ttl", isSequential: true },
];

const failure = (error: number): Answer => ({ error });
const hasParent = (path: string): boolean => path.includes("/") && !path.includes("\0");
const exceedsQuota = ({ meta }: Work, added: number): boolean => added > 0 && meta.bytes + added > meta.quotaBytes;

/** Returns the node, or the error if it is missing, forbidden or has another version. */
function reach(
  node: TreeNode | undefined,
  { identities, isSuper, charge }: Writer,
  {
    permission,
    version = -1,
    field = "version",
  }: { permission: number; version?: number; field?: "version" | "aversion" },
): TreeNode | number {
  if (node === undefined) return ERROR.NO_NODE;
  // The store does not see this work, and in a multi it does not even see most reads.
  charge?.(node.acl.length * (1 + identities.length));
  if (!isSuper && !allows(node.acl, identities, permission)) return ERROR.NO_AUTH;
  return version === -1 || version === node[field] ? node : ERROR.BAD_VERSION;
}

/** The counter has 32 bits, and is printed with ten characters also after it has wrapped. */
function sequenceNumber(creates: number): string {
  const number = creates | 0;
  return number < 0 ? `-${String(-number).padStart(9, "0")}` : String(number).padStart(10, "0");
}

function create(work: Work, writer: Writer, request: Create): Answer {
  const { store, meta, time } = work;
  const { data, ttl } = request;
  const mode = MODES[request.flags];
  const isTtlRight = mode?.kind === "ttl" ? ttl > 0 && ttl <= TTL_MS_MAX : ttl < 0;
  if (mode === undefined || !isTtlRight || !hasParent(request.path)) return failure(ERROR.BAD_ARGUMENTS);
  const acl = storedAcl(request.acl, writer.identities);
  if (acl === undefined) return failure(ERROR.INVALID_ACL);
  const parent = reach(nodeAt(store, parentOf(request.path)), writer, { permission: PERMISSION.CREATE });
  if (typeof parent === "number") return failure(parent);
  const number = mode.isSequential === true ? sequenceNumber(parent.creates) : undefined;
  const path = request.path + (number ?? "");
  if (!isValidPath(path)) return failure(ERROR.BAD_ARGUMENTS);
  const existing = nodeAt(store, path);
  // A sequential name was not known when the marked nodes of this write were removed.
  if (existing !== undefined && endingOf(meta, existing.owner) !== undefined) throw busy();
  if (existing !== undefined) return failure(ERROR.NODE_EXISTS);
  // This comes late, because clients create every ancestor of their path and expect "node exists".
  if (!mayCreate(writer.signer, path, request)) return failure(ERROR.NO_AUTH);
  const isContested = writer.does.guardsQueues && isShared(writer.signer, parent.path);
  if (isContested && jumpsQueue(parent, childOf(path), number)) return failure(ERROR.NO_AUTH);
  if (parent.owner !== "") return failure(ERROR.NO_CHILDREN_FOR_EPHEMERALS);
  if (exceedsQuota(work, sizeOf({ path, data, acl }))) return failure(ERROR.QUOTA_EXCEEDED);
  const blank = blankNode(path, acl, meta.zxid, time);
  const lifetimes = { persistent: null, ephemeral: null, container: "container", ttl } as const;
  const owner = mode.kind === "ephemeral" ? writer.session : "";
  const node: TreeNode = { ...blank, data: storeData(work, blank, data), owner, lifetime: lifetimes[mode.kind] };
  const joinsQueue = isContested && owner !== "" && number !== undefined;
  addNode(work, node, joinsQueue ? asQueue(parent, request.path) : parent);
  return { error: ERROR.OK, path, stat: statOf(node) };
}

function remove(work: Work, writer: Writer, path: string, version: number): Answer {
  if (!hasParent(path) || BUILT_IN.includes(path)) return failure(ERROR.BAD_ARGUMENTS);
  const parent = reach(nodeAt(work.store, parentOf(path)), writer, { permission: PERMISSION.DELETE });
  if (typeof parent === "number") return failure(parent);
  const node = nodeAt(work.store, path);
  if (node === undefined) return failure(ERROR.NO_NODE);
  const isGranted = mayChange(work.store, writer.signer, node);
  if (version !== -1 && version !== node.version) return failure(ERROR.BAD_VERSION);
  if (node.children > 0) return failure(ERROR.NOT_EMPTY);
  // This comes last, so that a client that has lost a race gets the answer that it expects.
  if (!isGranted) return failure(ERROR.NO_AUTH);
  removeNode(work, node);
  return { error: ERROR.OK };
}

function setData(work: Work, writer: Writer, { path, data, version }: Part & { type: "set-data" }): Answer {
  const { store, meta, time, notes } = work;
  const old = reach(nodeAt(store, path), writer, { permission: PERMISSION.WRITE, version });
  if (typeof old === "number") return failure(old);
  if (!mayChange(store, writer.signer, old)) return failure(ERROR.NO_AUTH);
  if (exceedsQuota(work, sizeOf({ ...old, data }) - sizeOf(old))) return failure(ERROR.QUOTA_EXCEEDED);
  const changes = { data: storeData(work, old, data), version: (old.version + 1) | 0, mzxid: meta.zxid, mtime: time };
  const node = { ...old, ...changes };
  saveNode(work, node, old);
  notes.push({ type: "change", event: EVENT.DATA_CHANGED, path, acl: node.acl });
  return { error: ERROR.OK, stat: statOf(node) };
}

function setAcl(work: Work, writer: Writer, { path, version, acl: requested }: Part & { type: "set-acl" }): Answer {
  const acl = storedAcl(requested, writer.identities);
  if (acl === undefined) return failure(ERROR.INVALID_ACL);
  const old = reach(nodeAt(work.store, path), writer, { permission: PERMISSION.ADMIN, version, field: "aversion" });
  if (typeof old === "number") return failure(old);
  if (!mayChange(work.store, writer.signer, old)) return failure(ERROR.NO_AUTH);
  if (exceedsQuota(work, sizeOf({ ...old, acl }) - sizeOf(old))) return failure(ERROR.QUOTA_EXCEEDED);
  const node = { ...old, acl, aversion: (old.aversion + 1) | 0 };
  saveNode(work, node, old);
  return { error: ERROR.OK, stat: statOf(node) };
}

/** A part that fails has written nothing. */
function executePart(work: Work, writer: Writer, part: Part): Answer {
  if ("acl" in part) writer.charge?.(part.acl.length * (1 + writer.identities.length));
  if (part.type === "create")
    return create(work, writer, writer.does.makesAncestorsLast ? withLastingAncestor(writer.signer, part) : part);
  if (part.type === "delete") return remove(work, writer, part.path, part.version);
  if (!isValidPath(part.path)) return failure(ERROR.BAD_ARGUMENTS);
  if (part.type === "set-data") return setData(work, writer, part);
  if (part.type === "set-acl") return setAcl(work, writer, part);
  const node = reach(nodeAt(work.store, part.path), writer, { permission: PERMISSION.READ, version: part.version });
  return { error: typeof node === "number" ? node : ERROR.OK };
}

/** If a part fails, the parts before it report no error, and those after it a fixed one. */
function executeMulti(work: Work, writer: Writer, parts: readonly Part[]): Answer {
  const answers: Answer[] = [];
  let error: number = ERROR.OK;
  allOrNothing(work, (draft) => {
    for (const part of parts) {
      const answer = error === ERROR.OK ? executePart(draft, writer, part) : failure(ERROR.RUNTIME_INCONSISTENCY);
      if (error === ERROR.OK) error = answer.error;
      answers.push(answer);
    }
    return error === ERROR.OK;
  });
  return { error, parts: answers };
}

export function execute(work: Work, writer: Writer, write: Write): Answer {
  work.meta.zxid++;
  return write.type === "multi" ? executeMulti(work, writer, write.parts) : executePart(work, writer, write);
}
