/** Sends the bytes of calls that were recorded with ZooKeeper 3.8.0. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { FrameSplitter } from "../../src/protocol/frames.ts";
import { JuteReader, JuteWriter } from "../../src/protocol/jute.ts";
import { OP } from "../../src/protocol/requests.ts";
import { create, readBody, writeBody, type Fields } from "../support/calls.ts";
import { Client, dial } from "../support/client.ts";
import { startInProcess } from "../support/in-process.ts";

const FILE = fileURLToPath(new URL("zookeeper-3.8.0.jsonl", import.meta.url));

/** These answers list children. ZooKeeper lists them in the order of a hash table, and we by name. */
const IN_ANOTHER_ORDER = [18, 19, 27, 39];

interface Frame {
  readonly sent?: string;
  readonly received?: string;
}

const hexOf = (value: number): string => value.toString(16).padStart(16, "0");
const timesIn = ({ stat, parts = [] }: Fields): number[] => [
  ...(stat === undefined ? [] : [stat.ctime, stat.mtime]),
  ...parts.flatMap(timesIn),
];

/** Returns the fields of an answer, or none for an event or an error. */
function fieldsOf(hex: string, op: number): Fields {
  const reader = new JuteReader(Buffer.from(hex, "hex"));
  const [xid, , error] = [reader.int(), reader.long(), reader.int()];
  return xid === -1 || error !== 0 ? {} : readBody(reader, op);
}

/** One connection. It translates session ids, passwords and times between the records and this run. */
class Replay {
  readonly closed: Promise<unknown>;
  readonly socket;
  /** The recorded session id and password, each with ours. */
  readonly #names: Map<string, string>;
  readonly #frames: AsyncGenerator<string>;
  #op: number | undefined;
  #isGreeted = false;

  constructor(port: number, names: Map<string, string>) {
    this.#names = names;
    this.socket = dial(port).on("error", () => undefined);
    this.closed = new Promise((resolve) => this.socket.once("close", resolve));
    this.#frames = this.#read();
    onTestFinished(() => void this.socket.destroy());
  }

  async *#read(): AsyncGenerator<string> {
    const splitter = new FrameSplitter(2 ** 20);
    for await (const chunk of this.socket) {
      const frames: string[] = [];
      splitter.push(chunk as Buffer, (frame) => frames.push(frame.toString("hex")));
      yield* frames;
    }
  }

  /** Returns whether the children in an answer had another order. Any other difference fails the test. */
  async play(frames: readonly Frame[]): Promise<boolean> {
    let isReordered = false;
    for (const { sent, received = "" } of frames) {
      if (sent !== undefined) this.#send(sent);
      else if (!this.#compare((await this.#frames.next()).value as string, received)) isReordered = true;
    }
    return isReordered;
  }

  #send(recorded: string): void {
    const hex = [...this.#names].reduce((text, [theirs, ours]) => text.replaceAll(theirs, ours), recorded);
    const frame = Buffer.from(hex, "hex");
    this.#op = frame.readInt32BE(4);
    this.socket.write(new JuteWriter().buffer(frame).finish().subarray(4));
  }

  #compare(answer: string, recorded: string): boolean {
    const op = this.#isGreeted ? this.#op : undefined;
    const isGranted = !this.#isGreeted && !/^0{32}/.test(recorded);
    this.#isGreeted = true;
    for (const [from, to] of isGranted
      ? [
          [16, 32],
          [40, 72],
        ]
      : [])
      if (!this.#names.has(recorded.slice(from, to))) this.#names.set(recorded.slice(from, to), answer.slice(from, to));
    let hex = [...this.#names].reduce((text, [theirs, ours]) => text.replaceAll(ours, theirs), answer);
    if (op !== undefined) {
      const times = timesIn(fieldsOf(recorded, op));
      for (const [index, time] of timesIn(fieldsOf(hex, op)).entries())
        if (time !== 0) hex = hex.replace(hexOf(time), hexOf(times[index] ?? 0));
    }
    if (hex === recorded) return true;
    if (op !== OP.GET_CHILDREN && op !== OP.GET_CHILDREN2) expect(hex).toBe(recorded);
    const sorted = (own: string) => [own.length, own.slice(0, 32), fieldsOf(own, op ?? 0)];
    expect(sorted(hex)).toEqual(sorted(recorded));
    return false;
  }
}

test("the recorded calls get the same bytes, except for ids, times and the order of children", async () => {
  const lines = readFileSync(FILE, "utf8").trim().split("\n");
  const wires = lines.map((line) => (JSON.parse(line) as { wire: Frame[] }).wire);
  const frames = (n: number, ...indexes: number[]): Frame[] => indexes.map((index) => wires[n - 1]?.[index] as Frame);
  const { port } = await startInProcess();
  const names = new Map<string, string>();
  const first = new Replay(port, names);
  const reordered: number[] = [];
  for (let n = 1; n <= 40; n++) {
    // The records skip one zxid here, and show a second session at their end.
    if (n === 29) await Client.connect(port);
    if (await first.play(wires[n - 1] as Frame[])) reordered.push(n);
  }
  expect(reordered).toEqual(IN_ANOTHER_ORDER);

  // The records leave out the bytes of call 41, which is too large, and the reconnect after it.
  first.socket.write(
    writeBody(new JuteWriter().int(45).int(OP.CREATE), create("/g/big", "x".repeat(1_100_000))).finish(),
  );
  await first.closed;
  const second = new Replay(port, names);
  await second.play([...frames(45, 3, 4), ...frames(42, 0, 1)]);
  // Call 43 moves the session, and call 44 has no bytes.
  await new Replay(port, names).play(frames(43, 0, 1));
  await second.closed;
  // The frames of call 45 belong to three connections.
  await new Replay(port, names).play(frames(45, 0, 1));
  await new Replay(port, names).play(frames(45, 3, 4, 5, 6));
  await new Replay(port, names).play(frames(45, 2, 7, 8, 9));
});
