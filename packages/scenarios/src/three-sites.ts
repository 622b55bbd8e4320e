/**
 * A scenario about a configuration store on three sites that must survive the loss of one. It measures writes and reads
 * from each site.
 */
import { DEFAULT_PARAMETERS, quorums, TICK_MS } from "@narses/core";
import { type Arrival, elected, type RaftStage } from "./raft-stage.ts";
import { chart, formatMessage } from "./raft-format.ts";
import { NONE, text, type Part, type Scenario } from "./story.ts";

export const SITES = ["A", "B", "C"] as const;
const IDS = [0, 1, 2] as const;
const name = (site: number): string => SITES[site] ?? "";

/** Round trips between two sites, and within one, in milliseconds. */
const ROUND_TRIPS_MS: readonly (readonly number[])[] = [
  [0, 1, 30],
  [1, 0, 80],
  [30, 80, 0],
];
const roundTripMs = (from: number, to: number): number => ROUND_TRIPS_MS[from]?.[to] ?? 0;
const delayMs = (from: number, to: number): number => roundTripMs(from, to) / 2;

const HEARTBEAT_MS = DEFAULT_PARAMETERS.statusIntervalTicks * TICK_MS;
/** The time allowed for a failover, which is many election timeouts. */
const FAIL_OVER_MS_MAX = 60_000;

export const settled = (leader: number): RaftStage => elected(IDS.length, leader, { delayMs });

export interface Question {
  readonly leader: number;
  /** The client's site. The default is the leader's. */
  readonly client?: number;
  /** A site that fails before the request. */
  readonly lost?: number;
}

/** Returns the milliseconds from a client's write to its answer, or undefined if no answer comes. */
export function writeMs({ leader, client = leader, lost }: Question): number | undefined {
  const stage = settled(leader);
  if (lost !== undefined) stage.crash(lost);
  const fromMs = stage.nowMs;
  const before = stage.executions.length;
  stage.submit(leader, { afterMs: delayMs(client, leader) });
  stage.deliver();
  const done = stage.executions.slice(before).find(({ at, isNull }) => at === leader && !isNull);
  return done && done.atMs + delayMs(leader, client) - fromMs;
}

/** Like `writeMs`, for a ReadIndex read, in which the leader asks a majority whether it still leads. */
export function readIndexMs({ leader, client = leader, lost }: Question): number | undefined {
  const stage = settled(leader);
  if (lost !== undefined) stage.crash(lost);
  const fromMs = stage.nowMs;
  stage.read(leader, delayMs(client, leader));
  stage.deliver();
  const [answer] = stage.readsAnswered;
  return answer && answer.atMs + delayMs(leader, client) - fromMs;
}

/**
 * Returns the longest time, in milliseconds, by which a site executes a write later than the leader. The site learns of
 * the decision from the next heartbeat.
 */
export function lagMs(leader: number, site: number): number {
  const stage = settled(leader);
  // Write once at each offset within the heartbeat interval.
  for (let phaseMs = 0; phaseMs < HEARTBEAT_MS; phaseMs += TICK_MS / 2) {
    stage.submit(leader, { afterMs: phaseMs });
    stage.pass(3 * HEARTBEAT_MS);
  }
  const doneMs = new Map(stage.executions.filter(({ at }) => at === leader).map(({ seq, atMs }) => [seq, atMs]));
  return Math.max(
    ...stage.executions
      .filter(({ at, isNull }) => at === site && !isNull)
      .map(({ seq, atMs }) => atMs - (doneMs.get(seq) ?? atMs)),
  );
}

/** Stops the leader's site. Returns the next leader, and the milliseconds during which nothing is decided. */
export function failOver(
  lost: number,
  stage: RaftStage = settled(lost),
): { readonly leader: number; readonly ms: number } {
  stage.pass(3 * HEARTBEAT_MS);
  stage.crash(lost);
  const fromMs = stage.nowMs;
  const before = stage.executions.length;
  const next = (): RaftStage["executions"][number] | undefined =>
    stage.executions.slice(before).find(({ at }) => stage.leads(at));
  stage.pass(FAIL_OVER_MS_MAX, () => next() !== undefined);
  return { leader: next()?.at ?? lost, ms: (next()?.atMs ?? Infinity) - fromMs };
}

/** Returns how many of `n` replicas the fullest of `sites` sites holds at least. Those replicas fail together. */
export const fullest = (n: number, sites: number): number => Math.ceil(n / sites);

