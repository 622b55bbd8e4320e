/** Sorts the long tests into kinds. Every run of the gate has one short case of each kind. */
export interface Kind {
  readonly name: string;
  /** Matches the paths of the kind's files. */
  readonly files: RegExp;
  /** The path of the short case, without `.long.test.ts`. */
  readonly short: string;
  /** The title of the only test to run, if the whole file is too slow. */
  readonly title?: string;
}

export const KINDS: readonly Kind[] = [
  { name: "process faults", files: /^(?:test\/e2e|packages\/host)\//, short: "test/e2e/faults" },
  {
    name: "reconfiguration",
    files: /\/(?:after-a-change|changes|epochs|growth|preflight|reconfiguration|withdraw)\./,
    short: "packages/host/test/after-a-change",
  },
  { name: "power cuts", files: /^test\/power-cut\//, short: "test/power-cut/power-cut" },
  { name: "old data", files: /^test\/stored\/|-0\.\d+\./, short: "test/stored/clusters" },
  { name: "other releases", files: /^test\/releases\//, short: "test/releases/there-and-back" },
  { name: "old examples", files: /^test\/package\/manuals\./, short: "test/package/manuals" },
  {
    name: "installation",
    files: /^test\/package\//,
    short: "test/package/install",
    title: "a counter runs in four replicas, its receipt verifies, and the process ends by itself",
  },
  {
    name: "runbooks",
    files: /^test\/docs\//,
    short: "test/docs/runbooks",
    title: "the commands of the first runbooks do what their pages say",
  },
  { name: "a lying party", files: /^test\/liar\//, short: "test/liar/readers" },
  { name: "browser", files: /^test\/browser\//, short: "test/browser/explorer" },
  { name: "benchmarks", files: /^bench\/|\/bench-(load|processes)\./, short: "packages/cli/test/bench-load" },
  {
    name: "searches and seeds",
    files: /^packages\/(?:paxos|pbft|raft|runtime|simulator)\//,
    short: "packages/paxos/test/exhaustive",
  },
  { name: "commands and API", files: /^packages\/(?:cli|narses)\//, short: "packages/cli/test/truthful" },
  { name: "ledger", files: /^apps\/ledger\//, short: "apps/ledger/test/credit-transfers-paid" },
  { name: "etcd", files: /^apps\/etcd\//, short: "apps/etcd/test/applications/etcd3" },
  { name: "ZooKeeper", files: /^apps\/zookeeper\//, short: "apps/zookeeper/test/applications/curator" },
  { name: "Consul", files: /^apps\/consul\//, short: "apps/consul/test/applications/command-line" },
];
