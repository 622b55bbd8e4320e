/** Tests the options of a subscription, where a mistake would silently skip events, and the ways in which it ends. */
import { InvariantViolation, NarsesError, quorums, replicaId } from "@narses/core";
import { hasher } from "@narses/crypto";
import { encodePayload } from "@narses/wire";
import { expect, test } from "vitest";
import {
  checkSubscribeOptions,
  ReplicaEvents,
  type SubscribeOptions,
  type SubscriptionParts,
} from "../src/events/subscription.ts";
import { systemTimers } from "../src/support/timers.ts";
import { FakeTimers } from "./support/fake-timers.ts";

const FOUR = { quorums: quorums(4, 1), replicas: [0, 1, 2, 3].map(replicaId) };

test.each<[unknown, RegExp]>([
  [{ form: 1 }, /unknown option "form"; the options are from, after, to, signal/],
  [1, /got number/],
  [{ from: "1" }, /from must be a slot/],
  [{ from: -1 }, /from must be a slot/],
  [{ from: 1, after: { seq: 1, index: 0 } }, /not both/],
  [{ after: 3 }, /an event that was delivered earlier/],
  [{ after: { seq: 1 } }, /with seq and index/],
])("subscribe refuses the options %j", (options, problem) => {
  // The constructor throws before it asks any replica.
  expect(() => checkSubscribeOptions(options as SubscribeOptions)).toThrow(problem);
});

test.each<[string, Error, unknown]>([
  ["closing its client ends it", new NarsesError("CLOSED", "the client was closed"), { done: true, value: undefined }],
  [
    "a client that stops by itself reports why",
    new InvariantViolation("two blocks"),
    expect.objectContaining({ message: "two blocks" }),
  ],
])("while a subscription waits for events, %s", async (_what, reason, end) => {
  const client: { closed?: Error } = {};
  const refuse: (() => void)[] = [];
  const feed = new ReplicaEvents(
    {
      history: "",
      members: () => FOUR,
      timers: systemTimers,
      onInvalid: () => undefined,
      closed: () => client.closed,
      ask: () =>
        new Promise((_resolve, reject) => {
          if (client.closed === undefined) refuse.push(() => reject(reason));
          else reject(client.closed);
        }),
    },
    { from: 1 },
  );
  const next = feed.next().catch((error: unknown) => error);
  client.closed = reason;
  for (const end of refuse) end();
  expect(await next).toEqual(end);
});

test.each<[string, readonly object[], RegExp]>([
  ["have not fetched yet", [{}, {}, {}], /subscribe again later/],
  [
    "have pruned",
    [{ prunedSeq: 700 }, { prunedSeq: 900 }, { prunedSeq: 500 }],
    /have pruned them: subscribe from slot 501 on/,
  ],
])(
  "a subscription ends with advice if it needs blocks that three of four replicas %s",
  async (_what, answers, advice) => {
    const timers = new FakeTimers();
    const feed = new ReplicaEvents(
      {
        history: "",
        members: () => FOUR,
        timers,
        onInvalid: () => undefined,
        closed: () => undefined,
        ask: async (replica) => {
          const answer = answers[replica];
          // The fourth replica has all blocks and no events, so it holds the long poll open.
          if (answer === undefined) return new Promise(() => undefined);
          throw new NarsesError("CALL_FAILED", "no such block", { answer: { code: "BLOCKS_MISSING", ...answer } });
        },
      },
      { from: 1 },
    );
    const ended = feed.next().catch((error: unknown) => error);
    await timers.advance(11_000);
    expect(await ended).toMatchObject({
      code: "UNAVAILABLE",
      message: expect.stringMatching(advice) as string,
    });
  },
);

test("a subscription waits for joining replicas that are still fetching the blocks", async () => {
  const timers = new FakeTimers();
  const fetchedAtMs = timers.now() + 5_000;
  const events = encodePayload([0, [[null, 0, encodePayload("paid")]]]);
  const slot = { seq: 1, digest: hasher.sha256(events), events };
  const ask: SubscriptionParts["ask"] = async (_replica, { after }) => {
    if (after !== 0) return new Promise(() => undefined);
    if (timers.now() >= fetchedAtMs) return { through: 1, slots: [slot] };
    throw new NarsesError("CALL_FAILED", "no such block", { answer: { code: "BLOCKS_MISSING" } });
  };
  const parts = { history: "", members: () => FOUR, timers, ask, onInvalid: () => undefined, closed: () => undefined };
  const next = new ReplicaEvents(parts, { from: 1 }).next().catch((error: unknown) => error);
  await timers.advance(6_000);
  expect(await next).toMatchObject({ value: { event: "paid" } });
});

test("events that are fetched in place of a slow sender's are fetched once, and not once for each slot", async () => {
  const events = encodePayload([0, [[null, 0, encodePayload("paid")]]]);
  const named = Array.from({ length: 20 }, (_, i) => ({ seq: i + 1, digest: hasher.sha256(events) }));
  let slotsSent = 0;
  const ask: SubscriptionParts["ask"] = async (replica, { after, full }) => {
    if (replica === 0) return new Promise(() => undefined);
    const slots = named.slice(Number(after));
    if (full !== true) return { through: 20, slots };
    slotsSent += slots.length;
    return { through: 20, slots: slots.map((slot) => ({ ...slot, events })) };
  };
  const timers = new FakeTimers();
  const parts = { history: "", members: () => FOUR, timers, ask, onInvalid: () => undefined, closed: () => undefined };
  const delivered: number[] = [];
  for await (const { seq } of new ReplicaEvents(parts, { from: 1, to: 20 })) delivered.push(seq);
  expect(delivered).toEqual(named.map(({ seq }) => seq));
  expect(slotsSent).toBe(20);
});
