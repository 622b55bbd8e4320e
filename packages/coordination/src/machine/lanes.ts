/** From version 3 of a service's rules on, the jobs and the leases of each party wait in a lane of their own. */
import { createHash } from "node:crypto";
import type { AppStore } from "@narses/core";
import { WeighingStore } from "./effort.ts";

/** The version of a service's rules from which it has a backlog. */
export const BACKLOG_VERSION = 3;
export const LANE_DIGITS = 24;

export const laneOf = (owner = ""): string => createHash("sha256").update(owner).digest("hex").slice(0, LANE_DIGITS);

/** Other applications use leases too, and their versions mean something else. Only a service weighs its store. */
export const hasLanes = ({ store, version = 1 }: { readonly store: AppStore; readonly version?: number }): boolean =>
  version >= BACKLOG_VERSION && store instanceof WeighingStore;
