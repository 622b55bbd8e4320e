/** The replicated state machine of the Consul service. It writes, and gateways read from their mirrors. */
import { adoptState, budgetOf, defineServiceMachine, expireLeases, type Signer } from "@narses/coordination/machine";
import type { Application, AppStore } from "narses";
import { backlog } from "./backlog.ts";
import { behavioursOf } from "./behaviours.ts";
import { allow, deregister, register, report } from "./catalog.ts";
import { continueCleanUp, jobs } from "./history/earlier-endings.ts";
import { advanceEnding } from "./endings.ts";
import { TERMS } from "./grants.ts";
import { heartbeat, join, markDead } from "./heartbeats.ts";
import { purposes, type Purpose } from "./leases.ts";
import { operationSchema, type Context, type Operation, type Outcome } from "./operations.ts";
import { deleteQuery, putQuery } from "./queries.ts";
import { createSession, endLockDelay, endSession, isForeignSession, renewSessions } from "./sessions.ts";
import { transact, write, type Collector } from "./steps.ts";
import { advanceSweep, continueSweeps, rotateSweeps } from "./sweeps.ts";
import { denial, metaOf, QUOTA_BYTES_DEFAULT, saveMeta, type Meta, type Work } from "./work.ts";

export const DATACENTER_DEFAULT = "dc1";

/** The genesis value of a cluster. */
export interface ConsulGenesis {
  readonly datacenter?: string;
  /** The most bytes of all keys, values and registrations. */
  readonly quotaBytes?: number;
  /** The public key, in hex, of the first manager. */
  readonly manager?: string;
}

/** A gateway listens while its mirror executes operations. A listener must not touch the state or throw. */
export interface Listener {
  /** The operation may still be undone afterwards, so the topics are only hints. */
  onChange(topics: readonly string[]): void;
  /** Returns a collector if the transaction is the gateway's own. */
  collectorFor(ticket: string, sender: Uint8Array): Collector | undefined;
}

export interface ConsulApp extends Application<Operation, Outcome, unknown, Meta> {
  listen(listener: Listener): void;
}

function genesis(data: unknown, store: AppStore): void {
  const { datacenter = DATACENTER_DEFAULT, quotaBytes = QUOTA_BYTES_DEFAULT, manager } = (data ?? {}) as ConsulGenesis;
  const managers = manager === undefined ? [] : [manager];
  // Clients take the index 0 as "do not wait", so the first index is 1.
  const counters = { index: 1, floor: 1, bytes: 0, retired: 0, era: 0, leases: 0 };
  saveMeta(store, { datacenter, quotaBytes, managers, ...counters, sweeps: [], cluster: null });
}

function expire(work: Work): void {
  expireLeases(work.context, budgetOf(work.context, "expiry"), (lease) => {
    const { kind, subject } = purposes.get(work.store, lease) as Purpose;
    if (kind === "session") endSession(work, subject);
    else if (kind === "node") markDead(work, subject, lease);
    else endLockDelay(work, lease);
  });
}

function runJobs(work: Work): void {
  backlog.run(work.context, (job, spend) => {
    const isDone = job.type === "sweep" ? advanceSweep(work, job.era, spend) : advanceEnding(work, job, spend);
    return isDone ? undefined : job;
  });
}

/** After a restore, new changes get indexes above all that a client can have seen. */
function adopt({ meta, context }: Work, cluster: string): void {
  const index = adoptState(context, meta, cluster, meta.index);
  if (index === undefined) return;
  meta.index = index;
  if (behavioursOf(context).recordsRestoredIndex) meta.restoredIndex = index;
}

function dispatch(operation: Operation, work: Work, listener: Listener | undefined): Outcome {
  switch (operation.type) {
    case "write":
      return write(work, operation.step);
    case "renew":
      return renewSessions(work, operation);
    case "heartbeat":
      return heartbeat(work, operation);
    case "txn":
      transact(work, operation.steps, listener?.collectorFor(operation.ticket, work.context.publicKey));
      break;
    case "create-session":
      createSession(work, operation);
      break;
    case "destroy-session":
      if (isForeignSession(work, operation.id)) throw denial("the session belongs to another party");
      endSession(work, operation.id);
      break;
    case "join":
      join(work, operation);
      break;
    case "register":
      register(work, operation);
      break;
    case "report":
      report(work, operation);
      break;
    case "deregister":
      deregister(work, operation);
      break;
    case "put-query":
      putQuery(work, operation);
      break;
    case "delete-query":
      deleteQuery(work, operation.id);
      break;
    case "allow":
      allow(work, operation);
      break;
    case "adopt":
      adopt(work, operation.cluster);
      break;
    case "lease-tick":
      expire(work);
      break;
    case "clean-up":
      if (backlog.isDue(work.context)) runJobs(work);
      else continueCleanUp(work);
      break;
    case "sweep":
      continueSweeps(work);
      break;
  }
  return true;
}

export function createConsulApp(): ConsulApp {
  let listener: Listener | undefined;
  const app = defineServiceMachine<Operation, Outcome, Meta>({
    program: "narses-consul",
    operation: operationSchema,
    terms: TERMS,
    senders: {
      write: "party",
      txn: "party",
      "create-session": "party",
      "destroy-session": "party",
      renew: "party",
      join: "party",
      heartbeat: "party",
      register: "party",
      report: "party",
      deregister: "party",
      "put-query": { right: "queries" },
      "delete-query": { right: "queries" },
      allow: "nobody",
      "lease-tick": "nobody",
      "clean-up": "nobody",
      sweep: "nobody",
    },
    backlog,
    timers: { "clean-up": jobs, sweep: { operation: { type: "sweep" }, setAside: rotateSweeps } },
    deny: denial,
    genesis,
    apply(operation: Operation, context: Context, signer: Signer): Outcome {
      const { store } = context;
      const meta = metaOf(store);
      const work: Work = { context, signer, store, meta, index: meta.index + 1, topics: [], serviceBytes: 0 };
      const outcome = dispatch(operation, work, listener);
      saveMeta(store, meta);
      listener?.onChange(work.topics);
      return outcome;
    },
    metaOf,
    setQuota: (store, quotaBytes) => saveMeta(store, { ...metaOf(store), quotaBytes }),
    repair: (store, key) => saveMeta(store, { ...metaOf(store), managers: [key] }),
  });
  return {
    ...app,
    listen(given) {
      listener = given;
    },
  };
}
