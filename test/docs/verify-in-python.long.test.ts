/** Follows "Verify in another language" against a real gateway, and against one that lies. */
import { once } from "node:events";
import { cpSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { AppRejection, createCluster, silentLogger, startReplica, type Application } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { PYTHON } from "../proof-formats/reference-verifier.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { Child, type Ended } from "../support/processes.ts";
import { hasPrograms } from "../support/programs.ts";
import { root } from "./pages.ts";

const page = readFileSync(`${root}apps/docs/build/proofs.md`, "utf8");
const blockWith = (part: string): string =>
  [...page.matchAll(/^```\w+\n([^]*?)^```$/gm)].find(([, code]) => code?.includes(part))?.[1] ?? "false";

const app: Application = {
  apply(operation, { store }) {
    const total = Number(store.get("total") ?? 0) + (operation as { readonly amount: number }).amount;
    if (total < 0) throw new AppRejection("TOO_LITTLE", "the total would fall below zero");
    store.put("total", total);
    return { total };
  },
  query: (_, { store }) => ({ total: store.get("total") ?? 0 }),
};

/** Starts four replicas and `narses serve`, and returns the gateway's URL. */
async function startGateway(directory: string): Promise<string> {
  const [port = 0] = await reservePorts(5);
  const { homes } = await createCluster(join(directory, "cluster"), { port });
  const replicas = await Promise.all(homes.map((home) => startReplica({ home, app, logger: silentLogger })));
  onTestFinished(async () => void (await Promise.all(replicas.map((replica) => replica.stop()))));
  const serve = [`${root}packages/narses/bin/narses.js`, "serve", "--dir", "cluster", "--port", String(port + 4)];
  await new Child(process.execPath, [...serve, "--json"], { cwd: directory }).logOnFailure().printed(/"ready":true/);
  return `http://127.0.0.1:${port + 4}`;
}

/** Starts a server that gives this answer to every request, and returns its URL. */
async function startLiar(answer: object): Promise<string> {
  const server = createServer((request, response) => {
    request.resume().once("end", () => response.end(JSON.stringify(answer)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test.runIf(hasPrograms(PYTHON, "curl"))("a program in Python accepts only what its receipt proves", async () => {
  const directory = temporaryDirectory();
  cpSync(`${root}apps/docs/examples/verify`, join(directory, "verify"), { recursive: true });
  const gateway = await startGateway(directory);
  const env = { ...process.env, no_proxy: "127.0.0.1", NO_PROXY: "127.0.0.1" };
  const follow = (commands: string, url: string): Promise<Ended> => {
    const script = commands.replaceAll("http://127.0.0.1:7070", url).replaceAll("python3", PYTHON);
    return new Child("sh", ["-ec", script], { cwd: directory, env }).ended();
  };
  const submit = (amount: number, url: string): Promise<Ended> =>
    follow(blockWith("verify/submit.py").replace('"amount": 7', `"amount": ${amount}`), url);
  const failure = (reason: string): object => ({ status: 1, stdout: "", stderr: expect.stringContaining(reason) });

  const printed = await follow(blockWith("-o answer.json"), gateway);
  expect(printed).toMatchObject({ status: 0, stdout: expect.stringContaining(blockWith("line 1:")) });
  expect(await submit(7, gateway)).toMatchObject({ status: 0, stdout: '{"status": "ok", "value": {"total": 12}}\n' });
  const refused = await submit(-100, gateway);
  expect(refused.status).toBe(1);
  expect(JSON.parse(refused.stdout)).toMatchObject({ status: "rejected", code: "TOO_LITTLE" });

  // The gateway answers with the receipt of another operation, or with a false result beside the right receipt.
  const answer = JSON.parse(readFileSync(join(directory, "answer.json"), "utf8")) as { readonly receipt: string };
  const replaying = await startLiar({ ...answer, result: { total: 1_000 } });
  expect(await submit(7, replaying)).toMatchObject(failure("belongs to another operation"));
  expect(await submit(5, replaying)).toMatchObject({ stdout: '{"status": "ok", "value": {"total": 5}}\n' });
  expect(await follow(blockWith("-o answer.json"), replaying)).toMatchObject(failure("refused by F9"));

  // The gateway orders the operation as a question, which changes nothing.
  const asked = await fetch(`${gateway}/query?receipt=true`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: '{"type": "add", "amount": 7}',
  });
  const asking = await startLiar((await asked.json()) as object);
  expect(await submit(7, asking)).toMatchObject(failure("belongs to another operation"));

  // The gateway changes the amount in the receipt, or leaves the receipt out.
  const forged = Buffer.from(answer.receipt, "base64");
  forged[forged.lastIndexOf("amount") + "amount".length] = 7;
  expect(await submit(7, await startLiar({ receipt: forged.toString("base64") }))).toMatchObject(failure("by U8"));
  expect(await submit(7, await startLiar({ result: { total: 7 } }))).toMatchObject(failure("proves nothing"));
});
