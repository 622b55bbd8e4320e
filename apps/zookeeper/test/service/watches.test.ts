/** Tests watches, the order of answers, and reconnects, over sockets against one replica. */
import { expect, test } from "vitest";
import { OP } from "../../src/protocol/requests.ts";
import { Watches, WATCH } from "../../src/service/watches.ts";
import { ERROR } from "../../src/state-machine/vocabulary.ts";
import {
  call,
  CLOSE,
  create,
  exists,
  getChildren,
  getData,
  logIn,
  MODE,
  PING,
  remove,
  setData,
} from "../support/calls.ts";
import { askWord, Client } from "../support/client.ts";
import { startInProcess } from "../support/in-process.ts";

test("each kind of watch fires as often as it should, and before the answer that shows the change", async () => {
  const { port } = await startInProcess();
  const open = () => Client.connect(port);
  const [writer, once, lasting, recursive] = await Promise.all([open(), open(), open(), open()]);
  await writer.must(create("/a"));
  await once.pipeline([getData("/a", true), getChildren("/a", true), exists("/a/b", true), getData("/a/c", true)]);
  await lasting.must(call(OP.ADD_WATCH, "/a", 0));
  await recursive.must(call(OP.ADD_WATCH, "/a", 1));
  await writer.must(getData("/a", true), setData("/a", "1"));
  expect(writer.events).toEqual(["changed /a"]);
  await writer.must(setData("/a", "2"), create("/a/b"), create("/a/c"), create("/ab"));
  for (const watcher of [once, lasting, recursive]) await watcher.must(exists("/ab"));
  expect(once.events).toEqual(["changed /a", "created /a/b", "children /a"]);
  expect(lasting.events).toEqual(["changed /a", "changed /a", "children /a", "children /a"]);
  expect(recursive.events.splice(0)).toEqual(["changed /a", "changed /a", "created /a/b", "created /a/c"]);

  await recursive.must(call(OP.CHECK_WATCHES, "/a", 3), call(OP.REMOVE_WATCHES, "/a", 3), remove("/a/b"));
  expect(await recursive.send(call(OP.CHECK_WATCHES, "/a", 3))).toMatchObject({ error: ERROR.NO_WATCHER });
  expect(recursive.events).toEqual([]);
  await lasting.must(CLOSE);
  expect(await askWord(port, "wchs")).toContain("Total watches:0");
});

test("a watcher gets no event for a node that it may not read", async () => {
  const { port } = await startInProcess();
  const [owner, stranger] = [await Client.connect(port), await Client.connect(port)];
  await stranger.must(call(OP.ADD_WATCH, "/", 1));
  await owner.must(logIn("owner:secret"), create("/private", "", 0, [[31, "auth", ""]]), create("/public"));
  await stranger.must(PING);
  expect(stranger.events).toEqual(["created /public"]);
});

test("after a reconnect, setWatches reports what was missed and watches the rest again", async () => {
  const { port } = await startInProcess();
  const [writer, old] = [await Client.connect(port), await Client.connect(port)];
  await old.must(...["/changed", "/deleted", "/parent", "/same"].map((path) => create(path)));
  old.socket.destroy();
  await writer.must(setData("/changed", "1"), remove("/deleted"), create("/parent/child"), create("/created"));
  const client = await Client.connect(port, old.resumption);
  const lists = [
    ["/changed", "/deleted", "/same"],
    ["/created", "/later"],
    ["/parent", "/same"],
    ["/changed"],
    ["/parent"],
  ];
  await client.must(call(OP.SET_WATCHES2, { long: old.lastZxid }, ...lists.map((paths) => ({ paths }))));
  expect(client.events.splice(0)).toEqual([
    "changed /changed",
    "deleted /deleted",
    "created /created",
    "children /parent",
  ]);
  await client.must(remove("/same"), create("/later"), setData("/changed", "2"), remove("/parent/child"));
  expect(client.events).toEqual(["deleted /same", "created /later", "changed /changed", "deleted /parent/child"]);
});

test("a pipelined read sees the writes before it, and none after it", async () => {
  const { port } = await startInProcess();
  const client = await Client.connect(port);
  await client.must(create("/n"));
  // The runs of writes are shorter and longer than one operation.
  const runs = [1, 2, 700, 1, 512, 513, 3];
  const calls = runs.flatMap((length) => [...Array.from({ length }, () => setData("/n", "")), exists("/n")]);
  const replies = await client.must(...calls);
  let version = 0;
  expect(replies.map(({ stat }) => stat?.version)).toEqual(
    calls.map(({ op }) => (op === OP.EXISTS ? version : ++version)),
  );
});

test("a session moves to a new connection with its ephemeral nodes, and ends with closeSession", async () => {
  const { port, log } = await startInProcess();
  const old = await Client.connect(port);
  await old.must(create("/own", "", MODE.EPHEMERAL));
  const client = await Client.connect(port, { ...old.resumption, timeoutMs: 30_000 });
  await old.closed;
  expect(log).toEqual([expect.stringContaining("the session has moved")]);
  expect(client.granted).toMatchObject({ session: old.granted?.session, timeoutMs: 40_000 });
  expect(await client.send(call(OP.GET_EPHEMERALS, "/"))).toMatchObject({ names: ["/own"] });
  await client.must(CLOSE);
  expect(await new Client(port, client.resumption).greeted).toMatchObject({ session: "", timeoutMs: 0 });
  expect(await (await Client.connect(port)).send(exists("/own"))).toMatchObject({ error: ERROR.NO_NODE });
});

test("the watches of a gateway are bounded, and a closed connection frees its share", () => {
  const watches = new Watches<number>();
  const path = `/${"p".repeat(2 ** 20)}`;
  const fill = (): void => {
    for (let watcher = 0; watcher < 256; watcher++) watches.add(watcher, path, WATCH.DATA);
  };
  expect(fill).toThrow("has no room for another");
  watches.removeAll(0);
  watches.add(255, path, WATCH.RECURSIVE);
  expect(watches.counts).toEqual({ watches: 255, paths: 1, watchers: 255 });
});
