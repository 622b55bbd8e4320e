/** Sends the same random calls from four sessions to a real ZooKeeper and to ours. Even the zxids must be equal. */
import { expect, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { until } from "../../../../test/support/wait.ts";
import { Random } from "../../../../test/reads/histories.ts";
import { OP } from "../../src/protocol/requests.ts";
import { useTinySteps } from "../../../../test/support/services/tiny-steps.ts";
import { backlog } from "../../src/state-machine/backlog.ts";
import { CLOSE, create, logIn, MODE, PING, type Call } from "../support/calls.ts";
import { Client, type Reply } from "../support/client.ts";
import { startInProcess } from "../support/in-process.ts";
import { IS_FULL, startZooKeeper } from "../support/servers.ts";
import { RandomCalls, ROLES } from "./random-calls.ts";

const SEEDS = IS_FULL ? 40 : 12;
const STEPS = 80;

/** The sessions on one server, with one for each role. */
class Sessions {
  readonly #port: number;
  readonly #clients: Client[] = [];
  /** The ids of all sessions so far. An id's index stands for it in the comparison. */
  readonly #ids = [""];

  constructor(port: number) {
    this.#port = port;
  }

  async connect(role: number, how: "new" | "resumed"): Promise<void> {
    const old = this.#clients[role];
    const client = await Client.connect(this.#port, how === "resumed" ? old?.resumption : {});
    await old?.closed;
    this.#clients[role] = client;
    this.#ids.push(client.granted?.session ?? "");
    for (const login of ROLES[role]?.logins ?? []) await client.must(logIn(login));
  }

  /** Returns the answers, the events that the caller had when its last answer came, and then the events of everybody. */
  async run(role: number, calls: readonly Call[]): Promise<{ replies: Reply[]; early: string[]; events: string[][] }> {
    const client = this.#clients[role] as Client;
    const replies = await client.pipeline(calls);
    const early = client.events.splice(0);
    await Promise.all(this.#clients.map((own) => own.send(PING)));
    const events = this.#clients.map((own) => own.events.splice(0));
    // ZooKeeper deletes a session's nodes in the order of a hash table.
    if (calls.includes(CLOSE)) for (const list of [early, ...events]) list.sort();
    const masked = JSON.stringify(replies, (name, value: unknown) => {
      if (name === "ctime" || name === "mtime") return Math.sign(value as number);
      return name === "ephemeralOwner" ? this.#ids.indexOf(value as string) : value;
    });
    return { replies: JSON.parse(masked) as Reply[], early, events };
  }
}

/** With `jobs`, sessions end often and with many nodes. Returns the kinds of calls that were sent. */
async function compareRandomCalls(jobs?: ReturnType<typeof useTinySteps>): Promise<Set<number>> {
  const kinds = new Set<number>();
  const [realPort, { port }] = await Promise.all([startZooKeeper(), startInProcess()]);
  const [real, ours] = [new Sessions(realPort), new Sessions(port)];
  const connect = (role: number, how: "new" | "resumed") =>
    Promise.all([real.connect(role, how), ours.connect(role, how)]);
  for (const role of ROLES.keys()) await connect(role, "new");
  const seen = new Set<number | string>();
  let zxid = 0;
  const seeds = jobs ? SEEDS / 2 : SEEDS;
  for (let seed = 1; seed <= seeds; seed++) {
    const random = new Random(`zookeeper/${seed}`);
    const source = new RandomCalls(random, `/${seed}`);
    const compare = async (role: number, calls: readonly Call[]): Promise<void> => {
      for (const { op } of calls) {
        kinds.add(op);
        jobs?.note(op);
      }
      const [expected, actual] = await Promise.all([real.run(role, calls), ours.run(role, calls)]);
      const sent = JSON.stringify(calls).replace(/y{20,}/g, "y…");
      expect(actual, `seed ${seed}, after zxid ${zxid}, role ${role}: ${sent}`).toEqual(expected);
      for (const reply of expected.replies) {
        source.learn(reply.path);
        seen.add(reply.error);
        zxid = Math.max(zxid, reply.zxid);
      }
      for (const event of expected.events.flat()) seen.add(event.split(" ")[0] as string);
    };
    await compare(0, [create(`/${seed}`)]);
    for (let step = 0; step < STEPS; step++) {
      const role = random.pick([0, 0, 1, 1, 2, 3]);
      const calls = Array.from({ length: random.int(1, 6) }, () => source.next(ROLES[role]!, zxid));
      // ZooKeeper may still check a pipelined write against the old ACL, so a pipeline ends with each setACL.
      while (calls.length > 0)
        await compare(role, calls.splice(0, calls.findIndex(({ op }) => op === OP.SET_ACL) + 1 || calls.length));
      if (random.chance(0.02)) await connect(role, "resumed");
      if (random.chance(jobs ? 0.8 : 0.97)) continue;
      if (jobs) await compare(role, source.fill());
      await compare(role, [CLOSE]);
      await connect(role, "new");
    }
    if (jobs === undefined || seed < seeds) continue;
    // The jobs advance with the clock, so a rare kind may have missed them all. Here a job waits for each kind.
    for (const kind of kinds) {
      const root = `/kind${kind}`;
      const ephemerals = ["a", "b", "c", "d", "e"].map((name) => create(`${root}/${name}`, "", MODE.EPHEMERAL));
      await until(() => !jobs.areUnfinished);
      await compare(3, [create(root), ...ephemerals]);
      const closed = compare(3, [CLOSE]);
      jobs.areHeld = true;
      await closed;
      await connect(3, "new");
      await until(() => jobs.areUnfinished);
      const [role, call] = kind === CLOSE.op ? [2, CLOSE] : new RandomCalls(random, root).nextOfKind(kind, zxid);
      await compare(role, [call]);
      if (call === CLOSE) await connect(role, "new");
    }
  }
  const outcomes = [0, -8, -101, -102, -103, -108, -110, -111, -114, -121, "created", "deleted", "changed", "children"];
  expect([...seen]).toEqual(expect.arrayContaining(outcomes));
  return kinds;
}

test.skipIf(!hasPrograms("zookeeper-java"))("random calls get ZooKeeper's answers, Stats and events", async () => {
  await compareRandomCalls();
});

test.skipIf(!hasPrograms("zookeeper-java"))("every kind of call gets them while jobs are unfinished too", async () => {
  const jobs = useTinySteps(backlog, undefined, 50);
  const kinds = await compareRandomCalls(jobs);
  expect(jobs.met).toEqual(kinds);
});
