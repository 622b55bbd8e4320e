/** Executes stored blocks with approvals and grants again. Their results and states must never change. */
import { expect, test } from "vitest";
import { Sample } from "./sample.ts";

test.each([
  ["narses-ledger", "ledger", "ledger/replica-0/data", 19],
  ["narses-etcd", "acme", "acme/data", 13],
])("%s replays the blocks in which parties changed their rights", async (program, directory, data, seq) => {
  const report = await new Sample("rights-1").json(`${program} verify chain --dir ${directory} --data ${data}`);
  expect(report).toMatchObject({ valid: true, head: { seq } });
  expect(report).not.toHaveProperty("executed", false);
});
