/** Makes seeded calls on keys, sessions, the agent and the catalog. Few names are used, so that calls collide. */
export interface RandomCall {
  readonly method: string;
  /** `<id N>` stands for the Nth id that the server has shown, and `<index KEY>` for the key's current index. */
  readonly path: string;
  readonly body?: unknown;
}

export const KEYS = [
  "a",
  "a/",
  "a/b",
  "a/b/c",
  "a/é",
  "ab",
  "b c",
  `long/${"x".repeat(220)}1`,
  `long/${"x".repeat(220)}2`,
];
const PREFIXES = ["", "a", "a/", "a/b", "long/", "none"];
const NODES = ["n1", "ext-a", "ext-b"];
const NAMES = ["web", "db"];
const STATUSES = ["passing", "passing", "warning", "critical"];

export function randomCalls(seed: number, sessionIds: () => readonly string[]): () => RandomCall {
  let state = seed;
  const below = (bound: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
  const pick = <T>(choices: readonly T[]): T => choices[below(choices.length)]!;
  const session = () => pick(["11111111-1111-1111-1111-111111111111", ...sessionIds().slice(-4)]);
  const value = () => pick(["", "one", "two"]);
  const indexOf = (key: string) => pick(["0", "1", `<index ${key}>`, `<index ${key}>`]);
  const tags = () => pick([[], ["v1"], ["v1", "Primary"]]);
  const get = (path: string): RandomCall => ({ method: "GET", path });
  const put = (path: string, body?: unknown): RandomCall => ({ method: "PUT", path, body });
  const onKey = (make: (path: string, key: string) => RandomCall) => () => {
    const key = pick(KEYS);
    return make(`kv/${encodeURI(key)}`, key);
  };

  function step() {
    const Verb = pick([
      "set",
      "set",
      "cas",
      "lock",
      "unlock",
      "get",
      "get-tree",
      "delete",
      "delete-cas",
      "delete-tree",
      "check-index",
      "check-session",
      "check-not-exists",
    ]);
    const Key = pick(Verb.endsWith("tree") ? PREFIXES.slice(1) : KEYS);
    return {
      KV: { Verb, Key, Value: btoa(value()), Flags: below(2), Index: `<number ${indexOf(Key)}>`, Session: session() },
    };
  }

  function external() {
    const ID = pick(["s1", "s2"]);
    const Service = {
      ID,
      Service: ID === "s1" ? "web" : "db",
      Tags: tags(),
      Port: 80 + below(2),
      Meta: { zone: pick(["a", "b"]) },
    };
    const Check = { CheckID: pick(["c1", "c2"]), Name: "check", Status: pick(STATUSES), Output: value() };
    const own = { ...Check, CheckID: `of-${ID}`, ServiceID: ID };
    const Node = pick(NODES.slice(1));
    return {
      Node,
      Address: `10.0.0.${1 + below(2)}`,
      NodeMeta: { rack: Node },
      ...pick([{}, { Check }, { Service, Check: own }]),
    };
  }

  function local() {
    const ID = pick(["s1", "s2"]);
    const Check = { TTL: "1h", Status: pick(STATUSES) };
    return {
      ID,
      Name: ID === "s1" ? "web" : "db",
      Tags: ["v1"],
      Address: pick(["", "10.0.1.1"]),
      Port: 80,
      Meta: { zone: "a" },
      Check,
    };
  }

  const makers: readonly (() => RandomCall)[] = [
    onKey((path) => put(`${path}?flags=${pick(["0", "7", "18446744073709551615"])}`, value())),
    onKey((path) => put(path, value())),
    onKey((path, key) => put(`${path}?cas=${indexOf(key)}`, value())),
    onKey((path) => put(`${path}?acquire=${session()}`, value())),
    onKey((path) => put(`${path}?acquire=${session()}`, value())),
    onKey((path) => put(`${path}?release=${session()}`, value())),
    onKey((path) => get(path + pick(["", "", "?raw", "?consistent", "?stale"]))),
    onKey((path, key) => ({ method: "DELETE", path: path + pick(["", `?cas=${indexOf(key)}`]) })),
    () => get(`kv/${pick(PREFIXES)}?${pick(["recurse", "recurse", "keys", "keys&separator=/"])}`),
    () => (below(4) === 0 ? { method: "DELETE", path: `kv/${pick(PREFIXES)}?recurse` } : get("kv/?recurse")),
    () => put("txn", Array.from({ length: 1 + below(3) }, step)),
    () => put("txn", [step()]),
    () =>
      put("session/create", {
        node: pick(["n1", ...NODES]),
        behavior: pick(["", "delete"]),
        lockdelay: "0s",
        ...pick([{}, { checks: [] }, { checks: ["c1"] }]),
      }),
    () =>
      below(3) === 0
        ? put(`session/${pick(["destroy", "renew"])}/${session()}`)
        : get(`session/${pick([`info/${session()}`, "list", `node/${pick(NODES)}`])}`),
    () => put("catalog/register", external()),
    () =>
      put("catalog/deregister", {
        Node: pick(NODES.slice(1)),
        ...pick([{}, { ServiceID: "s1" }, { CheckID: "c1" }, { CheckID: "of-s2" }]),
      }),
    () => put("agent/service/register", local()),
    () =>
      put(
        `agent/${pick(["service/deregister/s1", `service/maintenance/s2?enable=${pick([true, false])}&reason=work`])}`,
      ),
    () => put(`agent/check/${pick(["pass", "warn", "fail"])}/service:${pick(["s1", "s2"])}`),
    () =>
      get(
        pick([
          "agent/services",
          "agent/checks",
          "catalog/services",
          `catalog/nodes${pick(["", "?node-meta=rack:ext-a"])}`,
          `catalog/node/${pick(NODES)}`,
        ]),
      ),
    () =>
      get(
        `${pick(["catalog", "health"])}/service/${pick(NAMES)}${pick(["", "?tag=primary", "?passing", "?node-meta=rack:ext-b"])}`,
      ),
    () =>
      get(`health/${pick([`checks/${pick(NAMES)}`, `node/${pick(NODES)}`, `state/${pick(["any", ...STATUSES])}`])}`),
  ];
  return () => pick(makers)();
}
