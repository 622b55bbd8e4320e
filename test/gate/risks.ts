/**
 * Says what a change can break, and which checks would notice. An entry is the start of a path or of a check's name.
 *
 * Some things need no entry. A test is due when it changes, or a helper, sample or page that it names by a relative
 * path. The slow tests of a package are due when its sources change, and a chosen mutant when its file changes.
 */
export interface Risk {
  readonly name: string;
  /** The changed paths that carry the risk. */
  readonly when: readonly string[];
  /** The checks that guard against it. */
  readonly run: readonly string[];
}

const inside = (folder: string, names: string): readonly string[] => names.split(" ").map((name) => folder + name);
/** Returns starts inside a package's sources. Without names, it returns the whole folder. */
const src = (name: string, names = ""): readonly string[] => inside(`packages/${name}/src/`, names);
const packages = (names: string): readonly string[] => names.split(" ").flatMap((name) => src(name));
const long = (folder: string, names: string): readonly string[] => inside(folder, names).map((path) => `${path}.long`);
const testsOf = (name: string, names: string): readonly string[] => long(`packages/${name}/test/`, names);
const e2e = (names: string): readonly string[] => long("test/e2e/", names);
const slow = (homes: string): readonly string[] => homes.split(" ").map((home) => `${home} (slow tests)`);

const DISKS: readonly Risk[] = [
  {
    name: "Damage goes unnoticed, or a full disk loses data.",
    when: [...src("storage"), ...src("host", "repair/"), ...src("runtime", "loop/disk")],
    run: [
      ...testsOf("host", "damage bit-flips"),
      ...e2e("full-disk cleaning"),
      "test/stored/changed-bits",
      ...slow("packages/host"),
    ],
  },
  {
    name: "A crash or a power cut loses what was reported as durable.",
    when: [...src("storage"), ...src("host", "home/ backup/ repair/"), ...src("runtime", "loop/ startup/")],
    run: ["test/power-cut/", ...testsOf("runtime", "crash-points"), ...e2e("crash-boundary")],
  },
  {
    name: "A replica that has lost its votes contradicts them.",
    when: [
      ...src("storage", "votes/ superblock data-directory"),
      ...src("pbft", "restart/"),
      ...src("runtime", "vote-history/"),
      ...src("host", "home/vote home/old-vote home/views"),
    ],
    run: [
      ...testsOf("host", "rejoin"),
      ...testsOf("simulator", "lost-disks"),
      ...e2e("old-backup copied-home voters operator"),
    ],
  },
  {
    name: "The data of a release no longer opens, or its blocks replay differently.",
    when: [
      ...packages("core crypto execution membership storage wire"),
      ...src("host", "home/ start/"),
      ...src("coordination", "machine/"),
      ...inside("apps/", "ledger/src/state-machine/ etcd/src/state-machine/ zookeeper/src/state-machine/"),
      "apps/consul/src/state-machine/",
      "test/stored/clusters-",
    ],
    run: ["test/stored/clusters"],
  },
  {
    name: "A large state cannot be kept, split or transferred.",
    when: [
      ...src("storage", "state/ split/ page-log/ snapshot/"),
      ...src("runtime", "transfer/"),
      ...src("execution", "state/"),
      ...src("crypto", "state- merkle"),
    ],
    run: [
      ...testsOf("narses", "large-state split-pages checkpoint-roots"),
      ...e2e("join"),
      ...slow("packages/runtime"),
    ],
  },
  {
    name: "Pruning loses blocks that somebody needs.",
    when: [
      ...src("storage", "blocks/"),
      ...src("runtime", "transfer/ epochs/hand-over epochs/block-offer"),
      ...src("admin", "archive/ change/hand-over cluster/history"),
      ...src("cli", "archive/ commands/archive"),
    ],
    run: testsOf("cli", "pruning archive archive-restore hand-over quiet-cluster"),
  },
  {
    name: "A plan is lost, forged or misreported on its way to the approvers.",
    when: [
      ...src("host", "reconfiguration/mailbox reconfiguration/plans-call reconfiguration/posted-plan"),
      ...src("admin", "change/ cluster/caller cluster/waiting-plans"),
      ...src("cli", "change/ cluster/waiting-plans"),
    ],
    run: testsOf("cli", "approve"),
  },
];

