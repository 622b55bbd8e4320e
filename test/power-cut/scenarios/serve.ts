/** `narses serve` with its journal of idempotency keys. The cluster keeps its power. */
import { join } from "node:path";
import { expect } from "vitest";
import { runCommandLine } from "../../../packages/cli/src/command-line.ts";
import { until } from "../../support/wait.ts";
import type { Scenario } from "../scenario.ts";
import { clusterIn, surroundWithCluster } from "./cluster.ts";
import { urlIn } from "./command.ts";

const KEYS_PER_START = 5;

interface Answered {
  readonly key: number;
  readonly answer: unknown;
}

function serveCommand(folder: string, disk: string): readonly string[] {
  return ["serve", `--dir=${clusterIn(folder)}`, `--state=${join(disk, "gateways/first")}`, "--listen=127.0.0.1:0"];
}

/** The answer lists all writes so far, so a second execution cannot give the same one. */
async function submit(url: string, key: number | string): Promise<unknown> {
  const headers = { "content-type": "application/json", "idempotency-key": String(key) };
  const response = await fetch(`${url}/submit`, { method: "POST", headers, body: "1" });
  const text = await response.text();
  expect(response.status, text).toBe(200);
  return JSON.parse(text);
}

async function whileServing(args: readonly string[], use: (url: string) => Promise<void>): Promise<void> {
  const stopping = new AbortController();
  let printed = "";
  let hasEnded = false;
  const stream = { write: (text: string) => (printed += text) };
  const surroundings = { stdout: stream, stderr: stream, env: {}, signal: stopping.signal };
  const serving = runCommandLine(args, surroundings).finally(() => (hasEnded = true));
  try {
    await until("the gateway to start", () => hasEnded || printed.includes("ready http"));
    await use(urlIn(printed));
  } finally {
    stopping.abort();
    await serving;
  }
}

export const serve: Scenario = {
  name: "serve",
  cuts: { sample: 8, full: 50 },
  controls: [{ without: /\.log$/, after: "answer", failure: /idempotency key 0 is forgotten/ }],
  surround: surroundWithCluster,
  async record(recording) {
    for (const first of [0, KEYS_PER_START]) {
      const { stdout } = await recording.start("narses", ...serveCommand(recording.folder, recording.disk));
      for (let key = first; key < first + KEYS_PER_START; key++)
        recording.acknowledge("answer", { key, answer: await submit(urlIn(stdout), key) });
      await recording.stop();
    }
  },
  check: ({ folder, disk, acknowledged }) =>
    whileServing(serveCommand(folder, disk), async (url) => {
      for (const { key, answer } of acknowledged<Answered>("answer"))
        expect(await submit(url, key), `the idempotency key ${key} is forgotten`).toEqual(answer);
      await submit(url, "after-the-cut");
    }),
};
