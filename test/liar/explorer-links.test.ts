/** A gateway cannot bring retired keys back by giving the explorer an older or a forked cluster file. */
import { Epochs } from "@narses/client";
import { epoch, type ClusterConfig } from "@narses/core";
import { expect, test } from "vitest";
import { withRememberedLinks } from "../../apps/ledger/explorer/known-links.ts";
import { chainOf, linkOf, own } from "../../packages/execution/test/support/links.ts";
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

test("the explorer opens a cluster whose links exceed a browser's storage, and still refuses an older or a forked file", async () => {
  const stored = new Map<string, string>();
  const memory = {
    getItem: (key: string): string | null => stored.get(key) ?? null,
    setItem(key: string, value: string): void {
      if (value.length > 5_000_000) throw new RangeError("the quota is exceeded");
      stored.set(key, value);
    },
  };
  const large = {
    ...founded,
    replicas: founded.replicas.map((each) => ({ ...each, addresses: ["/".repeat(50_000)] })),
  };
  const { file } = await chainOf(large, 20);
  expect((withRememberedLinks(file, memory) as ClusterConfig).links).toHaveLength(20);
  expect((withRememberedLinks(file, memory) as ClusterConfig).links).toHaveLength(20);

  const other = await chainOf(large, 19);
  expect(withRememberedLinks(other.file, memory)).toContain("lacks epoch 20");
  other.add(await linkOf(other.current, 800, { ...large, epoch: epoch(20) }, own(0, 1, 2)));
  expect(withRememberedLinks(other.file, memory)).toContain("lacks epoch 20");
});
