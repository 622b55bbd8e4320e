/** Tests that large answers on a narrow link are awaited, and are not asked for again and again. */
import { quorums, replicaId } from "@narses/core";
import { hasher } from "@narses/crypto";
import { blockHash, encodePayload } from "@narses/wire";
import { describe, expect, test } from "vitest";
import { BlockFeed, type BlockFeedOptions } from "../src/blocks/block-feed.ts";
import type { FollowQuestion } from "../src/blocks/follow-call.ts";
import { Calls, type CallsOptions } from "../src/connection/calls.ts";
import type { Epochs } from "../src/epochs/epochs.ts";
import { Signal } from "../src/support/signal.ts";
import { blockAt } from "./support/empty-blocks.ts";
import { FakeTimers } from "./support/fake-timers.ts";

describe("a feed of blocks", () => {
  const ANSWERS = 10;
  const BLOCKS_PER_ANSWER = 100;

  /** Reads from replicas that each need `answerMs` for an answer with blocks. Block n is encoded as n bytes. */
  async function read(answerMs: readonly number[], liar?: number) {
    const timers = new FakeTimers();
    const codec = { decodeBlock: ({ length }: Uint8Array) => blockAt(length) };
    const current = { quorums: quorums(4), replyQuorum: 2, replicas: [0, 1, 2, 3], codec };
    const seen = { asked: 0, blocks: 0, blamed: new Set<number>() };
    const call: BlockFeedOptions["call"] = async (replica, _method, params) => {
      const { after, full } = params as FollowQuestion;
      const seqs = Array.from({ length: BLOCKS_PER_ANSWER }, (_, i) => after + 1 + i);
      const answer = { epoch: 0, head: 9_999, hashes: [], blocks: [] };
      if (!full) return { ...answer, hashes: seqs.map((seq) => blockHash(hasher, blockAt(seq).header)) };
      seen.asked++;
      await new Signal(timers).wait(answerMs[replica] ?? 0);
      return { ...answer, blocks: seqs.map((seq) => new Uint8Array(replica === liar ? 0 : seq)) };
    };
    const epochs = { current, at: () => current } as unknown as Epochs;
    const feed = new BlockFeed({ epochs, call, timers, onInvalid: (replica) => void seen.blamed.add(replica) }, 1, 0);
    const readAll = async (): Promise<void> => {
      for (; seen.blocks < ANSWERS * BLOCKS_PER_ANSWER; seen.blocks++) await feed.next(seen.blocks + 1);
    };
    void readAll();
    await timers.advance((ANSWERS + 1) * Math.max(...answerMs));
    return seen;
  }

  test.each([1_100, 8_600])("keeps the pace of a link that needs %i ms for an answer, with few copies", async (ms) => {
    const { asked, blocks } = await read([ms, ms, ms, ms]);
    expect(blocks).toBe(ANSWERS * BLOCKS_PER_ANSWER);
    expect(asked).toBeLessThanOrEqual(ANSWERS + 4);
  });

  test("blames a late wrong block on its sender, and not on the source that replaced it", async () => {
    const { blocks, blamed } = await read([150, 1_100, 1_100, 1_100], 0);
    expect([blocks, blamed]).toEqual([ANSWERS * BLOCKS_PER_ANSWER, new Set([0])]);
  });
});

describe("three calls whose answers arrive six seconds apart", () => {
  async function outcomes(
    method: string,
    params: object,
    order: readonly number[],
    replicas = 1,
  ): Promise<readonly string[]> {
    const timers = new FakeTimers();
    const membership = { codec: { encodeClient: () => Uint8Array.of(0) } };
    const calls = new Calls({
      membership,
      links: { send: () => true },
      timers,
      timeoutMs: 5_000,
    } as unknown as CallsOptions);
    const settled = Promise.allSettled(order.map((_, i) => calls.ask(replicaId(i % replicas), method, params, {})));
    for (const id of order) {
      await timers.advance(6_000);
      calls.onResult(replicaId((id - 1) % replicas), id, true, encodePayload(null));
    }
    return (await settled).map(({ status }) => status);
  }

  test.each([
    ["block", { seq: 1 }, "fulfilled"],
    ["snapshot", { part: "pages" }, "fulfilled"],
    ["snapshot", { part: "head" }, "rejected"],
    ["status", {}, "rejected"],
  ])("for %s %j are %s", async (method, params, outcome) => {
    expect(await outcomes(method, params, [1, 2, 3])).toEqual([outcome, outcome, outcome]);
  });

  test("are all awaited if three donors of a snapshot share the link", async () => {
    expect(await outcomes("snapshot", { part: "pages" }, [1, 2, 3], 3)).not.toContain("rejected");
  });

  test("do not let a replica put off the first block by sending later ones", async () => {
    expect(await outcomes("block", { seq: 1 }, [2, 3, 1])).toEqual(["rejected", "fulfilled", "fulfilled"]);
  });
});
