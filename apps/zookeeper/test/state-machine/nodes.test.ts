/** Tests what a comparison with a real ZooKeeper cannot show: time, our own limits, and what the state holds. */
import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { OPEN_ACL } from "../../src/state-machine/acl.ts";
import { statOf } from "../../src/state-machine/nodes.ts";
import { PATH_LENGTH_MAX } from "../../src/state-machine/paths.ts";
import { ERROR } from "../../src/state-machine/vocabulary.ts";
import { create, newTree, remove, setData } from "./tree.ts";

const HOUR_MS = 3_600_000;

test("a container goes a minute after its last child, and stays if it never had one", async () => {
  const { bench, ...tree } = await newTree();
  const own = tree.open(HOUR_MS);
  const containers = ["/unused", "/outer", "/outer/inner"].map((path) => create(path, { flags: 4 }));
  const visit = [create("/outer/inner/child"), remove("/outer/inner/child")];
  tree.write(own, [...containers, ...visit]);
  bench.advance(30_000);
  tree.write(own, visit);
  bench.apply({ type: "close", ...own });
  bench.advance(59_999);
  expect(tree.node("/outer/inner")).toBeDefined();
  bench.advance(1);
  expect([tree.node("/outer/inner"), tree.node("/outer")?.pzxid]).toEqual([undefined, tree.meta().zxid]);
  bench.advance(HOUR_MS);
  expect([tree.node("/outer"), tree.node("/unused")?.path]).toEqual([undefined, "/unused"]);
  expect(tree.meta()).toMatchObject({ dueNodes: 0, reapAt: null });
});

test("a TTL node lives from its last change, and for as long as it has a child", async () => {
  const { bench, ...tree } = await newTree();
  const own = tree.open();
  const timed = (path: string, ttl: number) => create(path, { flags: 5, ttl });
  const nodes = [timed("/a", 1_000), timed("/b", 1_000), create("/b/child"), timed("/far", 2 ** 40 - 1)];
  expect(tree.errors(own, ...nodes)).toEqual([0, 0, 0, 0]);
  for (const wrong of [timed("/c", 0), timed("/c", 2 ** 40), create("/c", { ttl: 5 }), create("/c", { flags: 7 })])
    expect(tree.errors(own, wrong)).toEqual([ERROR.BAD_ARGUMENTS]);
  bench.advance(900);
  tree.write(own, [setData("/a", null)]);
  bench.advance(999);
  expect(tree.node("/a")).toBeDefined();
  bench.advance(1);
  expect([tree.node("/a"), tree.node("/b")?.path]).toEqual([undefined, "/b"]);
  tree.write(own, [remove("/b/child")]);
  bench.advance(0);
  expect([tree.node("/b"), tree.node("/far")?.path]).toEqual([undefined, "/far"]);
});

test.each([
  [1, 128],
  [2, 42],
])("under version %i, TTL nodes that expire during an outage go in steps of %i", async (version, step) => {
  const { bench, ...tree } = await newTree({}, version);
  const nodes = Array.from({ length: 300 }, () => create("/t", { flags: 6, ttl: 1_000 }));
  tree.write(tree.open(), nodes);
  bench.outage(HOUR_MS);
  tree.open();
  expect(tree.meta().dueNodes).toBe(300 - step);
  bench.advance(0);
  expect([tree.meta().nodes, tree.keys("due/")]).toEqual([4, []]);
});

test("long paths keep their own children, also as ephemeral and TTL nodes", async () => {
  const { bench, ...tree } = await newTree();
  const own = tree.open();
  const parents = [199, 200, 201].map((length) => `/${"p".repeat(length - 1)}`).concat(`/${"語".repeat(199)}`);
  for (const parent of parents) {
    const longest = `${parent}/`.padEnd(PATH_LENGTH_MAX, "x");
    const timed = create(`${parent}/${"t".repeat(200)}`, { flags: 5, ttl: 1_000 });
    const writes = [create(parent), create(`${parent}/${"e".repeat(200)}`, { flags: 1 }), timed, create(longest)];
    expect(tree.errors(own, ...writes, create(`${longest}x`))).toEqual([0, 0, 0, 0, ERROR.BAD_ARGUMENTS]);
    expect(tree.node(longest)?.path).toBe(longest);
  }
  expect(parents.map((parent) => tree.children(parent).length)).toEqual([3, 3, 3, 3]);
  bench.apply({ type: "close", ...own });
  bench.advance(1_000);
  expect(parents.map((parent) => tree.children(parent).length)).toEqual([1, 1, 1, 1]);
});

test("large data comes back whole, and leaves no chunk behind", async () => {
  const tree = await newTree();
  const own = tree.open();
  const { bytes } = tree.meta();
  tree.write(own, [create("/large")]);
  for (const length of [250_000, 65_537, 65_536, 0, 131_072]) {
    const data = new Uint8Array(randomBytes(length));
    expect(tree.write(own, [setData("/large", data)])[0]?.stat?.dataLength).toBe(length);
    expect(Buffer.compare(tree.data("/large")!, data)).toBe(0);
    tree.bench.advance(0);
    expect(tree.keys("chunk/")).toHaveLength(Math.ceil(length / 65_536));
  }
  tree.write(own, [remove("/large")]);
  tree.bench.advance(0);
  expect([tree.keys("chunk/"), tree.meta().bytes]).toEqual([[], bytes]);
});

