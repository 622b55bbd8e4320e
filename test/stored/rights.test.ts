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

test.each([
  ["4, with grants and a recovery", "names-1", 19, "87d83bb0e0c101b26a40619424b1fa655ea5413de68ab3a17836b071e28460dc"],
  ["5, with orders and IBANs", "strict-1", 453, "c7ab1311c23ac6e4c37e0762d2be1d57ebbd22dce16ba7508dd120b70d37a28a"],
  ["6, with a manager", "managers-1", 438, "64e491869e38a940eba920ca2556187dac1213a7bf98c5f6060d5c0b028b7a45"],
])("narses-ledger replays the blocks of rules %s", async (_, sample, seq, stateRoot) => {
  const report = await new Sample(sample).json("narses-ledger verify chain --dir ledger --data ledger/replica-0/data");
  expect(report).toMatchObject({ valid: true, head: { seq, stateRoot } });
  expect(report).not.toHaveProperty("executed", false);
});
