/** `account create | list | show | overdraft | freeze | unfreeze | owner | close` */
import {
  addClusterOptions,
  argument,
  CommandError,
  clusterFileFor,
  examples,
  EXIT,
  fields,
  integerOption,
  Option,
  plural,
  requireNewFile,
  saveReceipt,
  table,
  usage,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Runner,
} from "@narses/cli";
import { provableAccount, readProvenAccount } from "../../client/proven-account.ts";
import { openReader } from "../../client/reader.ts";
import { hasMistypedIban } from "../../iban.ts";
import type { AccountAnswer } from "../../state-machine/questions.ts";
import type { Opening } from "../../state-machine/operations.ts";
import { administer } from "../administer.ts";
import { withConnection, withLedger } from "../connection.ts";
import { checkAmount, checkAsset } from "../values.ts";

interface CreateFlags extends ClientFlags {
  readonly owner?: string;
  readonly name?: string;
  readonly asset?: string;
  readonly opening?: string;
}

async function create(
  context: CommandContext,
  args: readonly (string | undefined)[],
  flags: CreateFlags,
): Promise<undefined> {
  const id = argument(args, 0);
  if ((flags.asset === undefined) !== (flags.opening === undefined))
    throw usage(
      "--asset and --opening must be used together; pass both, or omit both to open an empty account",
      "opening",
    );
  let opening: readonly Opening[] | undefined;
  if (flags.asset !== undefined && flags.opening !== undefined) {
    checkAmount(flags.opening, "--opening");
    checkAsset(flags.asset);
    opening = [{ asset: flags.asset, amount: flags.opening }];
  }
  // Rules before 7 would open it.
  if (hasMistypedIban(id))
    throw new CommandError(
      "IBAN_INVALID",
      EXIT.refused,
      `the check digits of the IBAN in ${id} are wrong; correct the typo`,
      { field: "id" },
    );
  return withLedger(context, flags, async ({ ledger }) => {
    const { result, seq } = await administer(ledger, {
      type: "account.create",
      id,
      owner: flags.owner,
      name: flags.name,
      opening,
    });
    const what = result.replayed
      ? `account ${id} already exists with the same owner and opening balance`
      : `account ${id} created in block ${seq}` +
        (flags.opening === undefined ? "" : ` with ${flags.opening} ${flags.asset ?? ""}`);
    context.output.result({ ...result, block: seq }, what);
  });
}

const balances = (account: AccountAnswer): string =>
  account.holdings.map((holding) => `${holding.balance} ${holding.asset}`).join(", ") || "–";

async function list(
  context: CommandContext,
  _args: readonly (string | undefined)[],
  flags: ClientFlags & { readonly limit: number },
): Promise<undefined> {
  return withLedger(context, flags, async (connection) => {
    const reader = await openReader(connection, context.signal);
    const first = await reader.ask({ type: "accounts", offset: 0, limit: 1 });
    const accounts: AccountAnswer[] = [];
    for await (const account of reader.accounts()) {
      if (accounts.length === flags.limit) break;
      accounts.push(account);
    }
    const rows = accounts.map((account) => [
      account.id,
      account.closed === true ? "closed" : account.kind,
      balances(account),
      `${account.owner.slice(0, 12)}…`,
      account.name,
    ]);
    const text = table(
      [
        { title: "account" },
        { title: "kind" },
        { title: "balance", right: true },
        { title: "owner" },
        { title: "name" },
      ],
      rows,
    );
    const more =
      first.total > accounts.length ? `\n… ${plural(first.total - accounts.length, "more account")}; use --limit` : "";
    context.output.result({ total: first.total, accounts }, text + more);
  });
}

function describe(account: AccountAnswer): string {
  const holdings = account.holdings.map((holding) => [
    holding.asset,
    holding.balance,
    holding.reserved ?? "–",
    holding.overdraft,
  ]);
  const head = fields([
    ["account", account.id],
    ["name", account.name || "–"],
    ["owner", account.owner],
    ["kind", account.kind],
    ...(account.frozen === true ? [["state", "frozen: it can receive money but cannot pay"] as const] : []),
    ...(account.closed === true ? [["state", "closed: it can neither pay nor be paid"] as const] : []),
  ]);
  if (holdings.length === 0) return `${head}\nno balance in any asset yet`;
  const columns = [
    { title: "asset" },
    { title: "balance", right: true },
    { title: "of which reserved", right: true },
    { title: "overdraft limit", right: true },
  ];
  return `${head}\n\n${table(columns, holdings)}`;
}

