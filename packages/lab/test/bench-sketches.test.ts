/** Measures and searches sketches through the command line. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { csvOf } from "../src/complexity/index.ts";
import { describe, expect, test } from "vitest";
import { suiteDirectory } from "../../../test/support/directories.ts";
import type { ComplexityRow } from "../src/bench/complexity-report.ts";
import { run } from "../../cli/test/run.ts";
import { type Bug, BUGS, sourceWith } from "./sketch-bugs.ts";

const root = suiteDirectory();

function write(name: string, source: string): string {
  writeFileSync(join(root, name), source);
  return join(root, name);
}

async function rowsOf(line: string): Promise<readonly ComplexityRow[]> {
  const { exit, out } = await run("bench", "complexity", "--json", ...line.split(" "));
  expect(exit).toBe(0);
  return (JSON.parse(out) as { rows: ComplexityRow[] }).rows;
}

describe("counts", () => {
  test.each(["textbook-pbft", "hotstuff", "tendermint", "simplex"])("%s meets its closed forms", async (name) => {
    const rows = await rowsOf(`--engine ${name} --n 4,5,10 --batch 3`);
    expect(rows).toHaveLength(3);
    for (const { counted, closedForm } of rows) expect(counted).toEqual({ ...closedForm, diskWaits: null });
  });

  test.each(["--crashed 0", "--crashed 2", "--scenario view-change --slots 1"])(
    "textbook PBFT has the latency of the engine with %s",
    async (options) => {
      const [engine, sketch] = await rowsOf(`--engine pbft,textbook-pbft --n 7 --delay 50 ${options}`);
      expect(sketch).toMatchObject({ kind: "sketch", latencyMs: 50 * (engine?.counted.delays ?? 0) });
    },
  );

  test("a crashed leader stops chained HotStuff with four replicas, but not with seven", async () => {
    const rows = await rowsOf("--engine hotstuff --n 4,7 --scenario view-change");
    expect(rows.map(({ decides }) => decides)).toEqual([false, true]);
  });

  test("a sketch that stalls before its leader's crash is told from one that stalls after it", async () => {
    const short = write("short.ts", sourceWith(["simplex", "", "view = next;", "view = next; if (next > 5) return;"]));
    expect(await rowsOf(`--engine ${short},hotstuff --n 4 --scenario view-change`)).toMatchObject([
      { decides: false, tookPlace: false },
      { decides: false, tookPlace: true },
    ]);
    const { out } = await run("bench", "complexity", "--engine", short, "--n", "4", "--scenario", "view-change");
    expect(out).toContain("no leader crashed");
  });

  test("a crashed replica has a turn where the leaders rotate, and none under a stable leader", async () => {
    const rows = await rowsOf("--engine simplex,textbook-pbft --n 4 --crashed 1");
    expect(rows.map(({ tookPlace }) => tookPlace)).toEqual([true, false]);
  });

  test("a sketch's names stay text in the page, the plots and the CSV file", async () => {
    const source = sourceWith(["hotstuff", "", "", ""])
      .replaceAll("VOTE", "=<img>,1")
      .replaceAll("PROPOSE", "__proto__");
    await run("bench", "complexity", "--n", "4", "--engine", write("<img>.ts", source), "--csv", join(root, "out.csv"));
    const read = (name: string): string => readFileSync(join(root, name), "utf8");
    expect(read("out.html") + read("out-bytes.svg")).not.toContain("<img>");
    expect(read("out-bytes.svg")).toContain("&lt;img&gt;.ts");
    expect(read("out.csv")).toContain(`,"'=<img>,1_messages",`);
    expect(csvOf([{ engine: "@mine.ts", change: -1 }], "\n")).toBe("engine,change\n'@mine.ts,-1\n");
  });
});

describe("the time between decisions", () => {
  // The timers of Simplex and Tendermint last 3 delays, and that of textbook PBFT lasts 6.
  test.each([
    // A view takes 2 delays. That of a crashed leader takes its timer and a round of SKIP, and decides nothing.
    ["simplex", 1, 2, (n: number) => (2 * (n - 1) + 4) / (n - 1), 2 + 4],
    ["simplex", 2, 2, (n: number) => (2 * (n - 2) + 8) / (n - 2), 2 + 8],
    // A height takes 3 delays. A crashed leader adds two timers and two rounds of votes for nil.
    ["tendermint", 1, 3, (n: number) => (3 * n + 8) / n, 3 + 8],
    // The crash costs a timer and a round of VIEW-CHANGE once, because the next primary stays.
    ["textbook-pbft", 1, 3, () => 3, 3 + 7],
  ])("%s meets its closed forms with %i crashed", async (name, crashed, period, crashPeriod, longest) => {
    const rows = await rowsOf(`--engine ${name} --n 7,10 --crashed ${crashed === 1 ? 0 : crashed}`);
    const coversCycle = name !== "textbook-pbft";
    expect(rows.map(({ pace }) => pace)).toEqual(
      [7, 10].map((n) => ({
        period,
        crashedLeader: { period: crashPeriod(n), longest, hasCrashed: true, coversCycle },
      })),
    );
  });

  test("the text and the CSV file give rates, and chained HotStuff has none with one of four replicas down", async () => {
    const csv = join(root, "rates.csv");
    const line = "bench complexity --engine raft,hotstuff,tendermint --n 4 --delay 50 --csv";
    const { out } = await run(...line.split(" "), csv);
    expect(out).toMatch(/^hotstuff \(sketch\) +4 +2 +no decision +– +10 +–$/m);
    expect(out).toMatch(/^tendermint \(sketch\) +4 +3 +5 +11 +6\.67 +4$/m);
    const [header, ...records] = readFileSync(csv, "utf8").trimEnd().split("\r\n");
    const column = header?.split(",").indexOf("crashed_leader_decisions_per_second") ?? NaN;
    expect(records.map((record) => record.split(",")[column])).toEqual(["", "", "4"]);
  });

  test("a sketch that fails only after a crash keeps its counts and its exit status", async () => {
    const source = sourceWith(["simplex", "", "timedOutView = view;", 'throw new RangeError("oops");']);
    expect(await rowsOf(`--engine ${write("fragile.ts", source)} --n 4`)).toMatchObject([
      { counted: { messages: 39 }, pace: { period: 2, failure: expect.stringContaining("oops") as string } },
    ]);
  });
});

describe("the search", () => {
  test("it shortens a fork to a small part of its scenario", async () => {
    const { exit, out } = await run(
      "bench",
      "forks",
      write("bug.ts", sourceWith(BUGS[0] as Bug)),
      "--seeds=30",
      "--json",
    );
    expect(exit).toBe(6);
    expect(JSON.parse(out).fork.events).toBeLessThan(30);
  });

  test("it says that finding no fork is no proof", async () => {
    const ran = await run("bench", "forks", "hotstuff", "--seeds", "50");
    expect(ran).toMatchObject({ exit: 0, out: expect.stringContaining("no proof") as string });
  });

  test("it refuses a fork that does not replay", async () => {
    const source = "let runs = 0; export default (host) => { host.decide(1, `v${runs++ === 2}`); return () => {}; };";
    expect((await run("bench", "forks", write("once.ts", source), "--seeds=1", "--n=4")).err).toContain("replay");
  });
});

describe.each(["complexity --n 4 --engine", "forks --seeds 3"])("bench %s with a bad sketch", (command) => {
  const bench = (source: string) => run("bench", ...command.split(" "), write("bad.ts", source));
  const handling = (code: string): string =>
    `export default (host) => { host.send("all", { type: "A", view: 1, list: [] });\nreturn (from, m) => { ${code} }; };`;

  test.each([
    ["bad.ts:2: oops", handling('throw new RangeError("oops");')],
    ["fails: null", handling("throw null;")],
    ["changes a message", handling("m.view++;")],
    ["changes a message", handling("m.list.push(1);")],
    ["floods its host", handling("for (;;) host.newValue();")],
    ["floods the network", handling('if (from !== host.id) for (let i = 0; i < 200; i++) host.send("all", m);')],
    ["no Set", handling("host.send(0, { ...m, list: new Set() });")],
    ["a receiver", handling("host.send(9, m);")],
    ["real timer", handling("setTimeout(() => {});")],
    ["synchronous", "export default () => async () => {};"],
    ["message handler", "export default () => {};"],
    ["as its default", "const mine = 1;"],
    ["cannot be compiled", "export default ("],
  ])("the error names the file and says “%s”", async (problem, source) => {
    const { exit, err } = await bench(source);
    expect(err).toContain(problem);
    expect(err).toContain(join(root, "bad.ts"));
    expect(exit).toBe(3);
  });

  test("a sketch that decides nothing is reported so", async () => {
    const { out } = await bench(handling("if (from !== host.id) host.send(from, m);"));
    expect(out).toMatch(/no decision|decided nothing/);
  });
});
