/** Runs each kind of example program as its page says, and checks the outcome. */
import { readFileSync } from "node:fs";
import { connect } from "narses";
import { expect } from "vitest";
import { MOVABLE_CLOCK } from "../../docs/follow-tutorial.ts";
import { reservePorts } from "../../support/ports.ts";
import type { Child } from "../../support/processes.ts";
import { eventually } from "../../support/wait.ts";
import type { Folder } from "./folder.ts";

export type Run = (folder: Folder, file: string) => Promise<void>;

export async function outputOf(child: Child): Promise<string> {
  const { status, stdout, stderr } = await child.ended();
  expect(status, stderr).toBe(0);
  return stdout;
}

/** Other tests use the default ports, so a program's `createCluster` gets free ones. */
async function useFreePorts(folder: Folder, file: string): Promise<void> {
  const [port] = await reservePorts(4);
  const code = readFileSync(folder.path(file), "utf8");
  const onFreePorts = `((directory, options) => createCluster(directory, { ...options, port: ${port} }))(`;
  folder.write(file, code.replace("createCluster(", onFreePorts));
}

export const fourCounters: Run = async (folder, file) => {
  await useFreePorts(folder, file);
  expect(await outputOf(folder.node(file))).toMatch(/^total 5, signed by replicas \d,\d/);
};

/** The program runs a replica until it is stopped, and submits one operation with this result. */
export const embeddedReplica =
  (result: unknown): Run =>
  async (folder, file) => {
    await useFreePorts(folder, file);
    const cluster = folder.path("cluster/cluster.json");
    await buildRulesFor(folder, [file]);
    // The mark shows that the program has come to its end, or to the line at which it waits for the replica's end.
    const code = readFileSync(folder.path(file), "utf8");
    folder.write(file, code.replace(/(?=const error = await replica\.stopped)|$/, 'console.log("## serving");'));
    const program = folder.node(file);
    await program.printed(/^## serving/m);
    await using client = await connect({ cluster });
    for await (const { operations } of client.blocks({ from: 1, to: 1 }))
      expect(operations).toMatchObject([{ result: { status: "ok", value: result } }]);
    expect(program.isRunning).toBe(true);
  };

/** Builds the counter into the folder `rules`, if one of these examples loads it from there. */
export async function buildRulesFor(folder: Folder, files: readonly string[]): Promise<void> {
  if (files.some((file) => readFileSync(folder.path(file), "utf8").includes("loadRules")))
    await outputOf(folder.command("narses build new/app.ts"));
}

export const ownCommands: Run = async (folder, file) => {
  await folder.createCluster("tally");
  await folder.node(file, "start", "--home", "tally/replica-0").printed(/^ready/m);
  expect(await outputOf(folder.node(file, "vote", "3", "--dir", "tally"))).toMatch(/^counted in block 1/);
};

export const simulation: Run = async (folder, file) => {
  expect(await outputOf(folder.command(`narses-sim --app ${file} --seeds 1 --faults byzantine`))).toMatch(/ok ×/);
};

export const auction: Run = async (folder, file) => {
  const phaseMs = 3_600_000;
  folder.write("clock.cjs", MOVABLE_CLOCK);
  folder.write("ahead", "0");
  folder.environment["NODE_OPTIONS"] = "--require ./clock.cjs";
  const cluster = await folder.startCluster("examples/auction/app.ts");
  delete folder.environment["NODE_OPTIONS"];
  folder.copy("cluster/admin.key", "birch.key");
  await using acme = await connect({ cluster });
  await using birch = await connect({ cluster, key: folder.path("birch.key") });
  await acme.submit({ type: "join", company: "acme" });
  await birch.submit({ type: "join", company: "birch" });
  await acme.submit({ type: "open", lot: "crane", phaseMs });
  const endPhases = async (): Promise<void> => {
    for await (const { event } of await acme.subscribe<{ type: string }>({ from: 1 })) {
      if (event.type === "committed") folder.write("ahead", String(phaseMs));
      if (event.type === "revealed") return folder.write("ahead", String(2 * phaseMs));
    }
  };
  const [output] = await Promise.all([outputOf(folder.node(file, "birch", "crane", "950")), endPhases()]);
  expect(output).toContain("birch wins with 950");
};

export const replacement: Run = async (folder, file) => {
  // The example's replica runs the plain application, so the others must run it too.
  await folder.createCluster("cluster", 4);
  folder.write(
    "replicas.mjs",
    `import { silentLogger, startReplica } from "narses";
    import { app } from "./examples/auction/app.js";
    for (const id of [0, 1, 2, 3]) await startReplica({ home: "cluster/replica-" + id, app, logger: silentLogger });
    console.log("ready");`,
  );
  await folder.node("replicas.mjs").printed(/^ready/m);
  await eventually(async () =>
    expect(await outputOf(folder.command("narses status --dir cluster"))).toContain("all replicas answer"),
  );
  const [port] = await reservePorts(1);
  await folder.node(file, "3", `127.0.0.1:${port}`).printed(/replica 3 runs here from epoch 1 on/);
};

export const parcels: Run = async (folder, file) => {
  const [port = 0] = await reservePorts(8);
  const url = (server: number): string => `http://127.0.0.1:${port + server}/parcels/acme.P1`;
  const handOver = (server: number, to: string): Promise<Response> => {
    const headers = { "content-type": "application/json" };
    return fetch(`${url(server)}/handovers`, { method: "POST", headers, body: JSON.stringify({ to }) });
  };
  const demo = folder.node(file, "--port", String(port));
  try {
    await demo.printed(/Try these commands/);
    expect((await handOver(0, "birch")).ok).toBe(true);
    expect((await handOver(2, "cedar")).ok).toBe(false);
    await eventually(async () => expect(await (await fetch(`${url(3)}/history`)).text()).toContain("birch"));
  } finally {
    await demo.kill("SIGTERM"); // The demo then ends its web servers.
  }
};

/** Sends two lines twice from Python, and finds each of them once in the receiver's database. */
export async function messageLog(folder: Folder): Promise<void> {
  await folder.startCluster("narses:log");
  const [port] = await reservePorts(1);
  const url = `http://127.0.0.1:${port}`;
  await folder.command(`narses serve --dir cluster --port ${port}`).printed(/^ready/m);
  for (let round = 0; round < 2; round++) {
    const sender = folder.spawn("python3", "examples/log/send.py", url, "lines");
    sender.process.stdin?.end("one\ntwo\n");
    expect(await outputOf(sender)).toBe("1\n2\n");
  }
  folder.spawn("python3", "examples/log/receive.py", url, "log.db");
  const show = "import sqlite3; print(*(row[1] for row in sqlite3.connect('log.db').execute('SELECT * FROM log')))";
  await eventually(async () => expect(await outputOf(folder.spawn("python3", "-c", show))).toContain('"one" "two"\n'));
}
