/**
 * "Making Reads in BFT State Machine Replication Fast, Linearizable, and Live" (Berger et al., SRDS 2021). With fast
 * reads, a client accepts the result of a write only from a quorum of Q replicas. In the attack, a faulty primary keeps
 * f correct replicas in the dark while the faulty replicas ignore the client. Only Q−f replies ever arrive, and no
 * replica that executed the write complains.
 */
import { quorums, type Bundle, type ReplicaId } from "@narses/core";
import type { Envelope } from "@narses/simulator";
import { describe, expect, test } from "vitest";
import { Recorded } from "./stage.ts";

interface Attack {
  readonly n: number;
  /** The faulty replicas, which include the primary of view 0. */
  readonly faulty: readonly number[];
  readonly dark: readonly number[];
}

/**
 * Peers take turns in forwarding, one wave per tick. With f = 2 the second wave always includes a correct replica that
 * has decided.
 */
const TICKS_PER_DELAY = 2;

/**
 * Returns the message delays until Q correct replicas have answered the client, or undefined if that takes more than
 * `most`. Each round of the loop is one message delay.
 */
function delaysToQ(
  { n, faulty, dark }: Attack,
  fastReads: boolean,
  options: { readonly most: number; readonly statusLost?: boolean; readonly statusIntervalTicks?: number },
): number | undefined {
  const stage = new Recorded(n, {
    parameters: { fastReads, requestTimeoutTicks: 1_000, statusIntervalTicks: options.statusIntervalTicks ?? 1_000 },
  });
  const { strong } = quorums(n);
  const lost = ({ from, to, message }: Envelope): boolean =>
    (faulty.includes(from) && dark.includes(to)) || (options.statusLost === true && message.type === "status");
  const bundle: Bundle = stage.makeBundle();
  for (const id of stage.ids) if (!dark.includes(id)) stage.request(id, bundle); // This takes the first delay.
  for (let delays = 1; delays <= options.most; delays++) {
    const answers = new Set<ReplicaId>(stage.answered.filter(([id]) => !faulty.includes(id)).map(([id]) => id));
    if (answers.size >= strong) return delays + 1; // The reply itself takes one delay.
    stage.drop(lost);
    const now = new Set(stage.inFlight);
    for (const id of stage.ids) stage.tick(id, TICKS_PER_DELAY);
    stage.drop(lost);
    stage.pass((envelope) => now.has(envelope));
  }
  return undefined;
}

const ATTACKS: readonly Attack[] = [
  { n: 4, faulty: [0], dark: [3] },
  { n: 4, faulty: [0], dark: [1] },
  { n: 7, faulty: [0, 1], dark: [2, 3] },
  { n: 7, faulty: [0, 3], dark: [1, 2] },
  { n: 7, faulty: [0, 6], dark: [5, 1] },
];

describe("SRDS 2021: the primary keeps f correct replicas in the dark, and the faulty replicas ignore the client", () => {
  test.each(ATTACKS)("with decision forwarding the writer gets Q replies within 7 message delays: %o", (attack) => {
    const delays = delaysToQ(attack, true, { most: 100 });
    expect(delays).toBeDefined();
    expect(delays).toBeLessThanOrEqual(7);
  });

  test.each(ATTACKS)(
    "negative control: without forwarding the writer gets no Q replies at network speed: %o",
    (attack) => {
      expect(delaysToQ(attack, false, { most: 100 })).toBeUndefined();
    },
  );

  test("negative control: without forwarding only STATUS helps, so the writer waits for ever if STATUS is lost", () => {
    const attack = ATTACKS[0] as Attack;
    expect(delaysToQ(attack, false, { most: 500, statusLost: true, statusIntervalTicks: 10 })).toBeUndefined();
    expect(delaysToQ(attack, false, { most: 500, statusIntervalTicks: 10 })).toBeDefined();
  });
});

describe("decision forwarding costs nothing when nobody is in the dark", () => {
  const forwarded = (stage: Recorded): number =>
    stage.ids.flatMap((id) => stage.acts(id)).filter((e) => e.type === "send" && e.message.type === "decision").length;

  test("no decision is forwarded when all COMMITs were seen", () => {
    const stage = new Recorded(4, { parameters: { fastReads: true } });
    for (let i = 0; i < 3; i++) stage.order();
    for (const id of stage.ids) stage.tick(id, 5);
    expect(forwarded(stage)).toBe(0);
  });

  test("each peer forwards a decision at most once to a replica that is down, and never once the connection is known to be lost", () => {
    const stage = new Recorded(4, { parameters: { fastReads: true, checkpointInterval: 100, logWindow: 200 } });
    stage.crash(3);
    for (let i = 0; i < 3; i++) stage.order();
    for (const id of [0, 1, 2]) stage.tick(id, 9);
    expect(forwarded(stage)).toBe(9);
    stage.forget();
    for (const id of [0, 1, 2]) stage.input(id, { type: "peer", replica: stage.ids[3] as ReplicaId, connected: false });
    stage.order();
    for (const id of [0, 1, 2]) stage.tick(id, 3);
    expect(forwarded(stage)).toBe(0);
  });

  test("without fast reads nothing is forwarded", () => {
    const stage = new Recorded(4);
    stage.crash(3);
    stage.order();
    for (const id of [0, 1, 2]) stage.tick(id, 9);
    expect(forwarded(stage)).toBe(0);
  });
});
