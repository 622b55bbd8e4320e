/** Checks what the playground says against the runs in which it says it. */
import { describe, expect, test } from "vitest";
import type { Frame } from "../../src/playground/model/frame.ts";
import { readLink } from "../../src/playground/model/link.ts";
import { replay } from "../../src/playground/model/run.ts";
import { SETUPS } from "../../src/playground/model/setups.ts";

const framesOf = (link: string): readonly Frame[] => replay(readLink(link)).frames;

/** Words of a paragraph, a fact, and exactly the replicas for which that fact holds when the paragraph ends. */
type Claim = readonly [words: string, fact: string, replicas: readonly number[]];

function factsOf(frames: readonly Frame[], id: number): readonly string[] {
  const { log = [], leads, view } = frames.at(-1)?.replicas[id] ?? {};
  const arrived = frames.flatMap(({ landed }) => landed).filter(({ fate }) => fate === "arrived");
  return [
    ...log.flatMap(({ state, value, slot, tag = `${value} in ${slot}` }) => [`${state} ${tag}`, `holds ${tag}`]),
    ...log.map(({ state, value }) => `${state} ${value}`),
    ...arrived.filter(({ from }) => from === id).map(({ label }) => `sent ${label}`),
    ...arrived.filter(({ to }) => to === id).map(({ kind, value }) => `got ${kind} ${value}`),
    ...(leads === true ? ["leads"] : []),
    ...(view === undefined ? ["is down"] : []),
  ];
}

const PREPARED_ALONE: readonly Claim[] = [
  ["r3 alone prepares A", "prepared A in 1", [3]],
  ["slot 1 is free in view 1", "proposed B in 1", [1]],
];

const CLAIMS: Readonly<Record<string, readonly Claim[]>> = {
  "normal-case": [
    ["Each backup repeats", "sent PREPARE A in slot 1, view 0", [1, 2, 3]],
    ["r0, r1, r2 and r3 execute A", "executed A in 1", [0, 1, 2, 3]],
    ["to the replies", "sent REPLY A in slot 1", [0, 1, 2, 3]],
  ],
  "view-change": [
    ["reaches only r1 and r2", "got PRE-PREPARE A", [1, 2]],
    ["r1 and r2 have prepared A", "prepared A in 1", [1, 2]],
    ["request B to the backups", "got REQUEST B", [1, 2, 3]],
    ["must carry over A in slot 1", "sent NEW-VIEW 1, carried over: A in slot 1", [1]],
    ["report as prepared there", "executed A in 1", [1, 2, 3]],
  ],
  "why-commit": [
    ...PREPARED_ALONE,
    ["r0, r1 and r2 execute it", "executed B in 1", [0, 1, 2]],
    ["r3 still holds A", "prepared A in 1", [3]],
    ["give up A and execute B", "executed B in 1", [0, 1, 2, 3]],
    ["can overlook one replica", "sent VIEW-CHANGE to 1, prepared: nothing", [0, 1, 2]],
  ],
  "highest-view": [
    ...PREPARED_ALONE,
    ["r1 alone executes B", "executed B in 1", [1]],
    ["r3 reports A of view 0", "sent VIEW-CHANGE to 2, prepared: A in slot 1 of view 0", [3]],
    ["the others B of view 1", "sent VIEW-CHANGE to 2, prepared: B in slot 1 of view 1", [0, 2]],
    ["the highest view wins", "executed B in 1", [0, 1, 2, 3]],
  ],
  equivocation: [
    ["proposes B to r3", "got PRE-PREPARE B", [3]],
    ["only r1 and r2 prepare one", "sent COMMIT A in slot 1, view 0", [1, 2]],
    ["requests to the backups", "got REQUEST B", [0, 1, 2, 3]],
    ["cannot make correct replicas disagree", "executed A in 1", [0, 1, 2, 3]],
  ],
  "two-liars": [
    ["tell r3 that it holds X", "got PRE-PREPARE X", [3]],
    ["Answer: yes", "executed X in 1", [3]],
    ["liars alone", "sent COMMIT A in slot 1, view 0", [0, 1, 2]],
    ["liars alone", "sent COMMIT X in slot 1, view 0", [0, 1, 3]],
  ],
  "lying-leader": [
    ["X to r2", "got APPEND X", [2]],
    ["Answer: yes", "executed X", [2]],
    ["Answer: yes", "executed A", [0, 1]],
  ],
  "log-repair": [
    ["r0 wins", "leads", [0]],
    ["r1 cuts [2,4]", "holds [2,4]", []],
    ["decided together with [4,6]", "executed [4,6]", [0]],
  ],
  "figure-8": [
    ["It reaches r1", "holds [1,2]", [0, 1]],
    ["which reaches nobody", "holds [2,2]", [4]],
    ["is elected again", "leads", [0]],
    ["is on r0, r1, r2 now", "stored [1,2]", [0, 1, 2]],
    ["r4 is back, and wins", "leads", [4]],
    ["is replaced by [2,2]", "holds [2,2]", [1, 2, 3, 4]],
    ["never alone", "executed [1,2]", []],
  ],
  "three-sites": [
    ["the leader is there too", "leads", [0]],
    ["B leads next", "leads", [1]],
    ["enough for a loss", "is down", [0]],
    ["enough for a loss", "executed D", [0, 1, 2]],
  ],
};

