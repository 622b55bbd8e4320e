/** Clients that read, write and watch through both gateways without a break, and record what they see. */
import { setTimeout as delay } from "node:timers/promises";
import { status } from "@grpc/grpc-js";
import { expect, onTestFinished } from "vitest";
import { History, type Random } from "../../../../test/reads/histories.ts";
import { EtcdClient, prefix, type Response, type WatchEvent } from "../support/client.ts";
import { eventually } from "../../../../test/support/wait.ts";

export interface Input {
  readonly kind: "get" | "put" | "delete" | "swap";
  readonly key: string;
  /** The value to write, which no other operation writes. */
  readonly value: string;
  /** A swap writes only if the key has this value. */
  readonly expected: string;
}

export interface Output {
  /** The key's value before the operation. It is empty if the key did not exist. */
  readonly before: string;
  readonly revision: number;
}

const PREFIX = "traffic/";
const CLIENTS_PER_GATEWAY = 4;
/** A client rests for up to this long, which leaves the CPU to the replicas. */
const REST_MS_MAX = 30;
const CALL_TIMEOUT_MS = 3_000;
/** The clients move on to new keys this often, so that the unanswered writes of a key do not swamp the checker. */
const OPERATIONS_PER_KEY_SET = 60;
/** The only errors that a fault may cause. After both, a client does not know whether its write took effect. */
const UNKNOWN_OUTCOME: readonly number[] = [status.UNAVAILABLE, status.DEADLINE_EXCEEDED];

async function perform(client: EtcdClient, { kind, key, value, expected }: Input): Promise<Output> {
  const options = { timeoutMs: CALL_TIMEOUT_MS };
  const output = ({ header }: Pick<Response<"KV.Put">, "header">, before = ""): Output => ({
    before,
    revision: header?.revision ?? 0,
  });
  switch (kind) {
    case "get": {
      const response = await client.call("KV.Range", { key }, options);
      return output(response, response.kvs?.[0]?.value);
    }
    case "put": {
      const response = await client.call("KV.Put", { key, value, prev_kv: true }, options);
      return output(response, response.prev_kv?.value);
    }
    case "delete": {
      const response = await client.call("KV.DeleteRange", { key, prev_kv: true }, options);
      return output(response, response.prev_kvs?.[0]?.value);
    }
    case "swap": {
      const compare = [{ key, target: "VALUE", value: expected } as const];
      const request = { compare, success: [{ request_put: { key, value } }], failure: [{ request_range: { key } }] };
      const response = await client.call("KV.Txn", request, options);
      const found = response.responses?.[0]?.response_range?.kvs?.[0]?.value;
      return output(response, response.succeeded === true ? expected : found);
    }
  }
}

class Gateway {
  readonly client: EtcdClient;
  /** The events that this gateway's watcher has received. */
  readonly events: WatchEvent[] = [];
  answered = 0;
  unanswered = 0;

  constructor(address: string) {
    this.client = new EtcdClient(address);
  }

  get watchedRevision(): number {
    return this.events.at(-1)?.kv?.mod_revision ?? 1;
  }
}

export class Traffic {
  readonly history = new History<Input, Output>();
  readonly gateways: readonly Gateway[];
  /** The errors that no fault may cause. */
  readonly unexpected: unknown[] = [];
  readonly #random: Random;
  readonly #clients: readonly Promise<void>[];
  readonly #lastWritten = new Map<string, string>();
  #operations = 0;
  #isWorking = true;
  #isWatching = true;

  constructor(addresses: readonly string[], random: Random) {
    this.#random = random;
    this.gateways = addresses.map((address) => new Gateway(address));
    this.#clients = this.gateways.flatMap((gateway) =>
      Array.from({ length: CLIENTS_PER_GATEWAY }, () => this.#work(gateway)),
    );
    for (const gateway of this.gateways) void this.#watch(gateway);
    onTestFinished(() => {
      this.#isWorking = false;
      this.#isWatching = false;
    });
  }

  /** Waits until each of these gateways has answered, or failed to answer, `count` more calls. */
  async advance(what: "answered" | "unanswered", count: number, indexes: readonly number[]): Promise<void> {
    const counts = (): readonly number[] => indexes.map((index) => this.gateways[index]?.[what] ?? 0);
    const before = counts();
    await eventually(() => {
      for (const [i, now] of counts().entries())
        expect(now - (before[i] ?? 0), `calls ${what} by gateway ${indexes[i]}`).toBeGreaterThanOrEqual(count);
    });
  }

  /** Stops the clients, and waits until both watchers have reached the store's revision. */
  async finish(): Promise<void> {
    this.#isWorking = false;
    await Promise.all(this.#clients);
    await eventually(async () => {
      for (const gateway of this.gateways) expect(gateway.watchedRevision).toBe(await gateway.client.revision());
    });
  }

  #nextInput(): Input {
    const number = this.#operations++;
    const key = `${PREFIX}${Math.floor(number / OPERATIONS_PER_KEY_SET)}/${this.#random.pick(["a", "b"])}`;
    const kind = this.#random.pick(["get", "get", "get", "get", "put", "put", "swap", "swap", "delete"] as const);
    const input = { kind, key, value: `value ${number}`, expected: this.#lastWritten.get(key) ?? "none" };
    if (kind === "put" || kind === "swap") this.#lastWritten.set(key, input.value);
    return input;
  }

  async #work(gateway: Gateway): Promise<void> {
    while (this.#isWorking) {
      const input = this.#nextInput();
      const invokedAt = performance.now();
      // A read without an answer says nothing, so it is left out of the history.
      if (input.kind !== "get") this.history.invoke(input.value, input, invokedAt);
      try {
        const output = await perform(gateway.client, input);
        this.history.invoke(input.value, input, invokedAt);
        this.history.accept(input.value, output, performance.now());
        gateway.answered++;
      } catch (error) {
        gateway.unanswered++;
        await this.#backOff(error);
      }
      await delay(this.#random.int(0, REST_MS_MAX));
    }
  }

  /** Watches all keys. When the stream breaks, it goes on after the last event, as etcd's clients do. */
  async #watch(gateway: Gateway): Promise<void> {
    while (this.#isWatching) {
      try {
        const stream = gateway.client.stream("Watch.Watch", { requireLeader: true });
        stream.send({
          create_request: { ...prefix(PREFIX), start_revision: gateway.watchedRevision + 1, prev_kv: true },
        });
        for (;;) {
          const response = await stream.next();
          if (response.canceled === true) throw new RangeError(`the watch was cancelled: ${JSON.stringify(response)}`);
          gateway.events.push(...(response.events ?? []));
        }
      } catch (error) {
        await this.#backOff(error);
      }
    }
  }

  async #backOff(error: unknown): Promise<void> {
    if (!UNKNOWN_OUTCOME.includes((error as { readonly code?: number }).code ?? 0)) this.unexpected.push(error);
    await delay(10 * REST_MS_MAX);
  }
}
