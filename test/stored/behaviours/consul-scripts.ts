/** Reaches each behaviour of the Consul service, and the shared ones that etcd's scripts do not reach. */
import { keyOf, partyOf, times, type Recorder, type Script } from "./recorder.ts";

const SHARING = { parties: [partyOf("alice", "s/"), partyOf("bob", "s/")] };
const padding = (length: number) => [["pad", "x".repeat(length)]];
const sessionId = (index: number) => `00000000-0000-0000-0000-${String(index).padStart(12, "0")}`;
const nodeOf = (name: string, meta: unknown = []) => ({ id: "", name, address: "10.0.0.1", taggedAddresses: [], meta });
const txn = (...steps: readonly unknown[]) => ({ type: "txn", ticket: "", steps });
const register = (node: unknown, service: unknown = null) => ({
  type: "register",
  node,
  keepsNode: false,
  service,
  checks: [],
});
const step = (verb: string, key: string, more = {}) => ({
  verb,
  key,
  value: Uint8Array.of(1),
  flags: "0",
  index: 0,
  session: "",
  ...more,
});

function serviceOf(name: string, meta: unknown) {
  const place = { address: "", port: 80, taggedAddresses: [] };
  return { id: name, name, tags: [], ...place, meta, weights: [1, 1], enableTagOverride: false };
}

function createSession(index: number, sentAt: number) {
  const lifetime = { ttl: "10s", ttlMs: 10_000, lockDelayNs: 1e9 };
  const checks = { checks: [], nodeChecks: [], serviceChecks: [] };
  const session = { id: sessionId(index), name: "", node: "n", behavior: "release", ...lifetime, ...checks };
  return { type: "create-session", session, sentAt };
}

function fill({ send }: Recorder, prefix: string, hundreds: number, verb = "set", more = {}): void {
  for (let hundred = 0; hundred < hundreds; hundred++)
    send("alice", txn(...times(100, (index) => step(verb, `${prefix}${hundred}/${index}`, more))));
}

export const CONSUL_SCRIPTS: readonly Script[] = [
  { rows: ["consul.limitsSpecs"], run: ({ send }) => send("alice", register(nodeOf("n", padding(82_000)))) },
  {
    rows: ["consul.limitsReserve"],
    genesis: { quotaBytes: 1 },
    run({ send, time }) {
      for (let index = 0; index < 211; index++)
        send("alice", { type: "join", node: nodeOf(`n${index}`, padding(80_000)), sentAt: time });
    },
  },
  {
    rows: ["consul.limitsManagers"],
    genesis: { manager: keyOf("alice") },
    run({ send }) {
      for (let index = 0; index < 256; index++)
        send("alice", { type: "allow", key: String(index).padStart(64, "0"), isAllowed: true });
    },
  },
  {
    rows: ["consul.limitsSweptPrefixes", "consul.sweepsInBacklog"],
    run(recorder) {
      const long = times(5, (index) => String(index).repeat(4_000));
      fill(recorder, "k/", 2);
      recorder.send("alice", txn(...long.map((key) => step("set", key))));
      recorder.send("alice", ...["k/", ...long].map((key) => ({ type: "write", step: step("delete-tree", key) })));
      recorder.upgrade(3);
      recorder.wait(5);
    },
  },
  {
    rows: ["consul.limitsServiceTopics"],
    run({ send }) {
      for (const name of ["a", "b"]) send("alice", register(nodeOf("n"), serviceOf(name, padding(40_000))));
      send("alice", register(nodeOf("n", padding(1))));
    },
  },
  {
    rows: ["consul.marksOnlyListedChecks"],
    run({ send, time, wait }) {
      send("alice", { type: "join", node: nodeOf("n"), sentAt: time });
      send("alice", { type: "deregister", node: "n", service: "", check: "serfHealth" });
      wait(13);
    },
  },
  { rows: ["consul.knowsOrEmpty"], run: ({ send }) => send("alice", txn(step("get", "k", { orEmpty: true }))) },
  {
    rows: ["consul.recordsRestoredIndex", "services.noticesEveryRestore"],
    run({ send, upgrade, clusterId }) {
      send("alice", { type: "adopt", cluster: "first" }, { type: "adopt", cluster: "second" });
      upgrade(3);
      send("alice", { type: "adopt", cluster: clusterId });
    },
  },
  {
    rows: ["consul.endsSessionsAtOnce", "consul.recordsLeaseOwners", "services.keepsAddedJobs"],
    run(recorder) {
      const { send, time, wait } = recorder;
      send("alice", register(nodeOf("n")), createSession(1, time), createSession(2, time));
      for (const index of [1, 2]) fill(recorder, `k${index}/`, 2, "lock", { session: sessionId(index) });
      send("alice", { type: "deregister", node: "n", service: "", check: "" });
      wait(8);
    },
  },
  {
    rows: ["consul.waitsForLeftovers"],
    genesis: SHARING,
    run(recorder) {
      fill(recorder, "s/", 9);
      recorder.send("alice", ...times(2, () => ({ type: "write", step: step("delete-tree", "s/") })));
    },
  },
  {
    rows: ["consul.reportsStaleBeforeDenial"],
    genesis: SHARING,
    run({ send, time }) {
      send("alice", register(nodeOf("n")), createSession(1, time), txn(step("lock", "s/k", { session: sessionId(1) })));
      send("bob", { type: "write", step: step("cas", "s/k", { index: 1 }) });
    },
  },
];
