/** The command line of the ledger. */
import {
  lazily,
  registerArchive,
  registerCluster,
  registerDeploy,
  registerDoctor,
  registerDrill,
  registerRecover,
  registerSnapshot,
  registerStart,
  registerStatus,
  registerStop,
  registerWal,
  registerWhy,
  runProgram,
  VERIFY_DESCRIPTION,
  VERSION,
  type Exit,
  type Register,
  type Surroundings,
} from "@narses/cli";
import { addServe } from "./commands/serve.ts";
import { PRODUCT } from "./product.ts";

const EXIT_STATUS = `
Exit status:
  0 done            1 defect              2 wrong usage          3 cluster file, key, port or data directory
  4 refused         5 cluster unreachable 6 does not verify      7 file to import has bad lines
  130 interrupted

Start here:
  $ narses-ledger init ./bank && export NARSES_DIR=./bank
  $ for i in 0 1 2 3; do narses-ledger start --home ./bank/replica-$i --log-file ./bank/replica-$i.log & done
  $ narses-ledger account create alice --asset EUR --opening 1000.00
  $ narses-ledger account create bob
  $ narses-ledger transfer alice bob 12.50 EUR --receipt first.receipt
  $ narses-ledger verify receipt first.receipt
  $ narses-ledger stop                     # stops the replicas; they keep their data`;

const COMMANDS: readonly Register[] = [
  lazily(
    "init <DIR>",
    "create the keys, genesis and configuration of a new cluster in an empty directory",
    async () => (await import("./commands/init.ts")).addInit,
  ),
  (program, runner) => registerDoctor(program, runner, PRODUCT),
  (program, runner) => registerDeploy(program, runner, PRODUCT),
  (program, runner) => registerStart(program, runner, PRODUCT),
  (program, runner) => registerStop(program, runner, PRODUCT),
  lazily("account", "open, list and look at accounts", async () => (await import("./commands/account.ts")).addAccount),
  lazily(
    "transfer <FROM> <TO> <AMOUNT> <ASSET>",
    "pay from an account of the signing key to any account",
    async () => (await import("./commands/transfer.ts")).addTransfer,
  ),
  lazily(
    "issue <TO> <AMOUNT> <ASSET>",
    "create money in an account (the asset's issuer only)",
    async () => (await import("./commands/transfer.ts")).addIssue,
  ),
  lazily(
    "redeem <FROM> <AMOUNT> <ASSET>",
    "destroy money in one of the issuer's accounts (the asset's issuer only)",
    async () => (await import("./commands/transfer.ts")).addRedeem,
  ),
  lazily(
    "reservation",
    "transfer in two phases: reserve money, then pay all, part or none of it",
    async () => (await import("./commands/reservation.ts")).addReservation,
  ),
  lazily(
    "import <FILE>",
    "import payments from a table, JSON, a pain.001 file or a journal: the whole file is checked first, " +
      "and every payment is applied once, however often it is imported",
    async () => (await import("./commands/import.ts")).addImport,
  ),
  lazily(
    "statement <ACCOUNT>",
    "list the payments of an account between two dates, or write them as CSV",
    async () => (await import("./commands/statement.ts")).addStatement,
  ),
  lazily(
    "journal",
    "export the ledger as a plain-text journal (hledger)",
    async () => (await import("./commands/journal.ts")).addJournal,
  ),
  (program, runner) => registerStatus(program, runner, PRODUCT),
  // This command is not lazy, because `deploy --gateway` reads its options.
  (program, runner) =>
    addServe(program.command("serve").description("serve the explorer page and an HTTP gateway"), runner),
  lazily("block", "look at blocks", async () => (await import("./commands/block.ts")).addBlock),
  lazily("verify", VERIFY_DESCRIPTION, async () => (await import("./commands/verify.ts")).addVerify),
  lazily("asset", "create and list assets", async () => (await import("./commands/governance.ts")).addAsset),
  lazily(
    "member",
    "found or join a ledger with your own keys, and show and set the roles of keys",
    async () => (await import("./commands/governance.ts")).addMember,
  ),
  lazily(
    "approvals",
    "show and withdraw approvals, and set how many an admin operation needs",
    async () => (await import("./commands/approvals.ts")).addApprovals,
  ),
  lazily(
    "admins",
    "share the admin rights, or replace lost admin keys",
    async () => (await import("./commands/admins.ts")).addAdmins,
  ),
  lazily(
    "grants",
    "give each party its own account names",
    async () => (await import("./commands/grants.ts")).addGrants,
  ),
  lazily(
    "key",
    "create client key files, and change the keys of a party",
    async () => (await import("./commands/key.ts")).addKey,
  ),
  lazily(
    "totals",
    "show the supply of every asset, and check that all balances add up to zero",
    async () => (await import("./commands/totals.ts")).addTotals,
  ),
  lazily(
    "audit",
    "check the ledger's invariants over all accounts and reservations",
    async () => (await import("./commands/audit.ts")).addAudit,
  ),
  lazily(
    "upgrade",
    "make a ledger with rules 6 strict, which `cluster plan --upgrade` does for any ledger (admins only)",
    async () => (await import("./commands/governance.ts")).addUpgrade,
  ),
  (program, runner) => registerWhy(program, runner, PRODUCT),
  (program, runner) => registerCluster(program, runner, PRODUCT),
  (program, runner) => registerSnapshot(program, runner, PRODUCT),
  (program, runner) => registerArchive(program, runner, PRODUCT),
  (program, runner) => registerRecover(program, runner, PRODUCT),
  (program, runner) => registerDrill(program, runner, PRODUCT),
  (program, runner) => registerWal(program, runner, PRODUCT),
];

/** Runs the command line `argv` (without node and script) and returns the exit status; never throws. */
export const runCommandLine = (argv: readonly string[], surroundings: Surroundings): Promise<Exit> =>
  runProgram(argv, surroundings, {
    name: PRODUCT.name,
    description:
      "A permissioned ledger that stays available and correct while up to f of its 3f+1 replicas are " +
      "crashed or Byzantine.",
    version: VERSION,
    epilogue: EXIT_STATUS,
    commands: COMMANDS,
  });
