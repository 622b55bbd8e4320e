/** Reaches each behaviour of the etcd service, and most of those that all services share. */
import { partyOf, times, type Recorder, type Script } from "./recorder.ts";

const LEASE = "0000000000000001";
const ROOT = { name: "root", loginRevision: null };
const bytes = (text: string) => new TextEncoder().encode(text);
const put = (key: string, lease = "") => ({ type: "put", key: bytes(key), value: bytes("v"), lease, reads: false });
const grant = (sentAt: number, ttl = 2) => ({ type: "grant", caller: null, id: LEASE, ttl, sentAt });
const write = (success: readonly unknown[], caller: unknown = null) => ({
  type: "write",
  caller,
  txn: { type: "txn", compare: [], success, failure: [] },
});

function fill({ send }: Recorder, hundreds: number, lease = ""): void {
  for (let hundred = 0; hundred < hundreds; hundred++)
    send("alice", write(times(100, (index) => put(`k/${hundred}/${index}`, lease))));
}

export const ETCD_SCRIPTS: readonly Script[] = [
  {
    rows: ["services.knowsGrants", "services.knowsLifetimes", "etcd.checksStepsBeforeDenial"],
    genesis: { parties: [{ ...partyOf("alice", "s/"), lifetimes: ["s/"] }, partyOf("bob", "s/")] },
    run({ send, time }) {
      send("stranger", write([put("s/a")]));
      send("alice", grant(time, 100), write([put("s/b", LEASE)]));
      send("bob", write([put("s/b")]), write([put("other", "0000000000000002")]));
    },
  },
  {
    rows: ["services.hasLastingTimers", "services.hasLanes", "services.addsWholeLag"],
    run: ({ send, time }) => send("alice", grant(time + 60_000)),
  },
  {
    rows: ["services.hasWiderSchema"],
    run: ({ send }) => send("alice", write(times(129, (index) => put(`k/${index}`)))),
  },
  {
    rows: ["etcd.showsDeletionsAtOnce", "etcd.deletesInBacklog", "services.hasBacklog"],
    run(recorder) {
      fill(recorder, 6);
      recorder.send("alice", write([{ type: "delete", key: bytes("k/"), end: bytes("k0"), reads: false }]));
      recorder.wait(2);
      recorder.upgrade(3);
      recorder.wait(10);
    },
  },
  {
    rows: ["etcd.leavesLargeLeasesToJobs"],
    run(recorder) {
      recorder.send("alice", grant(recorder.time));
      fill(recorder, 2, LEASE);
      recorder.wait(8);
    },
  },
  {
    rows: ["etcd.sweepsInBacklog"],
    run({ send, wait }) {
      send("alice", ...times(3, () => write([put("k")])), { type: "compact", caller: null, revision: 4 });
      wait(70);
    },
  },
  {
    rows: ["etcd.checksAllLeaseKeys"],
    run({ send, time }) {
      const changes = [
        { type: "add-user", user: "root", secret: null },
        { type: "grant-role", user: "root", role: "root" },
        { type: "add-user", user: "u", secret: null },
        { type: "add-role", role: "r" },
        { type: "grant-permission", role: "r", permission: { key: bytes("a"), end: bytes("b"), access: "WRITE" } },
        { type: "grant-role", user: "u", role: "r" },
        { type: "enable" },
      ];
      send("alice", grant(time, 100), ...changes.map((change) => ({ type: "auth", caller: null, change })));
      send("alice", write([put("a1", LEASE), put("z1", LEASE)], ROOT));
      send("alice", write([put("a2", LEASE)], { name: "u", loginRevision: null }));
    },
  },
  {
    rows: ["etcd.limitsImports"],
    genesis: { quotaBytes: 100 },
    run({ send }) {
      const history = { createRevision: 2, modRevision: 2, position: 0, version: 1, lease: null };
      const keys = [{ key: bytes("k"), value: new Uint8Array(1_000), ...history }];
      send("alice", { type: "import-begin" }, { type: "import-keys", keys });
    },
  },
];
