/** The home of a running replica is copied, and the copy is started too. */
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { Cluster } from "./cluster.ts";
import { reservePorts } from "../support/ports.ts";

let cluster: Cluster;
let copy: Cluster;
beforeAll(async () => {
  cluster = await Cluster.create(4);
  copy = Cluster.at(join(cluster.dir, "../copy"), 4);
}, 300_000);
afterAll(async () => {
  await copy.kill(3);
  await cluster.destroy();
});

test("a peer and both processes report that the key of replica 3 is used twice, until one process is stopped", async () => {
  const [listen = 0, admin = 0] = await reservePorts(2);
  const home = copy.home(3);
  cpSync(cluster.home(3), home, { recursive: true });
  const file = join(home, "replica.json");
  writeFileSync(
    file,
    JSON.stringify({ ...(JSON.parse(readFileSync(file, "utf8")) as object), listen: [`/ip4/127.0.0.1/tcp/${listen}`] }),
  );
  await copy.start(3, "--admin", String(admin));

  const why = async (id: number): Promise<string> =>
    (await cluster.run(["why", "--replica", String(id), "--json"])).stdout;
  const whyOfCopy = async (): Promise<string> => (await fetch(`http://127.0.0.1:${admin}/why`)).text();
  const patience = { timeout: 100_000, interval: 500 };
  await vi.waitFor(
    async () =>
      expect(await why(0)).toContain(
        "another process uses the key of replica 3. The two processes keep breaking each other's connections. Stop one of them",
      ),
    patience,
  );
  await vi.waitFor(
    async () => expect(await why(3)).toContain("another process uses the key of replica 3 (this replica)"),
    patience,
  );
  await vi.waitFor(
    async () => expect(await whyOfCopy()).toContain("another process uses the key of replica 3 (this replica)"),
    patience,
  );

  await copy.stop(3);
  await vi.waitFor(
    async () => expect(await why(0)).not.toContain('findings":["an operator: another process'),
    patience,
  );
  expect((await cluster.run(["account", "create", "alice"])).status).toBe(0);
  expect(new Set((await cluster.settled()).map(({ stateRoot }) => stateRoot)).size).toBe(1);
}, 600_000);
