/** Real replicas whose programs differ only in the text of a refusal. */
import { rmSync, writeFileSync } from "node:fs";
import { AppRejection, type StateMachine } from "@narses/core";
import { expect, onTestFinished, test } from "vitest";
import { clientKey } from "../../execution/test/support/cluster.ts";
import { eventually, until } from "../../../test/support/wait.ts";
import { Site } from "./site.ts";

const refusing = (text: string): StateMachine<number> => ({
  apply(op) {
    if (op < 0) throw new AppRejection("LOW", text);
    return op;
  },
});
const [right, wrong] = [refusing("too low"), refusing("to low")];

async function forked(deviants: number) {
  const site = new Site();
  onTestFinished(() => site.close());
  await site.ok(`init @c --port ${await site.port()}`);
  for (const id of [0, 1, 2, 3]) await site.start(`c/replica-${id}`, { app: id < 4 - deviants ? right : wrong });
  const client = await site.replicas[0]!.client(clientKey());
  await client.submit(1);
  void client.submit(-1).catch(() => undefined);
  const repair = async (id: number) => {
    await site.replicas[id]!.stop();
    rmSync(site.path(`c/replica-${id}/data`), { recursive: true });
    await site.start(`c/replica-${id}`, { app: right, rejoin: true });
    const replica = site.replicas.pop()!;
    site.replicas[id] = replica;
    await until(() => replica.status().engine.silence === undefined && replica.health().ready);
  };
  return { site, client, repair };
}

const OPERATION = /block 2\b.* the result of operation 0 of bundle 0 \(request 2 of client \w{12}\)/;
const PROGRAM = `version 1 of the rules without an approved file, Node ${process.versions.node}`;

test("one replica that differs stops signing, and the others serve on", async () => {
  const { site, client, repair } = await forked(1);
  await eventually(() => expect(site.replicas[3]!.why().headline).toMatch(OPERATION));
  await eventually(() => expect(site.replicas[0]!.why().headline).toContain("replica 3 reports another block 2"));
  const { repliesSent } = site.replicas[3]!.status().counters;
  const { seq } = await client.submit(7);
  await until(() => site.replicas[3]!.status().head.seq >= seq);
  expect(site.replicas[3]!.status().counters.repliesSent).toBe(repliesSent);
  for (const [method, params] of [
    ["attest", { seq, of: "operation", index: 0 }],
    ["follow", { after: 0, full: false, waitMs: 0 }],
    ["events", { after: 0, full: false, waitMs: 0 }],
  ] as const)
    await expect(client.call(3, method, params)).rejects.toThrow("its chain differs");
  await repair(3);
  await eventually(() => site.expectOutput("status --dir @c", 0, /have the same state root/));
});

test("two against two is named by status and by the metric, also after a restart, and is repaired in place", async () => {
  const { site, repair } = await forked(2);
  await until(() => site.replicas.every((replica) => replica.status().fork?.isFirst));
  await site.replicas[1]!.stop();
  await site.start("c/replica-1", { app: right });
  site.replicas[1] = site.replicas.pop()!;
  await eventually(async () => {
    const { exit, text } = await site.run("status --dir @c");
    expect(exit).not.toBe(0);
    expect(text).toMatch(new RegExp(`replica 1 differs from 2, 3 in ${OPERATION.source}\\n +it runs ${PROGRAM}`));
  });
  await eventually(async () =>
    expect(await site.replicas[2]!.metrics()).toMatch(
      /^narses_forked{block="2",operation="the result of .*Node.*} 1$/m,
    ),
  );
  // Which side answers first is chance, so the verdict is asked for several times.
  const source = `export const app = { apply(op) { if (op >= 0) return op; throw Object.assign(new Error("too low"), { name: "AppRejection", code: "LOW", data: {} }); } };`;
  writeFileSync(site.path("right.mjs"), source);
  for (const id of [0, 1, 0, 1, 0, 1])
    await site.expectOutput(`verify chain --dir @c --from-replica ${id} --app @right.mjs`, 0, /root is the same/);
  await site.expectOutput("verify chain --dir @c --from-replica 3 --app @right.mjs", 6, /to low/);
  // The first client may have accepted the wrong block, and would rightly stop at its successor.
  const client = await site.replicas[0]!.client(clientKey("another"));
  const waiting = client.submit(7, { timeoutMs: 240_000 });
  await repair(2);
  expect((await waiting).result).toBe(7);
  await repair(3);
  await eventually(() => site.expectOutput("status --dir @c", 0, /have the same state root/));
});