const PROTOCOLS: readonly Risk[] = [
  {
    name: "Correct replicas decide differently.",
    when: [...src("pbft"), ...src("core", "protocol/")],
    run: [
      "sim:ci",
      ...testsOf("pbft", "state/boundary"),
      ...testsOf("simulator", "seeds twins twins-pruning"),
      ...slow("packages/pbft packages/simulator"),
      ...e2e("faults"),
    ],
  },
  {
    name: "One party takes the service from the others.",
    when: [
      ...src("pbft", "batching/ liveness/ view-change/ tick"),
      ...src("runtime", "intake/ shares/"),
      ...src("execution", "work/"),
    ],
    run: [...testsOf("simulator", "service hostile-runs shares"), ...e2e("floods")],
  },
  {
    name: "A rule of the manual or of the papers loses its test.",
    when: [...packages("pbft membership"), ...src("client", "verify/"), "test/papers/", "test/mutation/"],
    run: ["test/papers/", "test/docs/one-party"],
  },
  {
    name: "A check of the proof formats loses its vector.",
    when: [
      ...src("wire"),
      ...src("crypto", "rule merkle state-"),
      ...src("client", "verify/ epochs/bounds epochs/check-link"),
      ...src("cli", "receipts/ commands/verify chain/source"),
      ...src("admin", "archive/files"),
      "apps/docs/examples/verify/",
      "test/proof-formats/",
      "test/mutation/",
    ],
    run: long("test/proof-formats/", "mutants agreement"),
  },
  {
    name: "The reference verifier is wrong, or no longer reads what Narses writes.",
    when: [
      ...inside("apps/docs/", "examples/verify/ reference/proof-formats"),
      ...src("core", "config/"),
      ...inside("test/", "proof-formats/python/ stored/clusters-0"),
    ],
    run: ["test/proof-formats/reference-", ...long("test/proof-formats/", "agreement")],
  },
  { name: "The proof no longer fits the model.", when: [...src("simulator", "model/"), "test/proof/"], run: ["prove"] },
  {
    name: "Raft or Multi-Paxos loses a decision, or stalls.",
    when: [...packages("crash raft paxos"), ...src("wire", "crash/"), "packages/crash/test/", "test/protocol/crash-"],
    run: [
      "sim:ci",
      ...inside("packages/", "raft/ paxos"),
      ...["simulator", "host"].flatMap((name) => testsOf(name, "crash-engines")),
      ...e2e("crash-engines"),
      ...testsOf("cli", "raft-snapshot"),
    ],
  },
  {
    name: "The parts of a replica no longer work together under faults.",
    when: [...packages("core execution runtime wire"), ...src("host", "start/")],
    run: ["sim:ci", ...slow("packages/runtime packages/host packages/simulator"), ...e2e("faults ledger-chaos")],
  },
  {
    name: "The simulator stops finding faults.",
    when: src("simulator"),
    run: ["sim:ci", ...testsOf("simulator", "seeds lost-disks crash-engines")],
  },
  { name: "An oracle falls silent.", when: src("simulator", "oracles/ kill/ adversaries/"), run: ["sim kill"] },
  {
    name: "The search of Twins misses a scenario.",
    when: src("simulator", "twins/"),
    run: testsOf("simulator", "twins twins-pruning"),
  },
  {
    name: "Real sockets behave differently from simulated ones.",
    when: src("network"),
    run: [...e2e("faults floods idle-clients moved narrow-links"), ...slow("test/limits"), "test/releases/old-clients"],
  },
  {
    name: "Bad input ends a server, or a connection that was given up stays open.",
    when: [
      ...src("gateway", "listen/ http/server"),
      ...src("host", "admin/admin"),
      ...inside("apps/etcd/src/protocol/", "server grpc-server plain-headers"),
      ...inside("apps/", "zookeeper/src/service/connection consul/src/http/server consul/src/dns/"),
    ],
    run: [...long("test/limits/", "stalled"), ...slow("test/limits")],
  },
  {
    name: "A cache or a queue outgrows its bound.",
    when: packages("client core gateway network runtime storage wire"),
    run: slow("test/memory"),
  },
  {
    name: "The addon and the other back ends of signatures disagree.",
    when: [...src("crypto"), "packages/crypto/addon/"],
    run: ["tests with the addon"],
  },
  { name: "The addon itself is wrong.", when: ["packages/crypto/addon/"], run: ["the addon's own tests"] },
];

