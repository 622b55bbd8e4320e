/** Tests the frames that wait for a client that reads slowly. */
import { once } from "node:events";
import { PassThrough } from "node:stream";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { Outbox } from "../../src/service/outbox.ts";

test.each(["drains", "ends"])("a blocked socket gets exactly the flushed frames when it %s", async (event) => {
  const socket = new PassThrough({ highWaterMark: 16 });
  const outbox = new Outbox(socket as never);
  const frames = Array.from({ length: 600 }, (_, index) => `${index},`);
  for (const frame of frames) {
    outbox.addEvent(Buffer.from(frame));
    outbox.flush();
  }
  outbox.add(Buffer.from("not flushed"));
  const drained = once(socket, "drain");
  const received = text(socket);
  if (event === "drains") await drained;
  else outbox.handOver();
  socket.end();
  expect(await received).toBe(frames.join(""));
});
