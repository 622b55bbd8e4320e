/** Tests what a blocking query sees of a session whose keys no job has reached yet. */
import { expect, test } from "vitest";
import { useTinySteps } from "../../../../test/support/services/tiny-steps.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { backlog } from "../../src/state-machine/backlog.ts";
import { startInProcess } from "../support/in-process.ts";

test("the end of a session wakes the queries for all its keys at once", async () => {
  useTinySteps(backlog, undefined, 3_600_000);
  const api = await startInProcess();
  const { ID } = (await api.call("PUT", "session/create", '{"Behavior":"delete"}')).json;
  for (const key of ["a", "b", "c", "d/1"]) await api.call("PUT", `kv/${key}?acquire=${ID}`, "");
  const [{ ModifyIndex }] = (await api.get("kv/d/1")).json;
  const queries = [api.get(`kv/d/1?index=${ModifyIndex}`), api.get(`kv/d/?recurse&index=${ModifyIndex}`)];
  const metrics = async () => (await fetch(`http://${api.address}/metrics`)).text();
  await eventually(async () => expect(await metrics()).toContain("narses_gateway_watches 2\n"));
  await api.call("PUT", `session/destroy/${ID}`);
  expect(await Promise.all(queries)).toMatchObject([{ status: 404 }, { status: 404 }]);
  expect(await metrics()).toContain("narses_gateway_backlog_jobs 1\n");
});