interface ShowFlags extends ClientFlags {
  readonly consistency?: "ordered" | "fast" | "stale";
  readonly prove?: string;
}

interface ProvenRead {
  readonly id: string;
  readonly account: AccountAnswer | undefined;
  readonly consistency: string;
  readonly seq: number;
  readonly timestampMs: number;
  /** Ends the line that names the block. */
  readonly proof: string;
}

function printProven(
  { output }: CommandContext,
  { id, account, consistency, seq, timestampMs, proof }: ProvenRead,
): undefined {
  const age = `as of block ${seq} (${new Date(timestampMs).toISOString()}), ${consistency}${proof}`;
  if (account === undefined)
    throw new CommandError("ACCOUNT_UNKNOWN", EXIT.refused, `account ${id} did not exist ${age}`, {
      account: id,
      block: seq,
    });
  output.result({ ...account, block: seq, consistency, timestampMs }, `${describe(account)}\n\n${age}`);
}

async function show(
  context: CommandContext,
  args: readonly (string | undefined)[],
  flags: ShowFlags,
): Promise<undefined> {
  const id = argument(args, 0);
  const { prove, consistency = "ordered" } = flags;
  if (prove !== undefined && consistency !== "ordered") {
    const why = consistency === "fast" ? "a fast read has no proof" : "the proof of a stale read shows other accounts";
    throw usage(`${why}; omit --consistency`, "prove");
  }
  if (prove !== undefined) requireNewFile(prove);
  return withLedger(context, flags, async ({ ledger, client, epochs }) => {
    if (prove !== undefined) {
      const { account, receipt } = await provableAccount(ledger, id);
      saveReceipt(prove, receipt, epochs.file);
      const trusted = await clusterFileFor(prove, epochs.file, flags, context.output);
      const kept = `proof saved in ${prove}; verify it with: narses-ledger verify state ${prove} --cluster ${trusted}`;
      return printProven(context, { id, account, consistency, ...receipt.header, proof: `\n${kept}` });
    }
    if (consistency === "stale") {
      const { account, proof } = await readProvenAccount(client, id, { signal: context.signal });
      const signers = `: proven by a checkpoint of replicas ${proof.signers.join(", ")}`;
      return printProven(context, { ...proof, id, account, proof: signers });
    }
    const { result, seq, consistency: achieved, fallback } = await ledger.ask({ type: "account", id }, { consistency });
    const why = fallback === undefined ? "" : ` (no fast read was possible: ${fallback})`;
    const text = `${describe(result)}\n\nas of block ${seq}, ${achieved}${why}`;
    context.output.result(
      { ...result, block: seq, consistency: achieved, ...(fallback !== undefined && { fallback }) },
      text,
    );
  });
}

async function overdraft(
  context: CommandContext,
  args: readonly (string | undefined)[],
  flags: ClientFlags & { readonly asset: string; readonly limit: string },
): Promise<undefined> {
  checkAmount(flags.limit, "--limit", { zeroAllowed: true });
  return withLedger(context, flags, async ({ ledger }) => {
    const { result, seq } = await administer(ledger, {
      type: "account.overdraft",
      id: argument(args, 0),
      asset: flags.asset,
      limit: flags.limit,
    });
    context.output.result(
      { ...result, block: seq },
      `account ${result.id} may go ${result.limit} ${result.asset} below zero (block ${seq})`,
    );
  });
}

const setFrozen =
  (frozen: boolean) =>
  async (
    context: CommandContext,
    args: readonly (string | undefined)[],
    flags: ClientFlags & { readonly memo?: string },
  ): Promise<undefined> => {
    await withConnection(flags, { signal: context.signal, note: context.output.note }, async ({ ledger }) => {
      const { result, seq } = await administer(ledger, {
        type: "account.freeze",
        id: argument(args, 0),
        frozen,
        memo: flags.memo,
      });
      context.output.result(
        { ...result, block: seq },
        `account ${result.id} ${frozen ? "is frozen: it can receive money but cannot pay" : "can pay again"} ` +
          `(block ${seq})`,
      );
    });
    return undefined;
  };

