/** Reaches each behaviour of the ZooKeeper service. */
import { partyOf, times, type Script } from "./recorder.ts";

const SESSION = "a".repeat(16);
const FLAGS = { persistent: 0, ephemeral: 1, ephemeralSequential: 3, container: 4 };
const acl = [[31, "world", "anyone"]];
const attachment = { session: SESSION, generation: 0 };
const create = (path: string, flags: number) => ({ type: "create", path, data: null, acl, flags, ttl: -1 });
const write = (...writes: readonly unknown[]) => ({ type: "write", ...attachment, identities: [], writes });
const open = (sentAt: number, hashBytes = 32) => ({
  type: "open",
  session: SESSION,
  passwordHash: new Uint8Array(hashBytes),
  timeoutMs: 40_000,
  sentAt,
});

function imported(dataLength: number, cversion: number) {
  const zxids = { czxid: 1, mzxid: 1, pzxid: 1 };
  const stat = { ...zxids, ctime: 0, mtime: 0, version: 0, cversion, aversion: 0, ephemeralOwner: "", dataLength };
  const node = { path: "/zookeeper", data: new Uint8Array(dataLength), acl, stat: { ...stat, numChildren: 2 } };
  return { type: "import-nodes", nodes: [node] };
}

export const ZOOKEEPER_SCRIPTS: readonly Script[] = [
  { rows: ["zookeeper.limitsSessions"], run: ({ send, time }) => send("alice", open(time, 33)) },
  {
    rows: ["zookeeper.countsReimportedNodes", "zookeeper.importsLargeCounters", "zookeeper.keepsDataApart"],
    genesis: { quotaBytes: 4_000 },
    run({ send }) {
      send("alice", { type: "import-begin" }, imported(0, -4));
      send("alice", imported(5_000, 2));
    },
  },
  {
    rows: ["zookeeper.endsSessionsAtOnce"],
    run({ send, time, upgrade, wait }) {
      send("alice", open(time), write(...times(300, (index) => create(`/n${index}`, FLAGS.ephemeral))));
      send("alice", { type: "close", ...attachment });
      upgrade(3);
      wait(5);
    },
  },
  {
    rows: ["zookeeper.guardsQueues", "zookeeper.makesAncestorsLast"],
    genesis: { parties: [partyOf("alice", "/p/a", "/shared"), partyOf("bob", "/shared")] },
    run({ send, time }) {
      send("alice", open(time), write(create("/p", FLAGS.container), create("/shared", FLAGS.persistent)));
      send("alice", write(create("/shared/x-lock-", FLAGS.ephemeralSequential)));
      send("alice", write(create("/shared/y-lock-0000000000", FLAGS.ephemeral)));
    },
  },
];