const YEARS: readonly Risk[] = [
  {
    name: "A reconfiguration strands a replica or a client.",
    when: [
      ...src("membership"),
      ...src("runtime", "epochs/"),
      ...src("execution", "reconfiguration/"),
      ...src("host", "reconfiguration/ start/"),
      ...src("client", "epochs/"),
    ],
    run: [...testsOf("host", "epochs after-a-change"), ...e2e("reconfiguration")],
  },
  {
    name: "A plan is wrong, or cannot be applied.",
    when: [...src("admin"), ...src("cli", "change/ commands/cluster"), ...src("host", "reconfiguration/")],
    run: [
      ...testsOf("cli", "growth preflight withdraw"),
      ...e2e("changes"),
      "test/docs/from-a-program",
      ...slow("packages/cli"),
    ],
  },
  {
    name: "An old cluster meets a limit.",
    when: [
      ...src("host", "home/epochs home/link home/views home/voted"),
      ...src("runtime", "vote-history/ diagnostics/limit"),
      ...src("client", "epochs/ sessions/"),
      ...src("cli", "link-cache"),
    ],
    run: [...e2e("old-age"), "test/stored/old-age", ...long("test/releases/", "old-age long-chain")],
  },
  {
    name: "The clients of another release stop working.",
    when: [...packages("core wire"), ...src("runtime", "calls/ old-clients/ replies/ features")],
    run: long("test/releases/", "old-clients later-release"),
  },
  {
    name: "A cluster cannot be upgraded, or cannot go back.",
    when: [...src("core", "config/"), ...src("admin", "upgrade/"), ...src("storage", "data-directory superblock")],
    run: [...e2e("upgrade release-0.1"), "test/releases/there-and-back"],
  },
  {
    name: "A program of an earlier release no longer compiles or runs.",
    when: [...packages("narses replica connect"), ...src("core", "application/"), "test/package/manuals/"],
    run: ["test/package/manuals", "docs:check"],
  },
];

