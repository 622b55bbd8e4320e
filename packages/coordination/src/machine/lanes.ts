/** From version 3 of a service's rules on, the jobs and the leases of each party wait in a lane of their own. */
import { createHash } from "node:crypto";
import type { AppStore } from "@narses/core";
import { behavioursOf } from "./behaviours.ts";
import { WeighingStore } from "./effort.ts";

export const LANE_DIGITS = 24;

export const laneOf = (owner = ""): string => createHash("sha256").update(owner).digest("hex").slice(0, LANE_DIGITS);

/** Other applications use leases too, and their versions mean something else. Only a service weighs its store. */
export const hasLanes = (context: { readonly store: AppStore; readonly version?: number }): boolean =>
  behavioursOf(context).hasLanes && context.store instanceof WeighingStore;
