/** Describes what `bench features` times. A scene sets up clusters and files, and its features then run in order. */
import type { Stage } from "./stage.ts";

export interface Feature {
  readonly name: string;
  /** The interface that a user calls. A floor is no part of Narses, and has no row of its own. */
  readonly via: "library" | "command" | "HTTP" | "socket" | "browser" | "floor";
  /** The name of the feature in this scene that does the least for the same job. */
  readonly floor?: string;
  /** A short feature runs this often, and its median counts. */
  readonly runs?: number;
  /** The feature waits for a network, so its growth and its floor compare wall time instead of CPU time. */
  readonly waits?: true;
  /** Later features of the scene need what this one leaves behind, so `--only` does not skip it for them. */
  readonly isNeeded?: true;
  /** Work before each run, which is not measured. */
  readonly prepare?: (stage: Stage, size: number) => Promise<unknown>;
  readonly run: (stage: Stage, size: number) => Promise<unknown>;
}

export interface Scene {
  readonly name: string;
  /** The large size. The small one is a tenth of it. The features call it N. */
  readonly size: number;
  /** Says what N counts. */
  readonly input: string;
  readonly setUp: (stage: Stage, size: number) => Promise<unknown>;
  readonly features: readonly Feature[];
}

export const SHORT_RUNS = 5;

export const EMPTY_NODE: Feature = {
  name: "node -e 0",
  via: "floor",
  runs: SHORT_RUNS,
  run: (stage) => stage.node("--eval", "0"),
};

/** Makes `count` calls, each after the one before. */
export async function inTurn(count: number, call: (i: number) => Promise<unknown>): Promise<void> {
  for (let i = 0; i < count; i++) await call(i);
}

/** @throws RangeError unless the status is one of success. */
export async function request(url: string, method = "GET", body?: unknown): Promise<string> {
  const content = body === undefined ? {} : { body: JSON.stringify(body) };
  const response = await fetch(url, { method, headers: { "content-type": "application/json" }, ...content });
  const text = await response.text();
  if (!response.ok) throw new RangeError(`${method} ${url} failed with ${response.status}: ${text.slice(0, 300)}`);
  return text;
}

/** Returns the floor of `count(size)` requests in turn. */
export const bareHttp = (count: (size: number) => number): Feature => ({
  name: "bare node:http",
  via: "floor",
  prepare: async (stage) => stage.urls.set("bare", await stage.library.call("serveBare", await stage.freePort())),
  run: (stage, size) => inTurn(count(size), () => request(stage.url("bare"), "POST", { size })),
});
