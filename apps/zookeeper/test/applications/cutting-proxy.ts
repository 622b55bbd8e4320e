/** A proxy between Kafka and a gateway that keeps cutting its connections. */
import { once } from "node:events";
import { createServer, type AddressInfo, type Socket } from "node:net";
import { onTestFinished } from "vitest";
import { FrameSplitter } from "../../src/protocol/frames.ts";
import { OP } from "../../src/protocol/requests.ts";
import { dial } from "../support/client.ts";

const CUT_INTERVAL_MS = 7_000;

function onFrames(socket: Socket, onFrame: (frame: Buffer) => void): void {
  const splitter = new FrameSplitter(2 ** 21);
  socket.on("data", (chunk: Buffer) => splitter.push(chunk, onFrame));
}

/**
 * Returns the proxy's port, and a function that counts its cuts. No cut loses the answer to a write of a partition's
 * state. Kafka's controller would then keep an old version and refuse to update the partition, also with ZooKeeper.
 */
export async function cuttingProxy(target: number): Promise<{ port: number; cuts: () => number }> {
  let cuts = 0;
  const server = createServer({ noDelay: true }, (near) => {
    const far = dial(target);
    const stateWrites = new Set<number>();
    onFrames(near, (frame) => {
      if (frame.readInt32BE(4) === OP.MULTI && frame.includes("/state")) stateWrites.add(frame.readInt32BE(0));
    });
    onFrames(far, (frame) => stateWrites.delete(frame.readInt32BE(0)));
    const timer = setInterval(() => {
      if (stateWrites.size > 0 || near.writableLength > 0) return;
      cuts++;
      close();
    }, CUT_INTERVAL_MS);
    const close = (): void => {
      clearInterval(timer);
      far.destroy();
      near.destroySoon();
    };
    for (const socket of [near, far]) socket.on("error", close).on("close", close);
    near.pipe(far).pipe(near);
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { port: (server.address() as AddressInfo).port, cuts: () => cuts };
}
