/** Tests the order in which a queue gives out bulk frames and other frames. */
import { expect, test } from "vitest";
import { FrameReader } from "../src/framing/frame-reader.ts";
import { WriteQueue } from "../src/framing/write-queue.ts";
import { numbered, numberOf } from "./frames.ts";

function connection() {
  const queue = new WriteQueue(64 << 20);
  const reader = new FrameReader(1 << 20);
  const arrived: number[] = [];
  const write = (): unknown => reader.push(queue.take() ?? expect.fail(), 0, (frame) => arrived.push(numberOf(frame)));
  return { queue, arrived, write };
}

test("a frame overtakes the bulk frames that have not begun", () => {
  const { queue, arrived, write } = connection();
  for (const n of [1, 2, 3]) queue.push(numbered(n, 100_000), true);
  write();
  for (const n of [4, 5]) queue.push(numbered(n, 100));
  expect(queue.length).toBe(5);
  while (queue.bytes > 0) write();
  expect(arrived).toEqual([1, 4, 5, 2, 3]);
});

test.each([5_000, 100_000])("bulk frames of %i bytes get a quarter of a connection that is always busy", (bytes) => {
  const { queue, arrived, write } = connection();
  for (let queued = 0; queued < 4e6; queued += bytes) queue.push(numbered(1, bytes), true);
  for (let i = 0; i < 100; i++) {
    queue.push(numbered(0, 70_000));
    write();
  }
  const bytesOf = (n: number, size: number): number => size * arrived.filter((other) => other === n).length;
  expect(bytesOf(1, bytes) / bytesOf(0, 70_000)).toBeCloseTo(1 / 3, 1);
});
