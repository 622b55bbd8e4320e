/** A client on plain HTTP/2. Unlike that of grpc-js, it can stop reading, and it can send malformed calls. */
import { once } from "node:events";
import { connect, type ClientHttp2Session, type ClientHttp2Stream } from "node:http2";
import { onTestFinished } from "vitest";
import type { StubServer } from "./stub-server.ts";

export function rawSession({ url }: StubServer): ClientHttp2Session {
  const session = connect(url, { maxSendHeaderBlockLength: 4 * 2 ** 20 });
  onTestFinished(() => session.destroy());
  return session;
}

export const rawStream = (session: ClientHttp2Session, path: string, headers: object = {}): ClientHttp2Stream =>
  session
    .request({ ":method": "POST", ":path": path, "content-type": "application/grpc", ...headers })
    .on("error", () => undefined);

/** Sends one empty message. */
export const rawCall = (session: ClientHttp2Session, path: string, headers: object = {}): ClientHttp2Stream =>
  rawStream(session, path, headers).end(Buffer.alloc(5));

export const ping = (session: ClientHttp2Session): Promise<Error | null> =>
  new Promise((resolve) => session.ping(resolve));

/** A call without any answer has its status in the headers. */
export async function statusOf(stream: ClientHttp2Stream): Promise<unknown> {
  const trailers = new Promise((resolve) => stream.once("trailers", (all) => resolve(all["grpc-status"])));
  return (await once(stream.resume(), "response"))[0]["grpc-status"] ?? trailers;
}
