/** `transfer`, `issue` and `redeem` move money once per idempotency key, and can save the receipt. */
import {
  addClusterOptions,
  argument,
  clusterFileFor,
  CommandError,
  examples,
  EXIT,
  keepReceipt,
  newRetryKey,
  refusalOf,
  requireNewFile,
  usage,
  withRetryKey,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Runner,
} from "@narses/cli";
import type { Certified } from "../../client/ledger-client.ts";
import type { LegsPosted } from "../../state-machine/legs.ts";
import {
  describeOperation,
  type Issue,
  type Leg,
  type Redeem,
  type Transfer,
  type TransferLegs,
} from "../../state-machine/operations.ts";
import type { Posted } from "../../state-machine/transfers.ts";
import { withLedger, type Connection } from "../connection.ts";
import { checkAmount, checkAsset } from "../values.ts";

interface PayFlags extends ClientFlags {
  readonly reference?: string;
  readonly memo?: string;
  readonly idempotencyKey?: string;
  readonly receipt?: string;
}

type Payment = Transfer | Issue | Redeem | TransferLegs;

/** Adds the command that opens a missing account to the error message. */
function explainUnknown(error: unknown): unknown {
  const refusal = refusalOf(error);
  if (refusal?.code !== "ACCOUNT_UNKNOWN" || typeof refusal.data["account"] !== "string") return error;
  return new CommandError(
    refusal.code,
    EXIT.refused,
    `${refusal.message}; open it with: narses-ledger account create ${refusal.data["account"]}`,
    { seq: refusal.seq, ...refusal.data },
  );
}

async function submit(connection: Connection, op: Payment): Promise<Certified<Posted | LegsPosted>> {
  switch (op.type) {
    case "transfer":
      return connection.ledger.submit(op);
    case "issue":
      return connection.ledger.submit(op);
    case "redeem":
      return connection.ledger.submit(op);
    case "transfer.legs":
      return connection.ledger.submit(op);
  }
}

function balancesAfter(op: Payment, result: Posted | LegsPosted): string {
  if (op.type !== "transfer.legs") return `${result.balance} ${op.asset} (${op.type === "issue" ? op.to : op.from})`;
  const last = new Map(
    op.legs.map(({ from, asset }, i) => [`${asset} (${from})`, "balances" in result ? result.balances[i] : undefined]),
  );
  return [...last].map(([of, balance]) => `${balance ?? "?"} ${of}`).join(", ");
}

async function pay(context: CommandContext, op: Payment, flags: PayFlags): Promise<undefined> {
  for (const { amount, asset } of op.type === "transfer.legs" ? op.legs : [op]) {
    checkAmount(amount, "amount");
    checkAsset(asset);
  }
  if (flags.receipt !== undefined) requireNewFile(flags.receipt);
  return withLedger(context, flags, async (connection) => {
    try {
      const key = { idempotencyKey: op.idempotencyKey, isChosen: flags.idempotencyKey !== undefined };
      const { result, seq, block, receipt } = await withRetryKey(context.output, key, () => submit(connection, op));
      const file = flags.receipt;
      const latest = connection.epochs.file;
      const lost = file === undefined ? undefined : keepReceipt(file, receipt, latest);
      const isKept = file !== undefined && lost === undefined;
      const cluster = isKept ? await clusterFileFor(file, latest, flags, context.output) : undefined;
      const kept = isKept
        ? `\nreceipt    ${file}\nverify     narses-ledger verify receipt ${file} --cluster ${cluster}`
        : "";
      const status = result.replayed
        ? `already applied in block ${result.seq}: this idempotency key was used for the same payment, so nothing moved`
        : `applied in block ${result.seq}`;
      const text =
        `${describeOperation(op)}: ${status}\n` +
        `balance    ${balancesAfter(op, result)}\nkey        ${op.idempotencyKey}`;
      context.output.result(
        {
          ...result,
          idempotencyKey: op.idempotencyKey,
          block: seq,
          blockHash: block,
          ...(isKept && { receipt: file }),
        },
        text + kept,
      );
      if (lost !== undefined) throw lost;
    } catch (error) {
      throw explainUnknown(error);
    }
  });
}

