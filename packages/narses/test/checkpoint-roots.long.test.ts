/** Switches `checkpointRoots` and `linear` on in a running cluster, and uses everything that depends on state roots. */
import { expect, onTestFinished, test } from "vitest";
import { Site } from "../../cli/test/site.ts";
import { connect, follow, type StateMachine } from "../src/index.ts";

test("proofs, mirrors, replays and a recovery work while blocks repeat the root of the last checkpoint", async () => {
  const site = new Site();
  onTestFinished(() => site.close());
  await site.createCluster({ replicas: 4, parameters: { checkpointInterval: 8, logWindow: 16 } });
  await site.submit("old", 3);
  const keys = [0, 1, 2].map((id) => `old/replica-${id}/replica.key`);
  await site.change("old", "--set checkpointRoots=true --set linear=true", keys);
  const head = () => site.replicas[0]?.status().head ?? expect.unreachable();
  let count = 3;
  const writeUntil = async (remainder: number) => {
    do {
      await site.submit("old", 1);
      count++;
    } while (head().seq % 8 !== remainder);
  };

  await writeUntil(0);
  await site.stable(head().seq);
  await writeUntil(1);
  const { stateRoot } = head();
  await writeUntil(3);
  expect(head().stateRoot).toBe(stateRoot);
  expect(site.replicas.some((replica) => replica.status().counters.sent.committed > 0)).toBe(true);

  // A mirror that is closed between two checkpoints opens again from its own state, without a snapshot.
  const { app } = (await import(site.path("app.mjs"))) as { readonly app: StateMachine };
  const options = { cluster: site.path("first.json"), app, dir: site.path("mirror") };
  await (await follow(options)).close();
  const resets: number[] = [];
  const mirror = await follow({ ...options, onReset: ({ seq }) => void resets.push(seq) });
  expect([await mirror.read(({ store }) => store.get("count")), resets]).toEqual([count, []]);
  await mirror.close();

  const client = await connect({ cluster: site.path("first.json") });
  onTestFinished(() => client.close());
  expect((await client.read("count")).value).toBeGreaterThan(3);
  await writeUntil(3);
  await site.ok("verify chain --dir @old --app @app.mjs");
  await site.ok("archive @history --dir @old");
  await site.stop();

  const successor = `--cluster @first.json --replicas 1 --reason fire --port ${await site.port()}`;
  await site.ok(`recover plan @recovered --archive @history --survivor @old/replica-0 --app @app.mjs ${successor}`);
  await site.start("recovered");
  expect(await site.submit("recovered", 1)).toMatchObject({ result: count + 1 });
});
