/** The jobs of the ZooKeeper service from version 3 of the rules on. */
import { defineBacklog, type Backlog } from "narses/coordination/machine";
import type { Operation } from "./operations.ts";

/** Removes the nodes of an ended session. */
export type Job = { readonly type: "ending"; readonly session: string };

export const backlog: Backlog<Job, Operation> = defineBacklog<Job, Operation>({ type: "clean-up" }, ["write"]);
