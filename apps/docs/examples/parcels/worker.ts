import { setTimeout as delay } from "node:timers/promises";
import { follow, loadRules } from "narses";
import { app } from "./app.ts";
import type { Job } from "./outbox.ts";

const [cluster = "cluster.json", key = "client.key", party = "acme", insurer = "", rules] = process.argv.slice(2);
// A mirror answers without a block, so an idle worker adds nothing to the chain.
const mirror = await follow({
  cluster,
  key,
  app: rules === undefined ? app : ((await loadRules(rules)) as typeof app),
});

async function attempt(id: string, { request }: Job): Promise<void> {
  const response = await fetch(insurer, {
    method: "POST",
    headers: { "content-type": "application/json", "idempotency-key": id },
    body: JSON.stringify(request),
    signal: AbortSignal.timeout(30_000),
  });
  const { ok, status } = response;
  const answer = (await response.text()).slice(0, 1_000).toWellFormed();
  // This insurer refuses for good with 422. After any other error, the job stays open for the next round.
  if (!ok && status !== 422) throw new RangeError(`the insurer answered with the status ${status}`);
  await mirror.submit({ type: "settle", key: id, outcome: { status, answer } });
}

/** Tries the open jobs after the cursor, and returns the next cursor. A job that keeps failing blocks no other. */
async function workOnPage(after: string | null): Promise<string | null> {
  const { result: jobs } = await mirror.query({ type: "openJobs", party, after }, { consistency: "local" });
  await Promise.all(jobs.map(({ id, value }) => attempt(id, value).catch((error) => console.error(id, error))));
  return jobs.at(-1)?.cursor ?? null;
}

for (let after = await workOnPage(null); ; after = await workOnPage(after)) {
  if (after === null) await delay(1_000);
}
