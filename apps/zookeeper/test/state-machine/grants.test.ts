/** Tests that rights belong to the key that signs, whatever session and identities it names. */
import { ALL_NAMES, getLease, namesIn } from "@narses/coordination/machine";
import { expect, test } from "vitest";
import { chooser, foundService, misbehave, partyOf, type Draws } from "../../../../test/support/services/parties.ts";
import { OPEN_ACL } from "../../src/state-machine/acl.ts";
import { createZooKeeperApp } from "../../src/state-machine/app.ts";
import { nodeAt, nodeNamed, NODES } from "../../src/state-machine/nodes.ts";
import type { Operation, Part, Write } from "../../src/state-machine/operations.ts";
import { sessions } from "../../src/state-machine/sessions.ts";
import { ERROR, PERMISSION } from "../../src/state-machine/vocabulary.ts";
import { metaOf } from "../../src/state-machine/work.ts";
import { create, remove, setData } from "./tree.ts";

const { OK, NO_AUTH, NODE_EXISTS } = ERROR;
const parties = [partyOf("alice", ["/p/a", "/shared"], ["import"]), partyOf("mallory", ["/p/m", "/shared"])];
const SESSION = "a".repeat(16);
const OPENING = { passwordHash: new Uint8Array(32), timeoutMs: 86_400_000, sentAt: 0 };

async function withSession(genesis: object) {
  const app = createZooKeeperApp();
  let answers: number[] = [];
  app.listen((_number, notes) => {
    answers = notes.flatMap((note) => (note.type === "answer" ? [note.answer.error] : []));
  });
  const service = await foundService(app, genesis);
  service.bench.apply({ type: "adopt", cluster: service.cluster.id });
  service.bench.apply({ type: "open", session: SESSION, ...OPENING });
  const errors = (...writes: Write[]) => {
    service.bench.apply({ type: "write", session: SESSION, generation: 0, identities: [], writes });
    return answers;
  };
  return { service, errors };
}

