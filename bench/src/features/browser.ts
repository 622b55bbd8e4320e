/** Runs a page in a real Chromium. The page asks this process for its next job, so no driver's time is counted. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import { basename, join } from "node:path";
import { text } from "node:stream/consumers";
import type { Stage } from "./stage.ts";

/** Each request for a job reports the outcome of the one before. */
const PAGE = `<!doctype html><script type="module">
import * as narses from "/client.js";
const ADD = { type: "add", amount: 1 };
let client, cluster, receipts;
const jobs = {
  async connect(url) {
    cluster = narses.parseClusterFile(await (await fetch("/cluster.json")).text());
    client = await narses.connectGateway({ url, cluster, key: narses.signingKeyFromSeed(narses.generateSeed()) });
  },
  async submitAtOnce(count) {
    receipts = await Promise.all(Array.from({ length: count }, async () => (await client.submit(ADD)).receipt));
  },
  verifyReceipts() {
    for (const receipt of receipts) narses.verifyReceiptBytes(narses.encodeReceipt(receipt, cluster), cluster);
  },
};
for (let problem = ""; ; ) {
  const [name, argument] = await (await fetch("/job", { method: "POST", body: problem })).json();
  problem = await Promise.try(jobs[name], argument).then(() => "", String);
}
</script>`;

/** The page reaches only loopback. Containers lack what the sandbox needs, and the page is our own. */
const FLAGS = [
  "--headless",
  "--no-sandbox",
  "--disable-gpu",
  "--no-proxy-server",
  "--disable-background-networking",
  "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
  "--user-data-dir=chromium",
];

export type Page = (job: "connect" | "submitAtOnce" | "verifyReceipts", argument?: unknown) => Promise<void>;

function fileOf(stage: Stage, url: string): readonly [type: string, content: string | Buffer] {
  if (url === "/cluster.json") return ["application/json", readFileSync(stage.path("cluster/cluster.json"))];
  if (!url.endsWith(".js")) return ["text/html", PAGE];
  return ["text/javascript", readFileSync(join(stage.release, "dist/browser", basename(url)))];
}

/** Opens the page from this port, and returns the function that runs a job in it. CHROMIUM may name the browser. */
export async function openPage(stage: Stage, port: number): Promise<Page> {
  let asked = Promise.withResolvers<readonly [problem: string, ServerResponse]>();
  const server = createServer((request, response) => {
    if (request.url === "/job") return void text(request).then((problem) => asked.resolve([problem, response]));
    const [type, content] = fileOf(stage, request.url ?? "");
    response.writeHead(200, { "content-type": type }).end(content);
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  stage.resources.defer(() => server.close().closeAllConnections());
  const chromium = stage.spawn(process.env["CHROMIUM"] ?? "chromium", [...FLAGS, `http://127.0.0.1:${port}/`]);
  await chromium.whileRunning(asked.promise);
  return async (job, argument) => {
    const [, response] = await asked.promise;
    asked = Promise.withResolvers();
    response.end(JSON.stringify([job, argument]));
    const [problem] = await chromium.whileRunning(asked.promise);
    if (problem !== "") throw new RangeError(`the page failed at ${job}: ${problem}`);
  };
}
