/** Tests what readers and watchers see of an ended session whose nodes no job has reached yet. */
import { expect, test } from "vitest";
import { useTinySteps } from "../../../../test/support/services/tiny-steps.ts";
import { OP } from "../../src/protocol/requests.ts";
import { backlog } from "../../src/state-machine/backlog.ts";
import { call, CLOSE, create, exists, getChildren, MODE } from "../support/calls.ts";
import { Client } from "../support/client.ts";
import { startInProcess } from "../support/in-process.ts";

test.each([0, 20])("each watch fires before an answer shows the end, beside %i idle watches", async (idle) => {
  useTinySteps(backlog, undefined, 3_600_000);
  const { port } = await startInProcess();
  const [owner, watcher] = [await Client.connect(port), await Client.connect(port)];
  const long = `/r/${"x".repeat(300)}`;
  for (const path of ["/p", "/r", "/r/deep", long]) await owner.must(create(path));
  const recursive = ["/r/1", "/r/deep/1", `${long}/1`, `${long}/2`];
  for (const path of ["/a", "/b", "/p/1", "/p/2", ...recursive]) await owner.must(create(path, "", MODE.EPHEMERAL));
  await watcher.must(exists("/b", true), getChildren("/p", true), call(OP.ADD_WATCH, "/r", 1));
  for (let i = 0; i < idle; i++) await watcher.send(exists(`/idle-${i}`, true));
  const { zxid } = await owner.send(CLOSE);
  expect(await watcher.send(getChildren("/p"))).toMatchObject({ names: [], stat: { numChildren: 0, pzxid: zxid } });
  expect(watcher.events.toSorted()).toEqual(["children /p", ...["/b", ...recursive].map((path) => `deleted ${path}`)]);
});
