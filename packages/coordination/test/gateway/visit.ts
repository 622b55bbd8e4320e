/** Connects over TLS, and reports what the server has sent when it closes. */
import { connect, type ConnectionOptions } from "node:tls";

export function visit(options: ConnectionOptions) {
  const seen = { answer: "", isResumed: false, session: undefined as Buffer | undefined };
  const socket = connect(options, () => (seen.isResumed = socket.isSessionReused()));
  socket.on("session", (session: Buffer) => (seen.session = session));
  socket.on("data", (chunk: Buffer) => (seen.answer += chunk.toString()));
  socket.on("error", () => socket.destroy());
  return new Promise<typeof seen>((resolve) => socket.on("close", () => resolve(seen)));
}
