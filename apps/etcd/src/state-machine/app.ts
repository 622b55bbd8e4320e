/** The replicated state machine of the etcd service. It writes, and gateways read from their mirrors. */
import { defineServiceMachine, renewLeases, type Signer } from "@narses/coordination/machine";
import type { Application } from "narses";
import { changeAuth, resetRoot } from "./auth.ts";
import { backlog } from "./backlog.ts";
import { advanceSweep, compact, skipRecord, sweep } from "./compaction.ts";
import { advanceDeletion } from "./deletion.ts";
import { continueDeletion, mustWait } from "./history/earlier-deletion.ts";
import { TERMS } from "./grants.ts";
import { expire, grant, revoke } from "./leases.ts";
import { emptyMeta, metaOf, QUOTA_BYTES_DEFAULT, saveMeta, type Meta } from "./meta.ts";
import { adopt, importPart } from "./moving-in.ts";
import { earlierOperationSchema, operationSchema, type Context, type Operation, type Outcome } from "./operations.ts";
import { checkRoot } from "./permissions.ts";
import { refusal } from "./refusals.ts";
import { write } from "./write.ts";

/** The genesis value of a cluster. */
export interface EtcdGenesis {
  /** The most bytes of keys, values and history. */
  readonly quotaBytes?: number;
}

const WAITS_FOR_IMPORT: ReadonlySet<Operation["type"]> = new Set(["write", "grant", "revoke", "adopt", "compact"]);

function runJobs(context: Context, meta: Meta): void {
  const { store } = context;
  backlog.run(context, (job, spend) =>
    "sweepTo" in job ? advanceSweep(store, meta, job, spend) : advanceDeletion(store, meta, job, spend),
  );
}

/** Returns undefined if the store's revision is the whole outcome. */
function dispatch(operation: Operation, context: Context, meta: Meta, signer: Signer): Outcome | undefined {
  switch (operation.type) {
    case "write":
      return write(context, meta, operation, signer);
    case "grant":
      return grant(context, meta, operation, signer);
    case "revoke":
      return revoke(context, meta, operation, signer);
    case "renew":
      return { revision: meta.revision, lifetimes: renewLeases(context, operation.ids, operation.sentAt, signer) };
    case "import-begin":
    case "import-leases":
    case "import-keys":
    case "import-end":
      return importPart(context, meta, operation, signer.owner);
    case "compact":
      checkRoot(context.store, operation.caller);
      compact(context, meta, operation.revision);
      break;
    case "alarm":
      checkRoot(context.store, operation.caller);
      meta.hasNoSpace = operation.isRaised;
      break;
    case "auth":
      changeAuth(context.store, operation);
      break;
    case "adopt":
      adopt(context, meta, operation.cluster);
      break;
    case "lease-tick":
      expire(context, meta);
      break;
    case "continue-deletion":
      if (backlog.isDue(context)) runJobs(context, meta);
      else continueDeletion(context, meta);
      break;
    case "sweep":
      sweep(context, meta);
      break;
  }
  return undefined;
}

export const etcdApp: Application<Operation, Outcome, unknown, Meta> = defineServiceMachine<Operation, Outcome, Meta>({
  program: "narses-etcd",
  operation: operationSchema,
  earlierOperation: earlierOperationSchema,
  terms: TERMS,
  senders: {
    write: "party",
    grant: "party",
    revoke: "party",
    renew: "party",
    auth: { right: "users" },
    compact: { right: "compact" },
    alarm: { right: "alarm" },
    "import-begin": { right: "import" },
    "import-leases": { right: "import" },
    "import-keys": { right: "import" },
    "import-end": { right: "import" },
    "lease-tick": "nobody",
    "continue-deletion": "nobody",
    sweep: "nobody",
  },
  backlog,
  timers: {
    // A revision is whole or nothing, so no key of a deletion can be set aside.
    deletion: { operation: { type: "continue-deletion" } },
    sweep: { operation: { type: "sweep" }, setAside: skipRecord },
  },
  // Clients match on etcd's exact text, so it cannot give the reason.
  deny: () => refusal("PERMISSION_DENIED"),
  genesis(data, store) {
    saveMeta(store, emptyMeta((data as EtcdGenesis | null | undefined)?.quotaBytes ?? QUOTA_BYTES_DEFAULT));
  },
  apply(operation: Operation, context: Context, signer: Signer): Outcome {
    const meta = metaOf(context.store);
    if (meta.importing !== null && WAITS_FOR_IMPORT.has(operation.type)) throw refusal("IMPORTING");
    if (mustWait(context.store, meta, operation)) throw refusal("BUSY");
    const outcome = dispatch(operation, context, meta, signer);
    saveMeta(context.store, meta);
    return outcome ?? { revision: meta.revision };
  },
  metaOf,
  repair: resetRoot,
  setQuota(store, quotaBytes) {
    const meta = metaOf(store);
    saveMeta(store, { ...meta, quotaBytes, hasNoSpace: meta.hasNoSpace && meta.bytes >= quotaBytes });
  },
});