const USERS: readonly Risk[] = [
  {
    name: "One party deceives a reader.",
    when: [...packages("client connect mirror"), ...src("gateway", "http/"), ...src("cli", "chain/ receipts/")],
    run: ["test/liar"],
  },
  {
    name: "A client loses or repeats an operation.",
    when: [...src("client"), ...src("execution", "sessions/")],
    run: [...e2e("faults log message-log"), ...slow("packages/host apps/kv"), "test/releases/later-release"],
  },
  {
    name: "A mirror or a live answer falls behind, or is wrong.",
    when: [
      ...packages("mirror connect"),
      ...src("client", "blocks/ events/ live/ sources/"),
      ...src("cli", "gateway-"),
      ...src("core", "application/pinned-page application/table"),
    ],
    run: [
      ...testsOf("narses", "follow live"),
      ...long("test/", "docs/paging web/socket"),
      ...testsOf("cli", "gateway-live"),
      ...slow("packages/narses"),
    ],
  },
  {
    name: "The HTTP gateway fails a program or a page.",
    when: [...src("gateway"), ...src("client", "gateway/"), ...src("cli", "commands/serve commands/events")],
    run: [
      ...testsOf("cli", "gateway gateway-live gateway-users"),
      ...e2e("message-log"),
      "test/browser/event-source",
      "test/web/",
      "test/releases/pages",
      ...slow("test/limits"),
    ],
  },
  { name: "The explorer trusts a gateway.", when: src("client", "verify/"), run: ["test/browser/lying-gateway"] },
  {
    name: "A stranger reads what only members may.",
    when: [...src("runtime", "access/"), ...src("cli", "read-access"), ...src("host", "admin/")],
    run: [...testsOf("cli", "access"), "apps/ledger/test/members-only", ...slow("test/limits")],
  },
  {
    name: "A key without a party gets data, or a cluster cannot adopt parties.",
    when: [
      ...src("runtime", "access/ intake/admission"),
      ...src("execution", "executor/party executor/next-readers"),
      ...src("gateway", "http/"),
      ...src("mirror", "live/"),
      ...src("client", "gateway/"),
      ...src("cli", "commands/serve"),
    ],
    run: testsOf("cli", "gateway-parties"),
  },
  {
    name: "The same rules give different results on two machines, or never end.",
    when: [
      ...src("rules"),
      "packages/rules/math/",
      ...src("execution", "guard/"),
      ...src("runtime", "supervision/ forks/"),
      ...src("cli", "abandon/ commands/abandon commands/build"),
    ],
    run: [...e2e("rules-files"), ...testsOf("cli", "abandon"), ...slow("packages/cli")],
  },
  {
    name: "A command reports a success that did not happen.",
    when: packages("cli host"),
    run: [...testsOf("cli", "truthful start"), ...slow("packages/cli")],
  },
  {
    name: "An operator is told the wrong state.",
    when: [
      ...src("runtime", "diagnostics/"),
      ...src("admin", "cluster/"),
      ...src("cli", "cluster/ commands/status commands/why"),
      "packages/replica/monitoring/",
    ],
    run: [...testsOf("cli", "scrape slow-status"), ...slow("packages/replica"), ...e2e("voters")],
  },
  {
    name: "Founding, a backup or a recovery fails for separate parties.",
    when: [
      ...src("host", "backup/ recovery/ home/create home/found home/member"),
      ...src("admin", "snapshot/"),
      ...src("cli", "founding/ snapshot/ commands/init commands/member commands/recover commands/snapshot"),
    ],
    run: [...testsOf("cli", "recover"), ...e2e("parties"), "test/docs/as-a-party", ...slow("test/liar")],
  },
  {
    name: "A runbook no longer works.",
    when: [...src("cli", "commands/"), ...src("host", "offline/ recovery/"), "apps/docs/runbooks/"],
    run: ["test/docs/runbooks"],
  },
  {
    name: "`narses dev` or a new project fails a developer.",
    when: src("cli", "dev/ new/ commands/dev commands/new"),
    run: [
      ...testsOf("cli", "dev dev-failures dev-parties"),
      "test/package/installed-programs",
      "test/docs/tutorial",
      "test/web/users",
    ],
  },
  {
    name: "A deployment does not start, or loses its quorum.",
    when: [...src("cli", "deploy/ commands/deploy pod-repair"), "packages/cli/deploy/", "test/e2e/kubernetes/"],
    run: ["test/e2e/deploy", ...slow("test/e2e")],
  },
  {
    name: "A benchmark or a lesson shows something false.",
    when: [...packages("complexity"), ...src("cli", "bench/ commands/bench")],
    run: [...testsOf("cli", "bench-load bench-processes"), "bench/test/smoke", "test/docs/readme"],
  },
  {
    name: "A benchmark reports a fault that never took place.",
    when: src("simulator", "costs/"),
    run: testsOf("simulator", "effect"),
  },
  { name: "The published figures cannot be measured again.", when: ["bench/src/"], run: ["bench"] },
  {
    name: "The playground or a sketch teaches false rules.",
    when: [...packages("playground scenarios"), "packages/playground/page/", "apps/docs/examples/sketches/"],
    run: ["test/browser/playground", ...testsOf("cli", "bench-forks"), ...slow("packages/playground")],
  },
  {
    name: "The package does not build or install.",
    when: [...inside("packages/narses/", "build/ bin/"), "package.json", "pnpm-lock.yaml"],
    run: [
      ...long("test/package/", "installed-programs installed-tools package-managers git-url"),
      ...testsOf("narses", "checkout"),
    ],
  },
  {
    name: "Tracing does not work with an installed OpenTelemetry SDK.",
    when: [...inside("packages/host/src/telemetry/", "open-telemetry.ts otel-environment.ts"), "package.json"],
    run: long("test/package/", "tracing"),
  },
];

