/** Takes the ledger that each release stored to today's rules with one plan, and replays its chain before and after. */
import { beforeAll, expect, test } from "vitest";
import { reserveStoredPorts } from "../support/ports.ts";
import { Sample } from "./sample.ts";

beforeAll(reserveStoredPorts, 0);

const ONE_OWNER = {
  dir: "bank",
  homes: [0, 1, 2, 3].map((id) => `bank/replica-${id}`),
  payment: "alice bob",
  start: "",
};
const PARTIES = {
  ...ONE_OWNER,
  dir: "bank/acme",
  homes: ["acme", "birch", "cobalt", "delta"].map((name) => `bank/${name}`),
};

const LEDGERS = [
  { release: "0.1", ...ONE_OWNER, receipts: ["first.receipt", "import.receipts"], cents: 98_620 },
  { release: "0.2", ...ONE_OWNER, receipts: ["first.receipt", "epoch1.receipt", "import.receipts"], cents: 98_100 },
  { release: "0.3", ...ONE_OWNER, receipts: ["first.receipt", "late.receipt"], cents: 98_225 },
  {
    release: "0.4",
    ...ONE_OWNER,
    receipts: ["first.receipt", "late.receipt"],
    cents: 98_225,
    // Its replicas have pruned the first blocks.
    start: " --snapshot bank.snapshot",
  },
  { release: "0.5", ...PARTIES, receipts: ["first.receipt"], payment: "acme:main birch:main", cents: 98_125 },
  {
    release: "0.6",
    ...PARTIES,
    receipts: ["first.receipt"],
    payment: "DE85100000010000000001 DE23100000020000000001",
    cents: 95_000,
  },
  {
    release: "0.7",
    ...ONE_OWNER,
    dir: "plain",
    homes: ["plain/replica-0"],
    receipts: ["plain.receipt"],
    payment: "landlord worker",
    cents: 70_125,
  },
];

interface Replay {
  readonly valid: boolean;
  readonly executed?: boolean;
  readonly head: { readonly seq: number };
}

test.each(LEDGERS)("the ledger of release $release opens, replays, upgrades and pays", async (stored) => {
  const { release, dir, homes, receipts, payment, cents, start } = stored;
  const sample = new Sample(release);
  const ledger = (command: string): Promise<unknown> => sample.json(`narses-ledger ${command} --dir ${dir}`);
  const balance = (): Promise<string> => sample.run(`narses-ledger account show ${payment.split(" ")[0]} --dir ${dir}`);
  async function replay(): Promise<number> {
    const { valid, executed = true, head } = (await ledger(`verify chain${start}`)) as Replay;
    expect({ valid, executed }).toEqual({ valid: true, executed: true });
    return head.seq;
  }

  for (const receipt of receipts) await sample.run(`narses-ledger verify receipt ${receipt} --dir ${dir}`);
  await Promise.all(homes.map((home) => sample.start(`narses-ledger start --home ${home}`)));
  expect(await balance()).toContain((cents / 100).toFixed(2));
  const before = await replay();

  await ledger("cluster plan upgrade.json --upgrade");
  for (const home of homes.slice(0, 3)) await sample.run(`narses-ledger cluster sign upgrade.json --home ${home}`);
  await ledger("cluster apply upgrade.json --timeout 120");
  expect(await ledger("cluster plan again.json --upgrade")).toMatchObject({ upToDate: true });

  await ledger(`transfer ${payment} 1.00 EUR`);
  expect(await balance()).toContain((cents / 100 - 1).toFixed(2));
  expect(await replay()).toBeGreaterThan(before);
});
