/** Repeats 43 commands of etcdctl that were recorded with etcd 3.7.4, and expects the recorded output. */
import { expect, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { FULL } from "../../../../test/support/size.ts";
import { EtcdClient } from "../support/client.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { Child } from "../../../../test/support/processes.ts";
import { startServer } from "../support/servers.ts";
import { readRecords } from "./records.ts";

interface Result {
  /** It is missing for a command that runs until it is interrupted. */
  readonly exit?: number | null;
  readonly stdout: string;
  /** The last line of the standard error of a command that failed. */
  readonly stderr?: string | undefined;
}

interface Recorded extends Result {
  readonly n: number;
  readonly args: readonly string[];
  readonly stdin?: string;
  readonly note?: string;
}

const ETCDCTL = "etcdctl-3.7";
const RECORDS = readRecords<Recorded>("etcdctl-3.7.4.jsonl");
const RECORDED_LEASE = "066ea286ccdbd168";
/** `check perf` and `check datascale` write for more than a minute, so they run only with NARSES_E2E=full. */
const LOAD_CHECKS = [42, 43];
/** The verdict of `check perf` depends on the machine's speed. A failed write would add lines to this report. */
const PERF_REPORT = /^\w+: Throughput [a-z :]+[1-9]\d* writes\/s\n.*Slowest request .*\n.*Stddev .*\n(PASS|FAIL)\n$/;

/** The recorded store had been used before, so its counters are higher than those of a new store. */
const COUNTERS = [
  ["18928", "5"],
  ["18938", "15"],
  ['"create_revision":27', '"create_revision":2'],
  ["AuthRevision: 14", "AuthRevision: 5"],
] as const;

/** Ids, times, sizes and hashes. */
const VARYING = [
  /(?<="(cluster_id|member_id|raft_term|leader|raftIndex|raftTerm|raftAppliedIndex|dbSize|dbSizeInUse)":)\d+/g,
  /(?<="(ClusterID|MemberID|RaftTerm)" : )\d+/g,
  /(?<=took |took = |memory used : |remaining\(|^ENDPOINT, )-?[\d.]+(µs|ms|s)?/gm,
  /(?<=^c\/el\/)[0-9a-f]+$/gm,
  /^[0-9a-f]+(?=, started)/gm,
];

/** Every other difference, by the number of the command. Each entry turns the recorded result into ours. */
const DIFFERENCES: Readonly<Record<number, (recorded: Result) => Result>> = {
  // The service reports the version whose API it offers.
  32: (recorded) => ({ ...recorded, stdout: recorded.stdout.replace(/3\.7\.\d/g, "3.6.0") }),
  // The only member is the gateway, because some clients move to the addresses in this list. It has no peer address.
  34: (recorded) => ({ ...recorded, stdout: "0, started, gateway-0, , http://ENDPOINT, false\n" }),
  // A backup is a snapshot that the replicas certify, and not a bbolt file.
  35: () => ({ exit: 5, stdout: "", stderr: expect.stringContaining("narses-etcd snapshot save") as string }),
};

function comparable(result: Result): Result {
  return { ...result, stdout: VARYING.reduce((text, pattern) => text.replace(pattern, "…"), result.stdout) };
}

async function resultOf(address: string, { n, args, stdin = "", exit, stdout }: Recorded): Promise<Result> {
  // The recorded watch began before the two commands that precede it.
  const child = new Child(ETCDCTL, ["--endpoints", address, ...args, ...(n === 22 ? ["--rev=10"] : [])]);
  child.process.stdin?.end(stdin);
  if (exit === undefined) {
    const lines = stdout.split("\n").length - 1;
    await child.printed(new RegExp(`(.*\\n){${lines}}`));
    await child.kill("SIGINT");
    return { stdout: child.stdout };
  }
  const status = await child.exited;
  const stderr = child.stderr.trim().split("\n").at(-1);
  // A progress bar rewrites its line with carriage returns.
  return { exit: status, stdout: child.stdout.replace(/^.*\r[^\n]*\n/gm, ""), ...(status !== 0 && { stderr }) };
}

test.runIf(hasPrograms(ETCDCTL))("the recorded commands print the recorded output", async () => {
  const { address } = await startServer();
  const scratch = temporaryDirectory();
  const client = new EtcdClient(address);
  // The recorded store had two versions of this key.
  for (const value of ["a", "b"]) await client.call("KV.Put", { key: "c/a", value });
  let lease = RECORDED_LEASE;
  expect(RECORDS).toHaveLength(43);
  for (const record of RECORDS.filter(({ n }) => FULL || !LOAD_CHECKS.includes(n))) {
    const renumbered = (text: string): string =>
      COUNTERS.reduce((result, [recorded, ours]) => result.replaceAll(recorded, ours), text);
    const args = record.args.map((arg) => renumbered(arg).replace(RECORDED_LEASE, lease).replace("SCRATCH", scratch));
    const result = await resultOf(address, { ...record, args });
    if (args[1] === "perf") {
      expect.soft(result.stdout).toMatch(PERF_REPORT);
      continue;
    }
    lease = /^lease (\w+) granted/.exec(result.stdout)?.[1] ?? lease;
    const stdout = result.stdout
      .replaceAll(lease, RECORDED_LEASE)
      .replaceAll(address, "ENDPOINT")
      .replaceAll(scratch, "SCRATCH");
    const { n, args: _args, stdin: _stdin, note: _note, ...recorded } = record;
    const expected = { ...recorded, stdout: renumbered(recorded.stdout) };
    expect
      .soft(comparable({ ...result, stdout }), `command ${n}: etcdctl ${args.join(" ")}`)
      .toEqual(comparable(DIFFERENCES[n]?.(expected) ?? expected));
  }
});