function byzantine(): Part {
  const rows = [0, 1, 2, 3].map((f) => {
    const n = Math.max(SITES.length, 3 * f + 1);
    return [n, f, n - quorums(n, f).strong, fullest(n, SITES.length), fullest(n, SITES.length + 1)];
  });
  const columns = [
    "replicas",
    "of which may lie",
    "may be missing",
    `at least, in the fullest of ${SITES.length} sites`,
    `at least, in the fullest of ${SITES.length + 1} sites`,
  ];
  return { type: "table", columns, rows };
}

function writes(): Part {
  const rows = IDS.map((leader) => [
    name(leader),
    ...[undefined, ...IDS].map((lost) => writeMs({ leader, ...(lost !== undefined && { lost }) }) ?? NONE),
  ]);
  return { type: "table", columns: ["leader in", "all sites up", ...IDS.map((site) => `${name(site)} lost`)], rows };
}

function operations(leader: number): Part {
  const row = (title: string, ms: (client: number) => number | undefined): readonly (string | number)[] => [
    title,
    ...IDS.map((client) => ms(client) ?? NONE),
  ];
  return {
    type: "table",
    columns: [`leader in ${name(leader)}, client in`, ...SITES],
    rows: [
      row("write", (client) => writeMs({ leader, client })),
      row("read, ReadIndex", (client) => readIndexMs({ leader, client })),
      row("read, lease", (client) => roundTripMs(client, leader)),
      row("read, local", (client) => roundTripMs(client, client)),
      row("… which may lag by", (client) => lagMs(leader, client)),
    ],
  };
}

/** Charts one write, with the time at which each message arrives. */
function oneWrite(leader: number): Part {
  const stage = settled(leader);
  const fromMs = stage.nowMs;
  const before = stage.arrivals.length;
  stage.submit(leader);
  stage.deliver();
  return chart(
    SITES,
    stage.arrivals.slice(before),
    ({ atMs, message }: Arrival) => `${atMs - fromMs} ms: ${formatMessage(message)}`,
  );
}

export const THREE_SITES: Scenario = {
  name: "three-sites",
  title: "Raft on three sites: writes, reads, and the loss of a site",
  tell: () => {
    const [a, b, c] = IDS;
    const after = failOver(a);
    return [
      text(
        "A service keeps its configuration on three sites, one replica in each. It is read often and written rarely, and must outlive the loss of a site.",
        `A message from A to B and back takes ${roundTripMs(a, b)} ms, A to C ${roundTripMs(a, c)} ms, B to C ${roundTripMs(b, c)} ms. Disks take no time here.`,
        "Where should the leader be, and how should clients read?",
      ),
      text(
        "1. A client in A writes, and the leader is there too. [term,slot] is an entry of the log, and each message has the time at which it arrives:",
      ),
      oneWrite(a),
      text(
        `The write is decided when the first answer is back, after ${writeMs({ leader: a })} ms: a majority has it. C may be slower. Milliseconds until a write is decided:`,
      ),
      writes(),
      text(
        "A write takes as long as the way to the nearest other site that is up, and back. No protocol is faster: what is to outlive a site must have reached a second one.",
        "If the leader's own site is lost, the others first have to notice.",
        `When ${name(a)} is lost, ${name(after.leader)} leads next, and nothing is decided for ${after.ms} ms, with default timeouts.`,
      ),
      text("2. Milliseconds until a client has its answer:"),
      operations(a),
      text(
        "ReadIndex: the leader asks a majority whether it still leads, then answers. As slow as a write, but nothing is stored.",
      ),
      text(
        "Lease: the leader answers at once, since the others have promised to elect nobody for a while. That holds only if clocks run equally fast.",
        "Narses has no leases: the row is the way to the leader and back.",
      ),
      text(
        "Local: the replica in the client's own site answers from what it has. That was right a moment ago: what is decided becomes known with the next write or heartbeat,",
        `and there is a heartbeat every ${HEARTBEAT_MS} ms. In a site that is cut off it may be as old as you like.`,
      ),
      text(
        "3. Could the sites also outlive a replica that lies? Then there must be 3f+1 replicas, and a decision waits for all but f of them:",
      ),
      byzantine(),
      text(
        "As soon as one may lie, the fullest of three sites holds more replicas than may be missing, however many there are. Of four sites any one can go.",
        "While it is gone, no other replica may fail.",
      ),
      text(
        "Answer: the leader belongs in A.",
        `B is as fast until the other one is lost: then a write takes ${writeMs({ leader: b, lost: a })} ms in B, and ${writeMs({ leader: a, lost: b })} ms in A.`,
        "Read the configuration locally, and ask the leader only when it must be the newest.",
        "Three sites are enough for a loss; if a replica may lie, it takes four.",
      ),
    ];
  },
};