async function setOwner(
  context: CommandContext,
  args: readonly (string | undefined)[],
  flags: ClientFlags,
): Promise<undefined> {
  return withLedger(context, flags, async ({ ledger }) => {
    const { result, seq } = await administer(ledger, {
      type: "account.owner",
      id: argument(args, 0),
      owner: argument(args, 1),
    });
    context.output.result(
      { ...result, block: seq },
      `account ${result.id} belongs to key ${result.owner.slice(0, 16)}… (block ${seq})`,
    );
  });
}

async function close(
  context: CommandContext,
  args: readonly (string | undefined)[],
  flags: ClientFlags,
): Promise<undefined> {
  return withLedger(context, flags, async ({ ledger }) => {
    const { result, seq } = await ledger.submit({ type: "account.close", id: argument(args, 0) });
    context.output.result({ ...result, block: seq }, `account ${result.id} is closed (block ${seq})`);
  });
}

/** Adds `freeze`, `unfreeze`, `owner` and `close`, which control whether an account can pay and who signs for it. */
function addGuards(account: Command, runner: Runner): void {
  const states = [
    ["freeze", true, "block all payments from an account; it can still receive money (admins only)"],
    ["unfreeze", false, "allow a frozen account to pay again (admins only)"],
  ] as const;
  for (const [name, frozen, what] of states) {
    const command = account
      .command(`${name} <ID>`)
      .description(what)
      .option("--memo <TEXT>", "the reason, at most 500 characters");
    runner.run(
      examples(addClusterOptions(command, { signs: true }), [
        `narses-ledger account ${name} alice --memo 'court order 7'`,
      ]),
      setFrozen(frozen),
    );
  }
  const owner = account
    .command("owner <ID> <PUBLIC_KEY>")
    .description("transfer an account to another key (run by its owner, or by an admin if the owner's key is lost)");
  runner.run(
    examples(addClusterOptions(owner, { signs: true }), ["narses-ledger account owner alice 1f8b…64 hex digits…"]),
    setOwner,
  );
  const closing = account.command("close <ID>").description("close an empty account for good (run by its owner)");
  runner.run(examples(addClusterOptions(closing, { signs: true }), ["narses-ledger account close alice"]), close);
}

export function addAccount(account: Command, runner: Runner): void {
  const createCommand = account
    .command("create <ID>")
    .description("open an account, with an opening balance if the signing key is the asset's issuer")
    .option("--owner <PUBLIC_KEY>", "key that may pay from it (default: the signing key)")
    .option("--name <TEXT>", "display name")
    .option("--asset <CODE>", "asset of the opening balance")
    .option("--opening <AMOUNT>", "opening balance, for example 1000.00");
  runner.run(
    examples(addClusterOptions(createCommand, { signs: true }), [
      "narses-ledger account create alice --asset EUR --opening 1000.00",
      "narses-ledger account create bob --name 'Bob, Ravenna' --dir ./bank",
    ]),
    create,
  );
  const listCommand = account
    .command("list")
    .description("list accounts in order of creation")
    .option("--limit <N>", "show at most this many accounts", integerOption(1, 1_000_000), 100);
  runner.run(
    examples(addClusterOptions(listCommand, { signs: true }), [
      "narses-ledger account list",
      "narses-ledger account list --limit 10000 --json",
    ]),
    list,
  );
  const showCommand = account
    .command("show <ID>")
    .description("show the balances and the owner of an account")
    .addOption(
      new Option(
        "--consistency <WHICH>",
        "ordered and fast reads are linearizable; a stale read returns the state at a checkpoint, with a proof",
      ).choices(["ordered", "fast", "stale"]),
    )
    .option("--prove <FILE>", "save a proof in a new file; it shows only this account");
  runner.run(
    examples(addClusterOptions(showCommand, { signs: true }), [
      "narses-ledger account show alice",
      "narses-ledger account show alice --consistency fast",
      "narses-ledger account show alice --prove alice.proof",
    ]),
    show,
  );
  const overdraftCommand = account
    .command("overdraft <ID>")
    .description("set how far an account may go below zero (admins only)")
    .requiredOption("--asset <CODE>", "asset")
    .requiredOption("--limit <AMOUNT>", "overdraft limit; 0 forbids overdrafts");
  runner.run(
    examples(addClusterOptions(overdraftCommand, { signs: true }), [
      "narses-ledger account overdraft alice --asset EUR --limit 500.00",
    ]),
    overdraft,
  );
  addGuards(account, runner);
}
