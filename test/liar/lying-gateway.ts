/** The founder's gateway. It passes each request to a correct gateway, and lies in the answer. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { FALSE, falsified, TRUE, type Forger, type Lie } from "./forgeries.ts";

export class LyingGateway {
  /** The routes in which the gateway has lied. */
  readonly told = new Set<string>();
  /** While this is true, the gateway reports a head in the near future, and tells no other lie. */
  isAhead = false;
  readonly #server = createServer();
  readonly #lie: Lie;
  readonly #forger: Forger;
  readonly #otherReceipt: Uint8Array;

  constructor(lie: Lie, forger: Forger, otherReceipt: Uint8Array) {
    this.#lie = lie;
    this.#forger = forger;
    this.#otherReceipt = otherReceipt;
  }

  /** Returns the gateway's own address. */
  async listen(correct: string): Promise<string> {
    this.#server.on("request", (request, response) => {
      void text(request).then(async (body) => response.end(await this.#answer(correct, request.url ?? "", body)));
    });
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  [Symbol.dispose](): void {
    this.#server.close().closeAllConnections();
  }

  async #answer(correct: string, path: string, body: string): Promise<string> {
    const [route = ""] = /^\/\w+/.exec(path) ?? [];
    this.told.add(route);
    if (route === "/events") return `id: 2:0\ndata: ${JSON.stringify({ seq: 2, index: 0, event: FALSE })}\n\n`;
    const posting = body === "" ? {} : { method: "POST", body, headers: { "content-type": "application/json" } };
    const truth = await (await fetch(correct + path, posting)).text();
    return JSON.stringify(JSON.parse(truth.replaceAll(TRUE, FALSE)), (field, value: unknown) => {
      if (this.isAhead) return field === "head" ? Number(value) + 8 : value;
      if (field === "links") return undefined;
      if (field !== "receipt") return value;
      return Buffer.from(this.#receipt(new Uint8Array(Buffer.from(String(value), "base64")))).toString("base64");
    });
  }

  #receipt(truth: Uint8Array): Uint8Array {
    if (this.#lie === "changed fields") return falsified(truth);
    if (this.#lie === "the answer to another question") return this.#otherReceipt;
    return this.#forger.receipt(truth, this.#forger.epochs.first);
  }
}