const keyOf = (flags: PayFlags): string => flags.idempotencyKey ?? newRetryKey();

function addPayOptions(command: Command): Command {
  return addClusterOptions(
    command
      .option("--reference <TEXT>", "text for the payee, at most 140 characters")
      .option("--memo <TEXT>", "a longer note, at most 500 characters")
      .option(
        "--idempotency-key <KEY>",
        "makes retries safe: a repeat with the same key does not pay again (default: a random key)",
      )
      .option("--receipt <FILE>", "save the receipt; it verifies offline with `verify receipt`"),
    { signs: true },
  );
}

function legOf(text: string): Leg {
  const [from, to, amount, asset, ...rest] = text.trim().split(/\s+/);
  if (from === undefined || to === undefined || amount === undefined || asset === undefined || rest.length > 0)
    throw usage(
      `--and ${JSON.stringify(text.slice(0, 80))} must be FROM TO AMOUNT ASSET in quotes, ` +
        "for example 'alice carol 7.50 EUR'",
      "and",
    );
  return { from, to, amount, asset };
}

/** Returns a plain transfer, or a transfer with legs if `--and` is given. */
function transferOf(leg: Leg, flags: TransferFlags): Transfer | TransferLegs {
  const { reference, memo } = flags;
  const more = { reference, memo, idempotencyKey: keyOf(flags) };
  return flags.and === undefined
    ? { type: "transfer", ...leg, ...more }
    : { type: "transfer.legs", legs: [leg, ...flags.and.map(legOf)], ...more };
}

interface TransferFlags extends PayFlags {
  readonly and?: readonly string[];
}

const collect = (value: string, before: readonly string[] | undefined): readonly string[] => [...(before ?? []), value];

export function addTransfer(transfer: Command, runner: Runner): void {
  transfer.option(
    "--and <LEG>",
    "add a payment from one of your accounts, as 'FROM TO AMOUNT ASSET'; either all payments are applied or none is; " +
      "may be repeated",
    collect,
  );
  runner.run<TransferFlags>(
    examples(addPayOptions(transfer), [
      "narses-ledger transfer alice bob 12.50 EUR",
      "narses-ledger transfer alice bob 12.50 EUR --reference 'Invoice 7' --idempotency-key inv-7 " +
        "--receipt inv-7.receipt",
      "narses-ledger transfer alice bob 12.50 EUR --and 'alice carol 7.50 EUR' --memo 'dinner, shared'",
    ]),
    (context, args, flags) =>
      pay(
        context,
        transferOf(
          { from: argument(args, 0), to: argument(args, 1), amount: argument(args, 2), asset: argument(args, 3) },
          flags,
        ),
        flags,
      ),
  );
}

export function addIssue(issue: Command, runner: Runner): void {
  runner.run<PayFlags>(
    examples(addPayOptions(issue), ["narses-ledger issue alice 500.00 EUR"]),
    (context, args, flags) =>
      pay(
        context,
        {
          type: "issue",
          to: argument(args, 0),
          amount: argument(args, 1),
          asset: argument(args, 2),
          reference: flags.reference,
          memo: flags.memo,
          idempotencyKey: keyOf(flags),
        },
        flags,
      ),
  );
}

export function addRedeem(redeem: Command, runner: Runner): void {
  runner.run<PayFlags>(
    examples(addPayOptions(redeem), ["narses-ledger redeem treasury 500.00 EUR"]),
    (context, args, flags) =>
      pay(
        context,
        {
          type: "redeem",
          from: argument(args, 0),
          amount: argument(args, 1),
          asset: argument(args, 2),
          reference: flags.reference,
          memo: flags.memo,
          idempotencyKey: keyOf(flags),
        },
        flags,
      ),
  );
}
