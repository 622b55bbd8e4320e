/** A cluster of one replica with a small application, and gateways and pages in front of it, all in this process. */
import { writeFileSync } from "node:fs";
import { connectGateway, type LiveAnswer } from "@narses/client";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { expect, onTestFinished } from "vitest";
import { LogSite, type Served } from "../../packages/cli/test/gateway-site.ts";
import { eventually } from "../support/wait.ts";

/** `add` and `total` are those of the manual's counter. A question with `size` has an answer of about that length. */
export const APP = `export const app = {
  version: 2,
  oldestVersion: 1,
  upgrade() {},
  apply({ key = "total", amount }, { store, emit }) {
    const total = (store.get(key) ?? 0) + amount;
    store.put(key, total);
    emit({ key, total });
    return total;
  },
  query({ key = "total", size }, { store }) {
    const total = store.get(key) ?? 0;
    return size === undefined ? total : "x".repeat(size) + total;
  },
};`;

export class WebSite extends LogSite {
  async open(): Promise<void> {
    writeFileSync(this.path("app.mjs"), APP);
    this.app = ((await import(this.path("app.mjs"))) as Pick<LogSite, "app">).app;
    await this.createCluster({ replicas: 1, appVersion: 1, parameters: { checkpointInterval: 64, logWindow: 128 } });
  }

  gateway(name: string, flags = ""): Promise<Served> {
    return this.serve(`--app @app.mjs --mirror --state @${name} ${flags}`);
  }
}

export async function post({ url }: Pick<Served, "url">, path: string, body: object, token = "none"): Promise<number> {
  const headers = { "content-type": "application/json", authorization: `Bearer ${token}` };
  const response = await fetch(url + path, { method: "POST", headers, body: JSON.stringify(body) });
  const answer = (await response.json()) as { result: number };
  expect(answer).toHaveProperty("result");
  return answer.result;
}

export async function openPage(url: string | readonly string[], clusterId: string, more: object = {}) {
  const client = await connectGateway({ url, clusterId, key: signingKeyFromSeed(generateSeed()), ...more });
  onTestFinished(() => client.close());
  const watch = (question: unknown) => {
    const seen: LiveAnswer[] = [];
    const stop = client.live(question, (answer) => seen.push(answer));
    const shows = (expected: object) => eventually(() => expect(seen.at(-1)).toMatchObject(expected));
    return { seen, stop, shows };
  };
  return { client, watch };
}
