/** The commands of an operator on a cluster that restricts reading, with real replicas and sockets. */
import { readFileSync } from "node:fs";
import type { StateMachine } from "@narses/core";
import type { AppClient } from "@narses/client";
import { loadCluster, startReplica } from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { expect, onTestFinished, test } from "vitest";
import { withConnection } from "../src/connection.ts";
import { until } from "../../../test/support/wait.ts";
import { Site } from "./site.ts";

function newSite(): Site {
  const site = new Site();
  onTestFinished(() => site.close());
  return site;
}

async function newKey(site: Site, file: string): Promise<string> {
  await site.ok(`key new @${file}`);
  return (JSON.parse(readFileSync(site.path(file), "utf8")) as { readonly publicKey: string }).publicKey;
}

const readingCommands = (name: string): readonly string[] => [
  "status",
  "why",
  "cluster status",
  "verify chain",
  `archive @${name}-archive`,
  `snapshot save @${name}.snapshot`,
];

test("an existing cluster restricts reading by a reconfiguration, and every command works with a key that may read", async () => {
  const site = newSite();
  await site.createCluster({ clients: "listed", reads: "open", clientKeys: [await newKey(site, "guest.key")] });
  await site.submit("old", 2);
  await site.expectOutput("status --dir @old", 0, /warning: .*anybody who reaches a replica can read.*--reads listed/);
  await site.expectOutput("cluster plan @never.plan --dir @old --reads application", 3, /has no mayRead.*PROGRAM_OLD/);
  await site.change("old", "--reads listed");
  expect(await site.ok("status --dir @old")).toMatchObject({ reads: "listed", healthy: true });
  expect(await site.ok("status --dir @old")).not.toHaveProperty("warning");

  for (const line of readingCommands("guest")) await site.ok(`${line} --cluster @first.json --key @guest.key`);
  for (const line of readingCommands("home")) await site.ok(`${line} --dir @old/replica-1`);
  await site.ok("submit 0 --cluster @first.json --key @guest.key");
  await site.ok("cluster plan @home.plan --dir @old/replica-1 --set requestTimeoutTicks=7000");
  await site.expectOutput("cluster plan @open.plan --dir @old --clients open", 0, /reads: listed → open; ANYBODY/);
}, 240_000);

test("an expelled key loses its open subscription, and every command explains the refusal", async () => {
  const site = newSite();
  const guest = await newKey(site, "guest.key");
  await site.createCluster({ clients: "listed", clientKeys: [guest] });
  const flags = { cluster: site.path("first.json"), key: site.path("guest.key"), timeout: 120 };
  await withConnection(flags, {}, async ({ client }) => {
    const events = await (client as AppClient).subscribe();
    const ending = events.next().catch((error: unknown) => error);
    await site.change("old", `--expel ${guest}`);
    expect(await ending).toMatchObject({ code: "ACCESS_DENIED" });
  });
  for (const line of ["submit 0", "status", "why", "verify chain", "archive @loot", "snapshot save @loot.snapshot"]) {
    await site.expectOutput(
      `${line} --cluster @first.json --key @guest.key`,
      3,
      /is not listed.*--admit.*ACCESS_DENIED/,
    );
  }
}, 240_000);

test("a joining replica gets the state only after the preflight check, and a restored cluster keeps the restriction", async () => {
  const site = newSite();
  await site.createCluster({ clients: "open", reads: "listed" });
  await site.submit("old", 9, 1);
  await site.stable(8);
  await site.ok(`cluster member @new-4 --as 4 --host 127.0.0.1:${await site.port()} --dir @old`);
  const { app } = (await import(site.path("app.mjs"))) as { readonly app: StateMachine };
  const lines: string[] = [];
  const logger = { ...silentLogger, info: (_fields: unknown, message: string) => void lines.push(message) };
  const giveUp = new AbortController();
  onTestFinished(() => giveUp.abort());
  const joining = startReplica({ home: site.path("new-4"), app, logger, signal: giveUp.signal });
  joining.catch(() => undefined); // It is awaited below.
  await site.ok("cluster plan @join.plan --dir @old --member @new-4/member.json");
  for (const home of ["old/replica-0", "old/replica-1", "old/replica-2", "new-4"])
    await site.ok(`cluster sign @join.plan --home @${home}`);
  await site.expectOutput("status --dir @new-4", 3, /ACCESS_DENIED/);
  expect(lines.join("\n")).not.toContain("pages of the state");

  await site.expectOutput(
    "cluster apply @join.plan --dir @old",
    0,
    /it has (\d+) of \1 pages of the state.*epoch 1 has begun/s,
  );
  site.replicas.push(await joining);
  await until(() => site.replicas.every((replica) => replica.status().voters.length === 5));
  await site.submit("old", 1);

  // A replica's key cannot ask for the checkpoint that would cover the last block.
  await site.expectOutput("snapshot save @partial.snapshot --dir @new-4", 5, /lacks blocks.*--key/s);
  await site.ok("snapshot save @state.snapshot --dir @new-4 --key @old/admin.key");
  await site.stop();
  await site.ok(
    `snapshot restore @state.snapshot --dir @old --new-cluster @again --reason test --port ${await site.port()}`,
  );
  expect((await loadCluster(site.path("again/cluster.json"))).reads).toBe("listed");
}, 240_000);