const TOURS = SETUPS.filter(({ open }) => open().script !== undefined).map(({ name }) => name);

test.each(TOURS)("every paragraph of the tour %s has a claim that holds in its run", (name) => {
  const frames = framesOf(name);
  const unchecked = new Set(frames.map(({ chapter }) => chapter));
  for (const [words, fact, replicas] of CLAIMS[name] ?? []) {
    const past = frames.slice(0, frames.findLastIndex(({ chapter }) => chapter?.includes(words)) + 1);
    const holders = past.at(-1)?.replicas.filter(({ id }) => factsOf(past, id).includes(fact));
    expect({ words, replicas: holders?.map(({ id }) => id) }).toEqual({ words, replicas });
    unchecked.delete(past.at(-1)?.chapter);
  }
  expect([...unchecked]).toEqual([frames[0]?.chapter]);
});

describe("view changes", () => {
  test("a replica that leaves after one liar's complaint is said to count its own too", () => {
    const frames = framesOf("pbft-4/lie-0,crash-1,40");
    const complaints = frames.flatMap(({ landed }) => landed).filter(({ label }) => label === "COMPLAINT about view 2");
    expect(new Set(complaints.map(({ from }) => from))).toEqual(new Set([0]));
    expect(frames.find(({ replicas }) => replicas[3]?.view === 3)?.outcome).toContain("complaints with its own");
  });

  test("a VIEW-CHANGE names its signer exactly if another replica sends it", () => {
    const frames = framesOf("pbft-4/lie-0,2,cut-1,drop-9,25");
    const relays = new Set<boolean>();
    for (const { kind, from, label, body } of frames.flatMap(({ landed }) => landed)) {
      if (kind !== "VIEW-CHANGE") continue;
      const { sender } = (body as { signed: { body: { sender: number } } }).signed.body;
      expect(label.includes(`r${sender}`)).toBe(sender !== from);
      relays.add(sender !== from);
    }
    expect(relays.size).toBe(2);
  });

  test("a link of release 0.5 still leads to its run, and the logs show in which view each request was prepared", () => {
    const run = framesOf(
      "pbft-4/1,drop-1,1,drop-4,drop-5,drop-7,drop-8,drop-9,1,cut-3,crash-0,send,drop-11,drop-12,2,drop-20,drop-21," +
        "drop-22,drop-23,1,drop-33,1,drop-46,2,restart-0,drop-64,12,crash-1,join-3,15",
    );
    const entries = run.flatMap(({ replicas }) => replicas.flatMap(({ log }) => log));
    expect(entries).toContainEqual({ slot: 1, value: "A", state: "prepared", view: 0 });
    expect(entries).toContainEqual({ slot: 1, value: "B", state: "prepared", view: 1 });
  });
});

test.each([
  ["pbft-4/crash-1", false],
  ["pbft-4/crash-1,crash-2", true],
  ["pbft-4/cut-2,cut-3", true],
  ["pbft-4/crash-0", true],
  ["pbft-4/crash-0,30", false],
  ["pbft-4/lie-1", false],
  ["pbft-4/lie-1,crash-2", true],
  ["raft-3/cut-0", true],
])("the badge of %s warns that decisions are blocked: %s", (link, warns) => {
  expect(framesOf(link).at(-1)?.obstacle !== undefined).toBe(warns);
});

test.each([
  ["pbft-4/2,fire-1", "COMPLAINT"],
  ["raft-3/3,fire-1", "PRE-VOTE"],
])("in %s, only the replica whose timer is fired sends %s", (link, sent) => {
  const messages = framesOf(link).at(-1)?.inFlight ?? [];
  expect(new Set(messages.filter(({ kind }) => kind === sent).map(({ from }) => from))).toEqual(new Set([1]));
});
