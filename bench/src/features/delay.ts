/** Puts a network with a delay in front of a port. It needs no privileges, and does not limit the bandwidth. */
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import type { Stage } from "./stage.ts";

export const ONE_WAY_MS = 25;

function relay(from: Socket, to: Socket): void {
  from.on("data", (chunk) => setTimeout(() => to.write(chunk), ONE_WAY_MS));
  from.on("close", () => setTimeout(() => to.destroy(), ONE_WAY_MS));
  from.on("error", () => undefined); // The event "close" follows.
}

/** Forwards the port `front` to the port `back`, until the stage ends. */
export async function delayPort(stage: Stage, front: number, back: number): Promise<void> {
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ host: "127.0.0.1", port: back, noDelay: true });
    relay(near, far);
    relay(far, near);
  });
  await once(server.listen(front, "127.0.0.1"), "listening");
  stage.resources.defer(() => void server.close());
}
