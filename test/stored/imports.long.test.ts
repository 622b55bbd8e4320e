/** Imports every stored payment file again after the upgrade, and again after pruning. No money may move. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { withConnection } from "../../apps/ledger/src/cli/connection.ts";
import { reserveStoredPorts } from "../support/ports.ts";
import type { Ended } from "../support/processes.ts";
import { until } from "../support/wait.ts";
import { Sample } from "./sample.ts";

beforeAll(reserveStoredPorts, 0);

const ownerOf = (dir: string, replicas = 1) => ({
  dir,
  homes: Array.from({ length: replicas }, (_, id) => `${dir}/replica-${id}`),
  key: `${dir}/admin.key`,
});
const PARTIES = {
  dir: "bank/acme",
  homes: ["acme", "birch", "cobalt", "delta"].map((name) => `bank/${name}`),
  key: "bank/acme/admin.key",
};
const CYRILLIC = "--encoding windows-1251";
const MAPPED = "statement.csv --map statement.map.json";

/** A row without a date or a batch id may be due again, so it is refused instead of replayed. */
const DOUBTED = "RUN_REPEATED";

interface Stored extends ReturnType<typeof ownerOf> {
  readonly release: string;
  readonly clock?: string;
  /** The arguments of each import, and its expected outcome. */
  readonly files: Readonly<Record<string, string>>;
}

const LEDGERS: readonly Stored[] = [
  { release: "0.1", ...ownerOf("bank", 4), files: { "payments.csv --batch-id again": DOUBTED } },
  { release: "0.2", ...ownerOf("bank", 4), files: { "payments.csv --batch-id again": DOUBTED } },
  { release: "0.5", ...PARTIES, files: { "bank/paid.csv --batch-id again": DOUBTED } },
  {
    release: "0.6",
    ...PARTIES,
    files: {
      // The payee of one row has never been opened.
      "bank/march.csv --batch-id 2027-03": "ACCOUNT_UNKNOWN replayed",
      "bank/no-ids.csv --map bank/no-ids.map.json --batch-id rent": "replayed",
      "bank/wages.xml": "replayed",
    },
  },
  {
    release: "0.7",
    ...ownerOf("plain"),
    files: { "plain/rent.csv --batch-id again": DOUBTED, "plain/wages.csv --batch-id wages-01": "replayed" },
  },
  {
    release: "0.7",
    ...ownerOf("late"),
    files: {
      "late/before.csv --batch-id january": "replayed",
      "late/after.csv --batch-id february": "replayed",
      "late/unnamed.csv --batch-id again": DOUBTED,
    },
  },
  { release: "0.7", ...PARTIES, key: "bank/pay-2.key", files: { "bank/april.csv --batch-id 2027-04": "replayed" } },
  {
    release: "imports-0.7",
    ...ownerOf("plain"),
    files: {
      [`table.csv --batch-id again ${CYRILLIC}`]: DOUBTED,
      [`${MAPPED} --batch-id again ${CYRILLIC}`]: "replayed",
      "declared.xml": "replayed",
      "declared.xml --encoding utf-8": "replayed",
      "early.xml": "replayed",
    },
  },
  {
    release: "imports-0.7",
    ...ownerOf("strict"),
    // On the day after its runs, the ledger still compares whole files.
    clock: "2027-01-09T12:00:00Z",
    files: {
      [`table.csv --batch-id table ${CYRILLIC}`]: "replayed",
      [`${MAPPED} --batch-id statement ${CYRILLIC}`]: "replayed",
      [`${MAPPED} --batch-id again ${CYRILLIC}`]: "the file fails with RUN_REPEATED",
      "declared.xml": "replayed",
      "declared.xml --encoding utf-8": "replayed",
      "early.xml": "replayed",
    },
  },
  {
    release: "imports-0.7",
    ...ownerOf("strict"),
    // Months later, only the misread row shows that it is paid.
    clock: "2027-06-01T12:00:00Z",
    files: { [`${MAPPED} --batch-id again ${CYRILLIC}`]: "replayed" },
  },
];

interface Failed {
  readonly error: { readonly code: string };
}

interface Imported {
  readonly rows: readonly { readonly status: string; readonly code?: string }[];
}

/** Returns the error of an import, or the different outcomes of its rows. */
function outcomeOf({ stdout, stderr }: Ended): string {
  if (stderr !== "") return `the file fails with ${(JSON.parse(stderr) as Failed).error.code}`;
  const { rows } = JSON.parse(stdout) as Imported;
  const outcomes = new Set(rows.map(({ status, code = "" }) => (status === "refused" ? code : status)));
  return [...outcomes].toSorted((a, b) => a.localeCompare(b)).join(" ");
}

test.each(LEDGERS)("no file of $dir in the sample $release is paid again (%#)", async (stored) => {
  const { release, dir, homes, key, files, clock } = stored;
  const sample = new Sample(release);
  if (clock !== undefined) sample.setClock(clock);
  const path = (name: string): string => join(sample.directory, name);
  const ledger = (command: string): string => `narses-ledger ${command} --dir ${dir} --key ${key}`;
  const start = () => Promise.all(homes.map((home) => sample.start(`narses-ledger start --home ${home}`)));
  const balances = async () => {
    const listed = (await sample.json(ledger("account list --limit 1000"))) as { accounts: Record<string, unknown>[] };
    return listed.accounts.map(({ id, holdings }) => ({ id, holdings }));
  };
  async function expectNothingPaid(): Promise<void> {
    for (const [line, expected] of Object.entries(files)) {
      const ended = await sample.ended(ledger(`import ${line} --new-accounts any --json`));
      expect(outcomeOf(ended), `${line} ${ended.stderr}`).toBe(expected);
    }
    expect(await balances()).toEqual(before);
  }

  const replicas = await start();
  const before = await balances();
  // With a small interval, the replicas prune after few blocks.
  const smallLog = "--set checkpointInterval=2 --set logWindow=16 --set pipelineDepth=2";
  await sample.run(`narses-ledger cluster plan upgrade.json --upgrade ${smallLog} --dir ${dir}`);
  for (const home of homes.slice(0, 3)) await sample.run(`narses-ledger cluster sign upgrade.json --home ${home}`);
  await sample.run(ledger("cluster apply upgrade.json --timeout 120"));
  // The first import comes before the first block under the new rules.
  await expectNothingPaid();

  await Promise.all(replicas.map((replica) => replica.kill("SIGTERM")));
  for (const home of homes) {
    const settings = JSON.parse(readFileSync(path(`${home}/replica.json`), "utf8")) as object;
    const keepBlocks = { blocks: 1, archive: "none" };
    writeFileSync(path(`${home}/replica.json`), JSON.stringify({ ...settings, keepBlocks }));
  }
  await start();
  await withConnection({ dir: path(dir), key: path(key), timeout: 120 }, {}, async ({ client, epochs }) => {
    const { start: upgrade } = epochs.current;
    await until(async () => {
      for (let i = 0; i < 20; i++) await client.query({ type: "assets" });
      const reports = await Promise.all(homes.map((_, replica) => client.call(replica, "status")));
      return reports.every((report) => (report as { prunedSeq: number }).prunedSeq >= upgrade.seq);
    });
  });
  await expectNothingPaid();
});
