/** The replicated state machine of the ZooKeeper service. */
import { adoptState, defineServiceMachine, renewLeases, type Signer } from "@narses/coordination/machine";
import { AppRejection, type Application } from "narses";
import { isSuper } from "./acl.ts";
import { backlog } from "./backlog.ts";
import { behavioursOf } from "./behaviours.ts";
import { keepDataApart, moveData, removeDiscarded } from "./data-jobs.ts";
import { advanceEnding, settleFor } from "./endings.ts";
import { TERMS } from "./grants.ts";
import { beginImport, importNode, plantTree } from "./moving-in.ts";
import { operationSchema, type Context, type Operation, type OperationOf, type Outcome } from "./operations.ts";
import { planReaping, postponeReaping, reap } from "./reaper.ts";
import { checkAttachment, cleanUps, close, continueCleanUp, expire, open, resume } from "./sessions.ts";
import { ERROR } from "./vocabulary.ts";
import { metaOf, QUOTA_BYTES_DEFAULT, saveMeta, type Meta, type Note, type Work } from "./work.ts";
import { execute } from "./writes.ts";

/** The genesis value of a cluster. */
export interface ZooKeeperGenesis {
  /** The most bytes of all nodes. */
  readonly quotaBytes?: number;
}

/**
 * Receives the notes of each operation while it executes, and must not touch the state. `number` counts the operations
 * that have taken effect. An operation can still be undone afterwards, and then the next one has the same number.
 */
export type NoteListener = (number: number, notes: readonly Note[]) => void;

export interface ZooKeeperApp extends Application<Operation, Outcome, unknown, Meta> {
  /** Only a gateway listens, on the instance that its mirror runs. */
  listen(listener: NoteListener): void;
}

function write(context: Context, work: Work, operation: OperationOf<"write">, signer: Signer): void {
  const { session, generation, identities } = operation;
  checkAttachment(work, operation, signer);
  settleFor(context, work, operation.writes);
  const { charge } = context;
  const does = behavioursOf(context);
  const writer = { session, identities, isSuper: isSuper(work.meta.superDigest, identities), signer, charge, does };
  for (const own of operation.writes) {
    const answer = execute(work, writer, own);
    work.notes.push({ type: "answer", session, generation, zxid: work.meta.zxid, answer });
  }
}

function runJobs(context: Context, work: Work): void {
  backlog.run(context, (job, spend) => {
    if (job.type === "move-data") return moveData(context, work, job.from, spend);
    const isDone =
      job.type === "ending" ? advanceEnding(context, work, job.session, spend) : removeDiscarded(context, spend);
    return isDone ? undefined : job;
  });
}

function checkImporting({ meta }: Work, isExpected: boolean): void {
  if (meta.isImporting === isExpected) return;
  if (isExpected) throw new AppRejection("NOT_IMPORTING", "no import is in progress");
  throw new AppRejection("IMPORTING", "an import is in progress; finish it with narses-zookeeper import");
}

function dispatch(
  operation: Operation,
  context: Context,
  work: Work,
  signer: Signer,
): Omit<Outcome, "zxid"> | undefined {
  switch (operation.type) {
    case "open":
      checkImporting(work, false);
      return { generation: open(context, work, operation, signer) };
    case "resume": {
      const generation = resume(context, work, operation, signer);
      return generation === undefined ? undefined : { generation };
    }
    case "renew":
      return { lifetimes: renewLeases(context, operation.ids, operation.sentAt, signer) };
    case "import-nodes": {
      checkImporting(work, true);
      const errors = operation.nodes.map((node, index) => [index, importNode(work, node, context)] as const);
      return { skipped: errors.filter(([, error]) => error !== ERROR.OK) };
    }
    case "import-begin":
      beginImport(work);
      break;
    case "import-end":
      checkImporting(work, true);
      work.meta.isImporting = false;
      work.meta.zxid = Math.max(work.meta.zxid, operation.zxid) + 1;
      break;
    case "write":
      write(context, work, operation, signer);
      break;
    case "close":
      checkAttachment(work, operation, signer);
      close(context, work, operation.session);
      break;
    case "adopt":
      work.meta.zxid = adoptState(context, work.meta, operation.cluster, work.meta.zxid) ?? work.meta.zxid;
      break;
    case "lease-tick":
      expire(context, work);
      break;
    case "clean-up":
      if (backlog.isDue(context)) runJobs(context, work);
      else continueCleanUp(context, work);
      break;
    case "reap":
      reap(context, work);
      break;
  }
  return undefined;
}

export function createZooKeeperApp(): ZooKeeperApp {
  let listener: NoteListener | undefined;
  const app = defineServiceMachine<Operation, Outcome, Meta>({
    program: "narses-zookeeper",
    operation: operationSchema,
    terms: TERMS,
    senders: {
      open: "party",
      resume: "party",
      renew: "party",
      close: "party",
      write: "party",
      "import-begin": { right: "import" },
      "import-nodes": { right: "import" },
      "import-end": { right: "import" },
      "lease-tick": "nobody",
      "clean-up": "nobody",
      reap: "nobody",
    },
    backlog,
    timers: { "clean-up": cleanUps, reap: { operation: { type: "reap" }, setAside: postponeReaping } },
    deny: (reason) => new AppRejection("NO_AUTH", reason),
    genesis: (data, store) =>
      plantTree(store, (data as ZooKeeperGenesis | null | undefined)?.quotaBytes ?? QUOTA_BYTES_DEFAULT),
    apply(operation: Operation, context: Context, signer: Signer): Outcome {
      const { store, time } = context;
      const work: Work = { store, meta: metaOf(store), notes: [], time };
      const { discards } = work.meta;
      keepDataApart(context, work);
      const outcome = dispatch(operation, context, work, signer);
      if (work.meta.discards !== discards) backlog.add(context, signer.owner, { type: "remove-discarded" });
      planReaping(context, work);
      work.meta.operations++;
      saveMeta(store, work.meta);
      listener?.(work.meta.operations, work.notes);
      return { ...outcome, zxid: work.meta.zxid };
    },
    metaOf,
    setQuota: (store, quotaBytes) => saveMeta(store, { ...metaOf(store), quotaBytes }),
    repair(store, superDigest) {
      const meta = metaOf(store);
      delete meta.superDigest;
      saveMeta(store, superDigest === "none" ? meta : { ...meta, superDigest });
    },
    powerIn: (store) =>
      metaOf(store).superDigest && "a super user passes every ACL; remove it with `grants plan --super-digest none`",
  });
  return {
    ...app,
    listen(given) {
      listener = given;
    },
  };
}
