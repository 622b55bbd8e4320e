/** An HTTP client that sends its whole body before it reads, as Python's does. */
import { connect } from "node:net";
import { promisify } from "node:util";

export const UPLOADS = [
  { isChunked: false, connection: "close" },
  { isChunked: false, connection: "keep-alive" },
  { isChunked: true, connection: "close" },
  { isChunked: true, connection: "keep-alive" },
] as const;

/** Sends 10 MB of JSON, and returns the answer with its headers. It rejects if the server resets the connection. */
export async function upload(method: string, url: string, how: (typeof UPLOADS)[number]): Promise<string> {
  const { hostname, host, port, pathname } = new URL(url);
  const json = JSON.stringify({ value: "a".repeat(10_000_000) });
  const framing = how.isChunked ? "transfer-encoding: chunked" : `content-length: ${json.length}`;
  const headers = [`host: ${host}`, `connection: ${how.connection}`, "content-type: application/json", framing];
  const body = how.isChunked ? `${json.length.toString(16)}\r\n${json}\r\n0\r\n\r\n` : json;
  const socket = connect(Number(port), hostname).pause();
  socket.on("error", () => undefined);
  await promisify(socket.write.bind(socket))([`${method} ${pathname} HTTP/1.1`, ...headers, "", body].join("\r\n"));
  let answer = "";
  for await (const chunk of socket) {
    answer += String(chunk);
    const [head = "", text = ""] = answer.split("\r\n\r\n");
    if (text.length >= Number(/content-length: (\d+)/i.exec(head)?.[1] ?? 1)) break;
  }
  return answer;
}
