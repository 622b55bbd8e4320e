/** Verifies links without the memory of the process, in which an earlier verdict could stand in for a check. */
import { epoch } from "@narses/core";
import { expect, test } from "vitest";
import { linkOf, own } from "../../execution/test/support/links.ts";
import { clusterOf } from "../../execution/test/support/members.ts";
import { createMembership } from "../src/cluster/membership.ts";
import { bytesOfLink, checkLink } from "../src/epochs/check-link.ts";

const founded = clusterOf(4);
const first = createMembership(founded);
const second = { ...founded, epoch: epoch(1) };
const failing = (check: string) => expect.objectContaining({ data: expect.objectContaining({ check }) });

test("a link needs exactly a quorum of signatures", async () => {
  expect(checkLink(await linkOf(first, 8, second, own(0, 1, 2)), first).start.seq).toBe(8);
  for (const signers of [own(0, 1), own(0, 1, 2, 3)]) {
    const link = await linkOf(first, 8, second, signers);
    expect(() => checkLink(link, first)).toThrow(failing("checkpoint-count"));
  }
});

test("bytes or a text that are no link are refused", () => {
  expect(() => checkLink(Uint8Array.of(1, 2, 3), first)).toThrow(failing("encoding"));
  expect(() => bytesOfLink("!")).toThrow(failing("encoding"));
});

test.each([
  ["names an earlier block as the end", { from: 4 }],
  ["names a later epoch", { config: { ...founded, epoch: epoch(2) } }],
])("a link whose record %s is refused", async (_, record) => {
  const link = await linkOf(first, 8, second, own(0, 1, 2), record);
  expect(() => checkLink(link, first)).toThrow(failing("sequence"));
});

test("a malformed record is refused as invalid, and an unreadable configuration as that", async () => {
  const malformed = await linkOf(first, 8, second, own(0, 1, 2), { firstView: -1 });
  expect(() => checkLink(malformed, first)).toThrow(failing("value-encoding"));
  const unreadable = await linkOf(first, 8, second, own(0, 1, 2), { config: { ...second, version: 2 } });
  expect(() => checkLink(unreadable, first)).toThrow(expect.objectContaining({ code: "CONFIG_INVALID" }));
});