test("a multi that fails takes a zxid, and changes and announces nothing", async () => {
  const { bench, ...tree } = await newTree();
  const own = tree.open();
  const large = new Uint8Array(70_000).fill(1);
  tree.write(own, [create("/old", { data: large, flags: 1 })]);
  const state = () => tree.keys("").flatMap((key) => (key === "meta" ? [] : [[key, bench.store.get(key)]]));
  const [before, meta] = [state(), tree.meta()];
  tree.takeNotes();
  const parts = [
    remove("/old"),
    create("/old", { data: large.map(() => 2), flags: 5, ttl: 10 }),
    create("/sequential", { flags: 3 }),
    remove("/missing"),
    create("/never"),
  ];
  const [answer] = tree.write(own, [{ type: "multi", parts }]);
  expect(answer?.parts?.map(({ error }) => error)).toEqual([0, 0, 0, ERROR.NO_NODE, ERROR.RUNTIME_INCONSISTENCY]);
  expect(state()).toEqual(before);
  expect(tree.meta()).toEqual({ ...meta, zxid: meta.zxid + 1, operations: meta.operations + 1 });
  expect(tree.takeNotes().map(({ type }) => type)).toEqual(["answer"]);
});

test("a full tree refuses whatever grows it, and accepts whatever makes room", async () => {
  const tree = await newTree({ quotaBytes: 3_000 });
  const own = tree.open();
  const data = new Uint8Array(1_500);
  const acl = [...OPEN_ACL, [1, "digest", `user:${"x".repeat(1_000)}`] as const];
  expect(tree.errors(own, create("/a", { data }))).toEqual([0]);
  expect(
    tree.errors(own, create("/b", { data }), setData("/a", new Uint8Array(3_000)), {
      ...{ type: "set-acl", path: "/a", acl, version: -1 },
    }),
  ).toEqual(Array(3).fill(ERROR.QUOTA_EXCEEDED));
  expect(tree.errors(own, setData("/a", data), setData("/a", null), create("/b", { data }))).toEqual([0, 0, 0]);
});

test("the scheme ip matches networks, and an ACL has a limit", async () => {
  const tree = await newTree();
  const own = tree.open();
  tree.write(own, [create("/net", { acl: [[31, "ip", "200.1.128.0/17"]] })]);
  const errorFrom = (address: string) => tree.write(own, [setData("/net", null)], [["ip", address]])[0]?.error;
  expect(["200.1.255.9", "200.1.127.9", "::1"].map(errorFrom)).toEqual([0, ERROR.NO_AUTH, ERROR.NO_AUTH]);
  const tooLong = create("/long", { acl: [[31, "digest", `user:${"x".repeat(32_768)}`]] });
  expect(tree.errors(own, tooLong)).toEqual([ERROR.INVALID_ACL]);
});

test("an import admits no session until it ends, can be repeated, and needs an empty tree", async () => {
  const { bench, ...tree } = await newTree();
  const zxid = 7 * 2 ** 32;
  const stat = { ...statOf(tree.node("/")!), czxid: zxid, version: 2 ** 31 - 1, cversion: 19, numChildren: 1 };
  const nodes = ["/a", "/a/b", "/orphan/c"].map((path) => ({ path, data: null, acl: OPEN_ACL, stat }));
  expect(() => bench.apply({ type: "import-nodes", nodes })).toThrow("no import is in progress");
  for (let run = 0; run < 2; run++) {
    bench.apply({ type: "import-begin" });
    expect(bench.apply({ type: "import-nodes", nodes }).skipped).toEqual([[2, ERROR.NO_NODE]]);
    expect(() => tree.open()).toThrow("an import is in progress");
  }
  expect(bench.apply({ type: "import-end", zxid: zxid + 5 }).zxid).toBe(zxid + 6);
  expect(statOf(tree.node("/a")!)).toEqual(stat);
  expect(() => bench.apply({ type: "import-begin" })).toThrow("needs a new cluster");
  const answers = tree.write(tree.open(), [create("/a/n-", { flags: 2 }), setData("/a", null)]);
  expect(answers).toMatchObject([{ path: "/a/n-0000000010" }, { stat: { version: -(2 ** 31) } }]);
});

test.each([
  [3, 1_200_000_000, "1200000000"],
  [2, 2 ** 31 - 1, "2147483647"],
  [1, 1_200_000_000, "-947483648"],
])("version %i continues an imported counter of %i with %s", async (version, creates, next) => {
  const { bench, ...tree } = await newTree({}, version);
  const stat = { ...statOf(tree.node("/")!), cversion: (2 * creates - 3) | 0, numChildren: 3 };
  bench.apply({ type: "import-begin" });
  bench.apply({ type: "import-nodes", nodes: [{ path: "/log", data: null, acl: OPEN_ACL, stat }] });
  bench.apply({ type: "import-end", zxid: 1 });
  expect(tree.write(tree.open(), [create("/log/n", { flags: 2 })])).toMatchObject([{ path: `/log/n${next}` }]);
});
