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

test("narses-ledger replays the blocks of rules 4, with grants, a recovery and a closed account", async () => {
  const report = await new Sample("names-1").json(
    "narses-ledger verify chain --dir ledger --data ledger/replica-0/data",
  );
  const stateRoot = "87d83bb0e0c101b26a40619424b1fa655ea5413de68ab3a17836b071e28460dc";
  expect(report).toMatchObject({ valid: true, head: { seq: 19, stateRoot } });
  expect(report).not.toHaveProperty("executed", false);
});
