/** Four parties with separate homes change their cluster through the replicas' mailboxes, and pass no plan file. */
import { copyFileSync, cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { approvePlan, clusterHealth, describePlan, fetchPlan, loadKey, planChange, readPlan } from "@narses/admin";
import { loadCluster, startReplica, type ReplicaOptions, type RunningReplica } from "@narses/host";
import { loadRules } from "@narses/rules";
import { silentLogger } from "@narses/runtime";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { eventually, until } from "../../../test/support/wait.ts";
import { Mailbox, type MailboxAnswer } from "../../host/src/reconfiguration/mailbox.ts";
import { runCommandLine } from "../src/command-line.ts";
import { Site } from "./site.ts";

const PARTIES = ["acme", "birch", "cobalt", "delta"];
const SMALL = "--set checkpointInterval=4 --set logWindow=8 --set pipelineDepth=2";

const site = new Site();
const running = new Map<string, RunningReplica>();
let plans = 0;

async function build(version: number, parties: readonly string[], result = version): Promise<void> {
  writeFileSync(site.path("app.ts"), `export const app = { version: ${version}, apply: () => ${result} };`);
  for (const party of parties) await site.ok(`build @app.ts --out @${party}-rules`);
}

async function start(party: string, options: Partial<ReplicaOptions> = {}): Promise<void> {
  const app = await loadRules(site.path(`${party}-rules`));
  running.set(party, await startReplica({ home: site.path(party), app, logger: silentLogger, ...options }));
}

/** Writes a plan on one party's machine, and returns its file and its ID. */
async function plan(party: string, flags = `--set pendingBundlesMax=${1_000 + plans}`) {
  const file = `@${party}-${plans++}.json`;
  const { id } = await site.ok(`cluster plan ${file} ${flags} --dir @${party}`);
  return { file, id: String(id) };
}

const approve = (what: string, party: string) => site.ok(`cluster approve ${what} --home @${party}`);
const outcomeOf = async (what: string, party: string) => (await approve(what, party))["outcome"];
const epochOf = (party: string) => running.get(party)?.cluster.epoch ?? 0;
const settled = (epoch: number) => until(() => [...running.keys()].every((party) => epochOf(party) === epoch));
const waitingAt = async (party: string) => (await site.ok(`status --dir @${party}`))["plans"];

/** The replicas share this process, so the mailbox that is asked for a party's status is that party's. */
function mailboxOf(party: string): Mailbox {
  const waiting = vi.spyOn(Mailbox.prototype, "waiting");
  running.get(party)?.status();
  const mailbox = waiting.mock.contexts.at(-1) as Mailbox;
  waiting.mockRestore();
  return mailbox;
}

beforeAll(async () => {
  const ports = await reservePorts(4);
  await build(1, PARTIES);
  for (const [id, party] of PARTIES.entries()) await site.ok(`member new @${party} --host 127.0.0.1:${ports[id]}`);
  const members = PARTIES.map((party) => `--member @${party}/member.json`).join(" ");
  await site.ok(`init @founding --app @acme-rules --clients listed ${SMALL} ${members}`);
  for (const party of PARTIES) {
    const { fingerprint } = await site.ok(`member review @${party} --cluster @founding/cluster.json`);
    await site.ok(`member join @${party} --cluster @founding/cluster.json --fingerprint ${String(fingerprint)}`);
  }
  await Promise.all(PARTIES.map((party) => start(party)));
});
afterAll(async () => {
  await Promise.all([...running.values()].map((replica) => replica.stop()));
  await site.close();
});

test("a parameter changes in four commands, and each command can be repeated", async () => {
  const { file, id } = await plan("acme", "--set pendingBundlesMax=777");
  for (let i = 0; i < 2; i++) expect(await approve(file, "acme")).toMatchObject({ outcome: "waiting", id });
  await site.expectOutput(
    "status --dir @birch",
    0,
    new RegExp(`1 of 3 approvals .replica 0.*\n.* approve ${id} --home`),
  );
  await site.expectOutput("status --dir @acme", 0, new RegExp(`You have approved it.*\n.* withdraw ${id} --home`));
  expect(await running.get("birch")?.metrics()).toMatch(/^narses_decisions_pending\S* 1$/m);
  await site.expectOutput(
    `cluster approve ${id} --home @birch --dry-run`,
    0,
    /→ 777.*signed by 1 of.*nothing was signed/s,
  );
  for (let i = 0; i < 2; i++) expect(await outcomeOf(id, "birch")).toBe("waiting");
  expect(await approve(id, "cobalt")).toMatchObject({ outcome: "applied", epoch: 1 });

  await settled(1);
  expect(running.get("delta")?.cluster.parameters.pendingBundlesMax).toBe(777);
  for (const party of PARTIES) expect(await outcomeOf(id, party)).toBe("already-applied");
  expect(await outcomeOf(file, "acme")).toBe("already-applied");
  expect(await waitingAt("birch")).toBeUndefined();
  await site.expectOutput(`cluster withdraw ${id} --home @acme`, 4, /has already been applied/);
});

test("a party approves new rules only if its own replica has the same build", async () => {
  await build(2, ["acme", "birch", "cobalt"]);
  const { file, id } = await plan("acme", "--app @acme-rules --without 3");
  await approve(file, "acme");
  await site.expectOutput(`cluster approve ${id} --home @delta`, 3, /nothing was signed.*replica 3 has no file/);
  cpSync(site.path("delta-rules"), site.path("other-rules"), { recursive: true });
  await build(2, ["other"], 666);
  copyFileSync(site.path("other-rules/v2.cjs"), site.path("delta-rules/v2.cjs"));
  await site.expectOutput(`cluster approve ${id} --home @delta`, 3, /nothing was signed.*has a file with the hash/);
  await approve(id, "birch");
  expect(await waitingAt("acme")).toMatchObject([{ id, signed: { length: 2 } }]);

  // The preflight check fails, so the last signature stays with its signer, and nobody can skip the check.
  await site.expectOutput(`cluster approve ${id} --home @cobalt`, 3, /not ready for this change/);
  expect(await waitingAt("acme")).toMatchObject([{ id, signed: { length: 2 } }]);
  copyFileSync(site.path("acme-rules/v2.cjs"), site.path("delta-rules/v2.cjs"));
  expect(await outcomeOf(id, "cobalt")).toBe("applied");
  await settled(2);
  expect(await site.ok("submit 0 --dir @delta")).toMatchObject({ result: 2 });
});

test("of two plans at once, each names the other, and the loser learns the winner", async () => {
  const [first, second] = [await plan("acme"), await plan("birch")];
  await approve(first.file, "acme");
  expect(await approve(second.file, "birch")).toMatchObject({ rivals: [first.id] });
  await Promise.all([approve(first.id, "cobalt"), approve(second.id, "cobalt")]);
  const epoch = epochOf("acme") + 1;
  const last = [`${first.id} --home @delta`, `${second.id} --home @acme`];
  const ran = await Promise.all(last.map((flags) => site.run(`cluster approve ${flags} --json`)));
  expect(ran.map(({ exit }) => exit).sort()).toEqual([0, 4]);

  await settled(epoch);
  const [won, lost] = ran[0]?.exit === 0 ? [first, second] : [second, first];
  expect(ran.find(({ exit }) => exit === 4)?.text).toContain(`has lost: plan ${won.id}`);
  await site.expectOutput(
    `cluster approve ${lost.id} --home @birch`,
    4,
    /has lost: .*\n {2}parameters.pendingBundlesMax/,
  );
  await site.expectOutput(`cluster apply ${won.file} --dir @acme`, 4, /has already been applied/);
  await site.expectOutput(`cluster apply ${won.id} --dir @acme`, 3, /is a plan's ID/);
  await site.expectOutput(`cluster apply ${lost.file} --dir @acme`, 4, /has lost: another change/);
});

test("three approvers who run at the same moment apply the plan once", async () => {
  const { file, id } = await plan("acme");
  const epoch = epochOf("acme") + 1;
  await approve(file, "acme");
  const outcomes = await Promise.all(["birch", "cobalt", "delta"].map((party) => outcomeOf(id, party)));
  expect(outcomes.filter((outcome) => outcome === "applied")).toHaveLength(1);
  await settled(epoch);
});

test("a withdrawn signature no longer counts, and an offline one does", async () => {
  const { file, id } = await plan("acme");
  const epoch = epochOf("acme") + 1;
  await site.ok(`cluster sign ${file} --home @delta`);
  await approve(file, "acme");
  expect(await site.ok(`cluster withdraw ${id} --home @acme`)).toMatchObject({ remaining: { length: 1 } });
  await eventually(async () => expect(await waitingAt("birch")).toMatchObject([{ signed: { length: 1 } }]));
  await site.expectOutput(`cluster approve ${id} --home @acme`, 4, /has withdrawn its signature/);
  expect([await outcomeOf(id, "birch"), await outcomeOf(id, "cobalt")]).toEqual(["waiting", "applied"]);
  await settled(epoch);
});

test("a command that is cut off after any line of its output can be run again", async () => {
  for (let lines = 1, isWhole = false; !isWhole; lines++) {
    const { file, id } = await plan("acme");
    const epoch = epochOf("acme") + 1;
    const cutOff = async (what: string, party: string): Promise<boolean> => {
      const abort = new AbortController();
      let left = lines;
      const stream = { write: () => void (--left === 0 && abort.abort()) };
      const io = { stdout: stream, stderr: stream, env: {}, signal: abort.signal };
      await runCommandLine(site.argv(`cluster approve ${what} --home @${party}`), io);
      return left > 0;
    };
    for (const [what, party] of [
      [file, "acme"],
      [id, "birch"],
    ] as const) {
      await cutOff(what, party);
      expect(await outcomeOf(what, party)).toBe("waiting");
    }
    isWhole = await cutOff(id, "cobalt");
    expect(await outcomeOf(id, "cobalt")).toMatch(/applied/);
    await settled(epoch);
  }
});

describe("a replica that lies about its mailbox", () => {
  type Lie = (answer: MailboxAnswer, other: MailboxAnswer) => unknown;
  const everybody = () => running.get("acme")?.cluster.replicas.map(({ publicKey }) => publicKey);
  const LIES: Record<string, Lie> = {
    "hides the plan": (answer) => ({ ...answer, steps: undefined, waiting: [] }),
    "answers with another plan": (_answer, other) => other,
    "alters the plan and its signatures": ({ steps = [], ...answer }) => ({
      ...answer,
      steps: steps.flatMap((step) => [{ ...step, config: step.config.replace('"f":1', '"f":0') }]),
    }),
    "invents signatures, withdrawals and an end": ({ steps = [], ...answer }) => ({
      ...answer,
      steps: steps.map((step) => ({
        ...step,
        signatures: everybody()?.map((key) => ({ key, signature: new Uint8Array(64) })),
      })),
      withdrawn: everybody(),
      isEnding: true,
      waiting: ["f".repeat(64)],
    }),
    "answers nonsense": () => ({ steps: "\u001b[2J" }),
  };

  test.each(Object.entries(LIES))("and %s changes nothing", async (_name, lie) => {
    const [decoy, real] = [await plan("delta"), await plan("acme")];
    const epoch = epochOf("acme") + 1;
    await approve(decoy.file, "delta");
    const liar = mailboxOf("delta");
    const fetch = liar.fetch.bind(liar);
    liar.fetch = (key, id) => lie(fetch(key, id), fetch(key, decoy.id)) as MailboxAnswer;
    liar.waiting = () => [{ id: "f".repeat(64), signed: everybody() ?? [] }];

    expect(await approve(real.file, "acme")).toMatchObject({ outcome: "waiting", complete: false, rivals: [decoy.id] });
    expect(await waitingAt("birch")).toMatchObject([{ id: decoy.id }, { id: real.id, signed: { length: 1 } }]);
    await site.expectOutput(`cluster approve ${"f".repeat(64)} --home @birch`, 3, /no replica has a plan/);
    expect([await outcomeOf(real.id, "birch"), await outcomeOf(real.id, "cobalt")]).toEqual(["waiting", "applied"]);
    await settled(epoch);
    const [{ next }] = await readPlan(site.path(real.file.slice(1)));
    expect(running.get("birch")?.cluster).toMatchObject({ f: 1, parameters: next.parameters });
  });
});

test("a plan's text stays text on the terminal, and a short ID is refused", async () => {
  const { file } = await plan("acme");
  const path = site.path(file.slice(1));
  const json = JSON.parse(readFileSync(path, "utf8")) as { next: { replicas: { addresses: string[] }[] } };
  json.next.replicas[0]?.addresses.push("/dns4/a\u001b[2J\u202eb.example/tcp/7100");
  writeFileSync(path, JSON.stringify(json));
  const { text } = await site.run(`cluster approve ${file} --home @acme --dry-run`);
  expect(text).toContain("b.example");
  expect([...text].filter((character) => /[^\n\P{C}]/u.test(character))).toEqual([]);
  await site.expectOutput("cluster approve 0123456789abcdef --home @acme", 2, /exactly 64 digits/);
});

test("a program does the same, with one replica dead", async () => {
  await running.get("delta")?.stop();
  running.delete("delta");
  const keyOf = (party: string) => ({ key: site.path(`${party}/replica.key`) });
  // This file is of the founding, and the functions follow the epochs by themselves.
  const founded = await loadCluster(site.path("founding/cluster.json"));
  const client = await (running.get("cobalt") as RunningReplica).client(loadKey(site.path("cobalt/admin.key")).key);
  onTestFinished(() => client.close());
  await client.submit(0);
  const { plan: planned } = await planChange(client, { parameters: { pendingBundlesMax: 555 } });
  await approvePlan(founded, planned, keyOf("acme"));
  const [{ id = "" } = {}] = (await clusterHealth(client)).plans ?? [];
  const fetched = await fetchPlan(founded, id, keyOf("birch"));
  expect(describePlan(client.epochs.file, fetched)).toContain("→ 555");
  expect(await approvePlan(founded, fetched, keyOf("birch"))).toMatchObject({ outcome: "waiting", complete: false });
  expect(await approvePlan(founded, fetched, keyOf("cobalt"))).toMatchObject({ outcome: "waiting", complete: true });
  const { outcome, epoch } = await approvePlan(founded, fetched, { ...keyOf("cobalt"), client });
  expect(outcome).toBe("applied");
  await start("delta");
  await settled(epoch);
});

test("replacing a party passes only the new member's file and the cluster file", async () => {
  const [port] = await reservePorts(1);
  mkdirSync(site.path("post"));
  await site.ok("cluster show --dir @acme --save @post/cluster.json");
  await site.ok(`member new @elm --host 127.0.0.1:${port} --as 3 --cluster @post/cluster.json`);
  cpSync(site.path("acme-rules"), site.path("elm-rules"), { recursive: true });
  const joined = start("elm");
  const { adminKey } = JSON.parse(readFileSync(site.path("delta/member.json"), "utf8")) as { adminKey: string };
  const { file, id } = await plan("acme", `--member @elm/member.json --expel ${adminKey}`);
  await site.expectOutput(`cluster approve ${id} --home @elm`, 3, /no replica has a plan/);
  await approve(file, "acme");
  for (const party of ["birch", "delta"]) expect(await approve(id, party)).toMatchObject({ complete: false });
  // Elm's client key is not admitted yet, so it leaves the plan to one of the others.
  expect(await approve(id, "elm")).toMatchObject({ outcome: "waiting", complete: true });
  await site.expectOutput(`cluster approve ${id} --home @acme`, 0, /history is handed over.*is applied/s);
  await joined;
  expect(await running.get("delta")?.stopped).toBeUndefined();
  for (const party of ["acme", "elm", "delta"]) expect(await outcomeOf(id, party)).toBe("already-applied");
});
