/** Builds the tables and metrics for the crash-tolerant engines. */
import type { Cell, Metric, Section, Table } from "../../result.ts";
import type { CrashCost } from "@narses/complexity";
import type { NormalRow } from "../scenarios.ts";
import { OPEN, type CrashRow, type EngineRow } from "./scenarios.ts";

const SHOWN: ReadonlySet<number> = new Set([1, 2, 3, 4, 5, 7, 9, 15, 31, 63, 100]);
const FAULTS = [1, 2, 3, 5, 10, 20, 33] as const;

type Name = Exclude<keyof CrashRow, "n">;

const cell = (cost: CrashCost | undefined, field: keyof CrashCost): Cell => cost?.[field] ?? "–";
const shown = (rows: readonly CrashRow[]): readonly CrashRow[] => rows.filter(({ n }) => SHOWN.has(n));

const logColumns = (leader: string): Table["columns"] => [
  "n",
  "a batch 2(n−1)",
  "bytes",
  "disk waits n",
  "delays",
  "word of the decision 2(n−1)",
  "a batch alone 4(n−1)",
  "new leader 6(n−1)",
  "bytes",
  leader,
  "delays",
  `with ${OPEN} open slots`,
  "bytes",
  "a read 2(n−1)",
  "bytes",
  "delays",
];

const logRow = (n: number, { batch: b, push, alone, election: e, takeover, read }: EngineRow): readonly Cell[] => [
  n,
  b.messages,
  cell(b, "bytes"),
  b.fsyncs,
  b.delays,
  push.messages,
  alone,
  cell(e, "messages"),
  cell(e, "bytes"),
  cell(e, "fsyncs"),
  cell(e, "delays"),
  cell(takeover, "messages"),
  cell(takeover, "bytes"),
  read.messages,
  cell(read, "bytes"),
  read.delays,
];

const raftTable = (rows: readonly CrashRow[]): Table => ({
  title: "Raft, counted in the simulator (equal to theory at every n)",
  columns: logColumns("disk waits 2n"),
  rows: shown(rows).map(({ n, raft }) => logRow(n, raft)),
  note: [
    "No message between replicas is signed. The first columns hold while batches follow one another: the next APPEND carries the commit index.",
    "After the last batch, the next heartbeat carries it and is answered. A lone batch pays for both rounds, but the client never waits for the second.",
    "A new leader asks whether it would be elected, is elected, and appends a null batch, which decides whatever it found open.",
    "One heartbeat serves every read that waits; nothing is written.",
  ].join(" "),
});

const multiPaxosTable = (rows: readonly CrashRow[]): Table => ({
  title: "Multi-Paxos, counted in the simulator (equal to theory at every n)",
  columns: logColumns("disk waits n"),
  rows: shown(rows).map(({ n, multiPaxos }) => logRow(n, multiPaxos)),
  note: [
    "The costs are those of Raft, except for elections, which any replica can win. One promise covers all slots and reports the votes in the open ones. The new leader proposes those again in one message.",
    "That takes two more delays and one more write at each replica; where nothing is open, it leads at once.",
  ].join(" "),
});

const basicPaxosTable = (rows: readonly CrashRow[]): Table => ({
  title: "Basic Paxos, counted in the simulator (equal to theory at every n)",
  columns: ["n", "a value 4(n−1)", "disk waits 2n", "delays", "telling the others n−1"],
  rows: shown(rows).map(({ n, basicPaxos: { batch: b, push } }) => [n, b.messages, b.fsyncs, b.delays, push.messages]),
  note: "It elects its proposer anew for every value. Bytes are not counted: it has no layout on the wire. A linearizable read is a value like any other.",
});

/** Compares the engines at the same number of tolerated faults, whether crashes or Byzantine. */
export function faultsTable(rows: readonly CrashRow[], normal: readonly NormalRow[]): Table {
  return {
    title:
      "The same number of faults f: crashes only with n = 2f+1, Byzantine faults too with n = 3f+1; per batch, counted",
    columns: [
      "f",
      "Raft, Multi-Paxos: n",
      "messages 4f",
      "disk waits",
      "signatures",
      "delays",
      "basic Paxos: messages 10f",
      "PBFT: n",
      "messages 6f(3f+1)",
      "disk waits",
      "signatures",
      "delays",
      "messages, PBFT / Raft",
    ],
    rows: FAULTS.flatMap((f) => {
      const crash = rows.find(({ n }) => n === 2 * f + 1);
      const pbft = normal.find(({ n }) => n === 3 * f + 1);
      if (crash === undefined || pbft === undefined) return [];
      const { batch } = crash.raft;
      return [
        [
          f,
          crash.n,
          batch.messages,
          batch.fsyncs,
          0,
          batch.delays,
          crash.basicPaxos.alone,
          pbft.n,
          pbft.messages,
          pbft.fsyncs,
          pbft.made,
          pbft.delays,
          pbft.messages / batch.messages,
        ],
      ];
    }),
    note: "The figures are for batches that follow one another, and count only signatures between replicas. Basic Paxos includes the messages that announce the decision, because no later message carries it.",
  };
}

export function crashSection(rows: readonly CrashRow[], normal: readonly NormalRow[]): Section {
  const pbft = normal.find(({ n }) => n === 3);
  const raft = rows.find(({ n }) => n === 3)?.raft;
  return {
    title: "Crashes only: Raft and Paxos",
    text: [
      "The engines of `@narses/raft` and `@narses/paxos` on the same lock-step network. Each figure must equal its closed form, or the run fails.",
      ...(pbft === undefined || raft === undefined
        ? []
        : [
            `On three machines PBFT tolerates no Byzantine replica either: there it takes ${pbft.messages} messages and ${pbft.made} signatures a batch, Raft ${raft.batch.messages} and none.`,
          ]),
    ],
    tables: [faultsTable(rows, normal), raftTable(rows), multiPaxosTable(rows), basicPaxosTable(rows)],
  };
}

const NAMES: Readonly<Record<Name, string>> = { raft: "Raft", multiPaxos: "Multi-Paxos", basicPaxos: "basic Paxos" };

export function crashMetrics(rows: readonly CrashRow[]): Readonly<Record<string, Metric>> {
  const metrics: Record<string, Metric> = {};
  const count = (name: string, value: number | undefined, unit: string): void => {
    if (value !== undefined) metrics[name] = { value, unit, kind: "count", better: "lower" };
  };
  for (const row of shown(rows)) {
    for (const [key, engine] of Object.entries(NAMES) as [Name, string][]) {
      const { batch, alone, election, read }: EngineRow = row[key];
      const name = `${engine} n=${row.n}`;
      count(`${name} messages`, batch.messages, "messages/batch");
      count(`${name} messages, alone`, alone, "messages/batch");
      count(`${name} bytes`, batch.bytes, "B/batch");
      count(`${name} disk waits`, batch.fsyncs, "fsyncs/batch");
      count(`${name} new leader messages`, election?.messages, "messages");
      count(`${name} read messages`, read.messages, "messages/read");
    }
  }
  return metrics;
}
