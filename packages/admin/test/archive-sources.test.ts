/** Measures in counted time what a further replica costs the download of an archive. */
import { SourceRace, type Client } from "@narses/client";
import { expect, test } from "vitest";
import { bytesRepeated, rateKept, THIRD_DONORS, type DonorLinks } from "../../../test/support/donors.ts";
import { FakeTimers } from "../../client/test/support/fake-timers.ts";
import { quickestBlocks } from "../src/archive/quickest-blocks.ts";

const LAST = 1_500;
/** A block is known by its offset in this buffer. */
const BUFFER = new Uint8Array(LAST + 4_000);

async function download(links: DonorLinks): Promise<number> {
  const timers = new FakeTimers();
  const call: Client["call"] = (replica, _method, params) => {
    const { seq } = params as { seq: number };
    const block = BUFFER.subarray(seq, seq + 4_000);
    return new Promise((resolve) => {
      timers.set(links.send(replica, block.length, timers.now()), () => resolve(block));
    });
  };
  const race = new SourceRace([...links.donors.keys()], { timers, onFailure: () => expect.fail() });
  const range = { first: 1, last: LAST, signal: new AbortController().signal };
  const seqs: number[] = [];
  const ms = await timers.timeOf(async () => {
    for await (const { bytes } of quickestBlocks({ call } as Client, race, range)) seqs.push(bytes.byteOffset);
  });
  expect(seqs).toEqual(Array.from({ length: LAST }, (_, i) => i + 1));
  return ms;
}

test.each(THIRD_DONORS)("an archive keeps four fifths of its rate beside a replica that %s", async (_, third) => {
  expect(await rateKept(download, third)).toBeGreaterThanOrEqual(0.8);
});

test.each([2, 20])("an archive repeats few bytes on a shared link of %i Mbit/s", async (mbit) => {
  expect(await bytesRepeated(download, mbit)).toBeLessThan(0.1);
});