async function play(seed: number, genesis: object): Promise<void> {
  const { service, errors } = await withSession(genesis);
  const { store } = service.bench;
  expect(errors(create("/p"), create("/p/a"), create("/shared"), create("/shared/lock", { flags: 1 }))).toEqual([
    OK,
    OK,
    OK,
    OK,
  ]);
  const choose = chooser(seed);
  const id = () => choose(SESSION, "b".repeat(16), "b".repeat(16));
  const attachment = (session = id()) => ({ session, generation: sessions.get(store, session)?.generation ?? 0 });
  const path = () =>
    choose("/", "/p", "/p/a", "/p/a/x", "/p/m", "/p/m/x", "/p/mx", "/p/m/../a", "/shared/lock", "/shared/x");
  const part = () =>
    choose<Part>(create(path(), { flags: choose(0, 1, 2, 3, 4) }), remove(path()), setData(path(), Uint8Array.of(1)), {
      type: "set-acl",
      path: path(),
      acl: OPEN_ACL,
      version: -1,
    });
  const draws: Draws<Operation> = {
    write: () => ({
      ...attachment(),
      identities: [],
      writes: [part(), part(), { type: "multi", parts: [part(), part()] }],
    }),
    open: () => ({ ...OPENING, session: id(), timeoutMs: choose(4_000, 40_000) }),
    resume: () => ({ session: id(), sentAt: 0 }),
    renew: () => ({ ids: [id(), id()], sentAt: 0 }),
    close: () => attachment(),
    adopt: () => ({ cluster: choose(service.cluster.id, "other") }),
    "import-begin": () => ({}),
    "import-nodes": () => ({ nodes: [] }),
    "import-end": () => ({ zxid: 2 ** 50 }),
    "lease-tick": () => ({}),
    "clean-up": () => ({}),
    reap: () => ({}),
  };
  const observe = () => {
    const nodes = Array.from(namesIn(store, NODES, ALL_NAMES), (name) => nodeNamed(store, name)!)
      .filter((node) => node.owner === SESSION || !/^\/(p\/m|shared)\//.test(`${node.path}/`))
      .map((node) => [node.path, node.czxid, node.version, node.aversion]);
    const { cluster, isImporting } = metaOf(store);
    return [nodes, cluster, isImporting, sessions.get(store, SESSION), getLease(store, SESSION)];
  };
  misbehave(service, { choose, draws, frequent: ["write", "write", "write", "open"], observe });
}

test("one party gains nothing in ZooKeeper, whatever it sends and however long it waits", async () => {
  for (const seed of [1, 2]) await play(seed, { parties });
  await expect(play(1, {})).rejects.toThrow("mallory gained something");
});

test("a party can create the ancestors of its path, but only as plain nodes that it cannot change", async () => {
  const { errors } = await withSession({ parties });
  const closed = [[PERMISSION.ALL, "ip", "10.0.0.1"]] as const;
  for (const more of [{ flags: 1 }, { data: Uint8Array.of(1) }, { acl: closed }])
    expect(errors(create("/p", more))).toEqual([NO_AUTH]);
  expect(errors(create("/p"), create("/p", { flags: 4 }), remove("/p"))).toEqual([OK, NODE_EXISTS, NO_AUTH]);
  expect(errors(create("/p/a"), setData("/p/a", null), remove("/p/a"), create("/p/ab"))).toEqual([OK, OK, OK, NO_AUTH]);
});

test("an import needs its right, and a grant must be a path", async () => {
  const { send, approve, propose } = await foundService(createZooKeeperApp(), { parties });
  expect([send({ type: "import-begin" }, "mallory"), send({ type: "import-begin" })]).toEqual(["NO_AUTH", { zxid: 0 }]);
  for (const path of ["", "a", "/a/", "/a//b"])
    expect(approve(0, propose({ parties: [partyOf("alice", [path])] }))).toBe("GRANTS_INVALID");
});

test("a party that claims the super user's digest stays within its grants", async () => {
  const { service } = await withSession({ parties });
  const repair = `super:${"a".repeat(27)}=`;
  service.decide({ repair });
  const { nodes } = metaOf(service.bench.store);
  const writes = [create("/shared"), create("/foreign")];
  service.bench.apply({ type: "write", session: SESSION, generation: 0, identities: [["digest", repair]], writes });
  expect(metaOf(service.bench.store).nodes).toBe(nodes + 1);
});

test("a container above a party's path becomes a persistent node, and a lost race is no permission error", async () => {
  const { service, errors } = await withSession({ parties });
  expect(errors(...["/p", "/p/a", "/q"].map((path) => create(path, { flags: 4 })))).toEqual([OK, OK, NO_AUTH]);
  expect(["/p", "/p/a"].map((path) => nodeAt(service.bench.store, path)?.lifetime)).toEqual([null, "container"]);
  expect(errors({ type: "delete", path: "/p", version: 7 }, remove("/p"))).toEqual([
    ERROR.BAD_VERSION,
    ERROR.NOT_EMPTY,
  ]);
});

test.each([
  ["x-lock-", "y-lock-0000000000", 1, NO_AUTH],
  ["x-lock-", "y-lock-0", 3, NO_AUTH],
  ["x-lock-", "y-lock-", 0, NO_AUTH],
  ["x-lock-", "!", 3, NO_AUTH],
  ["x__WRIT__", "y__READ__0", 3, NO_AUTH],
  ["x__lock__", "y__lock__0000000000", 0, NO_AUTH],
  ["x-lock-", "y-lock-", 3, OK],
  ["x-lock-", "settings", 0, OK],
  ["x__WRIT__", "y__READ__", 3, OK],
])("in a shared queue of %s, the name %s with the flags %i gets %i", async (stem, name, flags, error) => {
  const { errors } = await withSession({ parties });
  errors(create("/p"), create("/p/a"), create("/shared"));
  const join = (parent: string) =>
    errors(create(`${parent}/${stem}`, { flags: 3 }), create(`${parent}/${name}`, { flags }));
  expect(join("/shared")).toEqual([OK, error]);
  expect(join("/p/a")).toEqual([OK, OK]);
  // An empty node is no queue any more.
  if (error === NO_AUTH)
    expect(errors(remove(`/shared/${stem}0000000000`), create(`/shared/${name}`, { flags }))).toEqual([OK, OK]);
});
