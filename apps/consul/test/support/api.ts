/** Small clients for Consul's HTTP API and for DNS. */
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { Agent, request, type IncomingHttpHeaders, type IncomingMessage } from "node:http";
import { connect } from "node:net";
import { buffer } from "node:stream/consumers";
import dns, { type Answer, type DecodedPacket } from "dns-packet";
import { expect, onTestFinished } from "vitest";

export interface Response {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
  readonly index: number;
  // oxlint-disable-next-line typescript/no-explicit-any
  readonly json: any;
}

export class Api {
  readonly address: string;
  readonly #agent = new Agent({ keepAlive: true });

  constructor(address: string) {
    this.address = address;
    onTestFinished(() => this.close());
  }

  /** A body that is no text or buffer is sent as JSON. The path follows /v1/. */
  async call(method: string, path: string, body?: unknown, headers = {}): Promise<Response> {
    const [host, port] = this.address.split(":");
    const outgoing = request({ host, port, method, path: `/v1/${path}`, headers, agent: this.#agent });
    outgoing.on("error", () => undefined);
    outgoing.end(typeof body === "object" && !Buffer.isBuffer(body) ? JSON.stringify(body) : body);
    const [response] = (await once(outgoing, "response")) as [IncomingMessage];
    const text = (await buffer(response)).toString();
    const json = response.headers["content-type"] === "application/json" ? JSON.parse(text) : undefined;
    return {
      status: response.statusCode!,
      headers: response.headers,
      text,
      json,
      index: Number(response.headers["x-consul-index"]),
    };
  }

  get(path: string): Promise<Response> {
    return this.call("GET", path);
  }

  /** Makes a change that must get status 200, and returns the answer's JSON. */
  async put(path: string, body?: unknown, method = "PUT") {
    const { status, text, json } = await this.call(method, path, body);
    expect(status, `${method} ${path}: ${text}`).toBe(200);
    return json;
  }

  async dnsPort(): Promise<number> {
    return Number((await this.get("agent/self")).json.DebugConfig.DNSAddrs[0].split(":").at(-1));
  }

  async waitingQueries(): Promise<number> {
    return Number((await this.get("agent/self")).json.Stats.narses.waiting_queries);
  }

  close(): void {
    this.#agent.destroy();
  }
}

export const questionOf = (name: string, type = "A", additionals: Answer[] = []): Buffer =>
  dns.encode({ id: 7, flags: dns.RECURSION_DESIRED, questions: [{ name, type: type as "A" }], additionals });

/** Sends the messages over UDP, and returns the first answer. */
export async function exchange(port: number, ...messages: readonly Buffer[]): Promise<Buffer> {
  const socket = createSocket("udp4");
  for (const message of messages) socket.send(message, port, "127.0.0.1");
  const [answer] = await once(socket, "message").finally(() => socket.close());
  return answer;
}

export const decoded = (message: Buffer) => dns.decode(message) as DecodedPacket & { rcode: string };

export const ask = async (port: number, name: string, type = "A") =>
  decoded(await exchange(port, questionOf(name, type)));

export async function askOverTcp(port: number, name: string, type = "A") {
  const question = questionOf(name, type);
  const socket = connect(port, "127.0.0.1").end(Buffer.concat([Buffer.of(0, question.length), question]));
  return decoded((await buffer(socket)).subarray(2));
}

export const dataOf = (records: readonly Answer[] = []) => records.map((record) => (record as { data: unknown }).data);
