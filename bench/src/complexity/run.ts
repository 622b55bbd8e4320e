/** Counts what `narses bench complexity` does not: merged votes, reads, basic Paxos and state transfers. */
import { Checks, ENGINES, type Outcome, type Plot, type Table } from "@narses/lab";
import { byLength, type Length } from "../presets.ts";
import { crash } from "./crash/scenarios.ts";
import { normal, pipeline } from "./scenarios.ts";
import { transfer, type TransferRow } from "./transfer.ts";

const PIPELINE_DEPTH = 8;
const EVENTS = ["batch", "push", "election", "takeover", "read"] as const;
const CRASH_ENGINES = [
  ["raft", "Raft"],
  ["multiPaxos", "Multi-Paxos"],
  ["basicPaxos", "Basic Paxos"],
] as const;

const LEAVES_OUT =
  "**What these counts leave out.** Every message takes one delay, and no replica lies. The bytes leave out what the " +
  "transport adds. An election begins when its candidate's timer has run out, and a state transfer begins with its " +
  "first request. The closed forms of other protocols are not counted at all.";

/** The columns are the fields of the rows. */
const tableOf = (title: string, rows: readonly object[]): Table => ({
  title,
  columns: Object.keys(rows[0] ?? {}).map((key) => key.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)),
  rows: rows.map((row) => Object.values(row).map((cell: string | number | undefined) => cell ?? NaN)),
});

const OTHER_PROTOCOLS: Plot = {
  id: "messages",
  title: "Closed forms of Byzantine protocols",
  x: "replicas, n",
  y: "messages per batch",
  series: ENGINES.filter(({ faults }) => faults === "Byzantine").map(({ name, messages }) => ({
    name,
    points: [4, 7, 16, 31, 64, 100].map((n) => ({ n, x: n, y: messages(n) })),
  })),
};

export async function furtherCounts(length: Length, progress: (text: string) => void): Promise<Outcome> {
  const checks = new Checks();
  const sizes = [1, 2, 3, 4, 5, 7, ...byLength(length, [], [16, 31], [16, 31, 64, 100])];
  progress("single and merged votes, and the crash-tolerant protocols");
  const textbook = sizes.map((n) => normal(n, checks));
  const pipelines = sizes.filter((n) => n >= 4).map((n) => pipeline(n, PIPELINE_DEPTH, checks));
  const crashes = sizes.flatMap((n) => {
    const row = crash(n, checks);
    return CRASH_ENGINES.flatMap(([key, engine]) =>
      EVENTS.filter((event) => row[key][event] !== undefined).map((event) => ({
        engine,
        n,
        event,
        ...row[key][event],
      })),
    );
  });
  const transfers: TransferRow[] = [await transfer({ n: 4, bits: 8, keys: 100 }, checks)];
  for (const n of byLength(length, [4], [4, 7, 16], [4, 7, 16, 31, 100])) {
    progress(`state transfer, n = ${n}`);
    transfers.push(await transfer({ n, bits: 12, keys: 1_000 }, checks));
  }
  const forms = ENGINES.map(({ name, formula, signatures, delays, faults }) => ({
    name,
    formula,
    signatures,
    delays,
    faults,
  }));
  const tables = [
    tableOf("The messages of a batch in other protocols, as closed forms", forms),
    tableOf("A batch in PBFT, with each vote in its own message", textbook),
    tableOf(`A batch in PBFT, when ${PIPELINE_DEPTH} slots share their vote frames`, pipelines),
    tableOf("Raft and Paxos. A push announces a decision, and a takeover is an election with open slots", crashes),
    tableOf("A state transfer to an empty replica, from n − 1 donors", transfers),
  ];
  return {
    checks: checks.all,
    sections: [{ title: "Further counts", text: [LEAVES_OUT], tables, plots: [OTHER_PROTOCOLS] }],
  };
}
