/** The scene of the ledger: one month is paid, and the next one, which is larger, gets a dry run. */
import { bareHttp, EMPTY_NODE, inTurn, request, SHORT_RUNS, type Feature, type Scene } from "../feature.ts";
import type { Stage } from "../stage.ts";

/** The paid month has this share of the N rows. */
const PAID_SHARE = 0.25;
/** Each payer and each payee appears in about this many of the N rows. */
const ROWS_PER_PAYER = 200;
const ROWS_PER_PAYEE = 10;
const SEARCHES = 20;
const IMPORT = "--opening-balance 1000000 --dir bank";

/** Writes a table of payments. Later rows name payees that the ledger may not know yet. */
function writePayments(stage: Stage, file: string, rows: number, size: number): void {
  const { random } = stage;
  const lines = Array.from({ length: rows }, (_, i) => {
    const from = `firm-${i % Math.ceil(size / ROWS_PER_PAYER)}`;
    const to = 1_000_000 + 7 * random.int(0, Math.ceil(size / ROWS_PER_PAYEE));
    return `p${i},${from},${to},${(random.int(100, 9_999) / 100).toFixed(2)},EUR,invoice ${random.int(0, 1e9)}\n`;
  });
  stage.write(file, `id,from,to,amount,asset,reference\n${lines.join("")}`);
}

const command = (name: string, floor: string, line: string, runs = 1): Feature => ({
  name,
  via: "command",
  floor,
  runs,
  run: (stage) => stage.run(`narses-ledger ${line}`),
});

const PAYING = "import N/4 rows";

export const ledger: Scene = {
  name: "ledger",
  size: 100_000,
  input: "rows of a payment file, on one replica",
  async setUp(stage, size) {
    writePayments(stage, "paid.csv", Math.ceil(size * PAID_SHARE), size);
    writePayments(stage, "next.csv", size, size);
    await stage.init("narses-ledger", "bank", 1, "--strict --rules 6 --clients open");
    await stage.startReplicas("narses-ledger", "bank", 1);
  },
  features: [
    EMPTY_NODE,
    bareHttp(() => SEARCHES),
    { name: "split N rows", via: "floor", run: (stage) => stage.library.call("splitCells", "next.csv") },
    {
      ...command(PAYING, "split N rows", `import paid.csv --batch-id paid --receipts paid.receipts ${IMPORT}`),
      isNeeded: true,
    },
    command("verify its receipts", PAYING, "verify receipt paid.receipts --dir bank"),
    command("archive", "hash and copy", "archive history --dir bank"),
    { name: "hash and copy", via: "floor", run: (stage) => stage.library.call("hashAndCopy", "history") },
    command("verify chain", PAYING, "verify chain --dir bank"),
    command("journal export", PAYING, "journal export all.journal --dir bank"),
    command("transfer", EMPTY_NODE.name, "transfer firm-0 firm-1 1.00 EUR --dir bank", SHORT_RUNS),
    command("statement", "transfer", "statement firm-1 --dir bank"),
    command("audit", "transfer", "audit --dir bank"),
    {
      name: "the explorer's first start",
      via: "command",
      floor: PAYING,
      isNeeded: true,
      async run(stage) {
        const explorer = await stage.serve("explorer", "narses-ledger serve --dir bank");
        await explorer.printed(/The history of payments is complete/);
      },
    },
    {
      name: `${SEARCHES} searches in it`,
      via: "HTTP",
      floor: "bare node:http",
      run: (stage) =>
        inTurn(SEARCHES, () => request(`${stage.url("explorer")}/api/v1/search?q=${stage.random.int(1e5, 1e6)}`)),
    },
    {
      ...command("dry run of N rows", "split N rows", `import next.csv --batch-id next --dry-run ${IMPORT}`),
      prepare: async (stage) => stage.servers.get("explorer")?.stop(),
    },
  ],
};
