/** The jobs of the ZooKeeper service from version 3 of the rules on. */
import { defineBacklog, type Backlog } from "@narses/coordination/machine";
import type { Operation } from "./operations.ts";

export type Job =
  /** Removes the nodes of an ended session. */
  | { readonly type: "ending"; readonly session: string }
  /** Stores the data of older nodes apart, from this name on. */
  | { readonly type: "move-data"; readonly from: string }
  | { readonly type: "remove-discarded" };

export const backlog: Backlog<Job, Operation> = defineBacklog<Job, Operation>({ type: "clean-up" }, ["write"]);
