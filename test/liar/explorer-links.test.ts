/** A gateway cannot bring retired keys back by giving the explorer an older or a forked cluster file. */
import { Epochs } from "@narses/client";
import { epoch, type ClusterConfig } from "@narses/core";
import { expect, test } from "vitest";
import { withRememberedLinks } from "../../apps/ledger/explorer/known-links.ts";
import { linkOf, own } from "../../packages/execution/test/support/links.ts";
import { clusterOf } from "../../packages/execution/test/support/members.ts";

const founded = clusterOf(4);

async function fileEndingAt(slot: number): Promise<ClusterConfig> {
  const epochs = new Epochs(founded);
  epochs.add(await linkOf(epochs.first, slot, { ...founded, epoch: epoch(1) }, own(0, 1, 2)));
  return epochs.file;
}

test("the explorer keeps the links that it has verified, and refuses a fork", async () => {
  const stored = new Map<string, string>();
  const memory = {
    getItem: (key: string): string | null => stored.get(key) ?? null,
    setItem: (key: string, value: string): void => void stored.set(key, value),
  };
  const updated = await fileEndingAt(24);
  expect(withRememberedLinks(founded, memory)).toEqual(founded);
  expect(withRememberedLinks(updated, memory)).toEqual(updated);
  expect(withRememberedLinks(founded, memory)).toEqual(updated);
  expect(withRememberedLinks(await fileEndingAt(32), memory)).toContain("have signed two ends");
});
