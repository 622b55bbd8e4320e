/** A worker's job in the Twins enumeration. It covers all scenarios that have the same first leader. */
import process from "node:process";
import { type Enumeration, type EnumerationOptions, enumerateTwins, type TwinsProgress } from "./enumerate.ts";

export type TwinsJob = Omit<EnumerationOptions, "onProgress">;

export interface TwinsAnswer extends Enumeration {
  readonly cpuMs: number;
}

export function runTwinsJob(job: TwinsJob, onProgress: (progress: TwinsProgress) => void): TwinsAnswer {
  const before = process.cpuUsage();
  const enumeration = enumerateTwins({ ...job, onProgress });
  const { user, system } = process.cpuUsage(before);
  return { ...enumeration, cpuMs: (user + system) / 1000 };
}