const LEDGER: readonly Risk[] = [
  {
    name: "The ledger loses, creates or misplaces money.",
    when: ["apps/ledger/src/"],
    run: long("apps/ledger/test/", "strict-banks four-banks second-month"),
  },
  {
    name: "An order is paid twice, or not at all.",
    when: inside("apps/ledger/src/", "import/ files/ csv/ state-machine/"),
    run: [
      ...long("apps/ledger/test/", "credit-transfers-paid import-again paid-by-0.2 strict-year"),
      ...e2e("orders-year year"),
    ],
  },
  {
    name: "A statement, a journal or a receipt is false.",
    when: inside("apps/ledger/src/", "postings/ hledger/ receipts/ client/ gateway/"),
    run: [...long("apps/ledger/test/", "hledger statements tampered"), "test/liar/ledger"],
  },
  {
    name: "The parties cannot administer their ledger.",
    when: inside("apps/ledger/src/", "cli/ state-machine/"),
    run: [...long("apps/ledger/test/", "rights-cli members-only approval-commands"), "test/docs/as-a-party"],
  },
  {
    name: "The explorer shows something false.",
    when: inside("apps/ledger/", "explorer/ src/gateway/ src/demo/"),
    run: [...long("test/browser/", "explorer lying-gateway notices"), "test/docs/readme"],
  },
];

const SERVICES: readonly Risk[] = [
  ...["etcd", "zookeeper", "consul"].map((name) => ({
    name: `A client of ${name} gets a different answer.`,
    when: inside(`apps/${name}/`, "src/ test/applications/"),
    run: [`apps/${name}`],
  })),
  {
    name: "The code that the three services share breaks one of them.",
    when: [...src("coordination"), ...src("gateway", "listen/")],
    run: [
      ...slow("apps/etcd apps/zookeeper apps/consul"),
      ...inside("apps/etcd/test/", "cli/ faults/leases applications/etcd3"),
      ...inside("apps/zookeeper/test/", "faults/ applications/curator"),
      ...inside("apps/consul/test/", "faults/ applications/command-line"),
      "test/power-cut/",
    ],
  },
  { name: "The example of a key-value store breaks.", when: ["apps/kv/src/"], run: slow("apps/kv") },
  {
    name: "A test's external program is missing, or is another version.",
    when: [".ci/programs"],
    run: [...inside("apps/", "etcd/test/applications/ zookeeper/test/applications/ consul/test/applications/")],
  },
];

/** `npm test` compiles the examples of every page, and checks every link. These checks run a page's commands. */
const PAGES: readonly Risk[] = [
  { name: "The site does not build.", when: ["apps/docs/"], run: ["docs:check"] },
  { name: "The README's commands fail.", when: ["README.md", "apps/docs/images/batch-"], run: ["test/docs/readme"] },
  {
    name: "The tutorial fails.",
    when: inside("apps/docs/", "start/tutorial start/four-machines examples/auction/"),
    run: ["test/docs/tutorial"],
  },
  {
    name: "The pages for parties fail.",
    when: inside("apps/docs/", "operate/as-a-party applications/ledger-administration applications/ledger-keys"),
    run: ["test/docs/as-a-party"],
  },
  {
    name: "The program that applies a plan fails.",
    when: ["apps/docs/examples/admin/"],
    run: ["test/docs/from-a-program"],
  },
  {
    name: "A program in another language cannot verify its gateway's answers.",
    when: [...inside("apps/docs/", "build/proofs examples/verify/"), ...src("gateway", "http/")],
    run: ["test/docs/verify-in-python"],
  },
  { name: "The examples of the message log fail.", when: ["apps/docs/examples/log/"], run: e2e("message-log") },
  {
    name: "A company cannot manage its users as the manual says.",
    when: inside("apps/docs/", "build/users examples/users/"),
    run: ["test/web/users"],
  },
  { name: "The page for browsers fails.", when: ["apps/docs/examples/page/"], run: ["test/package/installed-tools"] },
  {
    name: "The converted Express application fails.",
    when: ["apps/docs/examples/parcels/"],
    run: ["test/docs/existing-application", ...slow("packages/narses")],
  },
];

export const RISKS: readonly Risk[] = [...DISKS, ...PROTOCOLS, ...YEARS, ...USERS, ...LEDGER, ...SERVICES, ...PAGES];
