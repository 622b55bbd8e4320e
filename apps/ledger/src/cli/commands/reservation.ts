/** `reservation create | post | void | show | list` manages two-phase transfers. */
import {
  addClusterOptions,
  argument,
  examples,
  fields,
  integerOption,
  newRetryKey,
  plural,
  table,
  usage,
  withRetryKey,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Runner,
} from "@narses/cli";
import { RESERVATION_SECONDS_MAX } from "../../state-machine/limits.ts";
import type { ReservationAnswer } from "../../state-machine/questions.ts";
import { withLedger } from "../connection.ts";
import { checkAmount, checkAsset } from "../values.ts";

type Args = readonly (string | undefined)[];

const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400 };

function secondsOf(text: string): number {
  const [, digits, unit = ""] = /^(\d{1,9})([smhd])$/.exec(text) ?? [];
  if (digits === undefined)
    throw usage(
      `--expires-in ${JSON.stringify(text.slice(0, 40))} must be a number with s, m, h or d, for example 15m`,
      "expires-in",
    );
  const seconds = Number(digits) * (SECONDS[unit] ?? 1);
  if (seconds < 1 || seconds > RESERVATION_SECONDS_MAX)
    throw usage(`--expires-in ${text} must be from 1s to ${RESERVATION_SECONDS_MAX / 86_400}d`, "expires-in");
  return seconds;
}

function numberOf(text: string): number {
  if (!/^[1-9]\d{0,14}$/.test(text))
    throw usage(
      `reservation ${JSON.stringify(text.slice(0, 40))} must be the number that \`reservation create\` printed`,
      "reservation",
    );
  return Number(text);
}

interface CreateFlags extends ClientFlags {
  readonly expiresIn: string;
  readonly settler?: string;
  readonly reference?: string;
  readonly memo?: string;
  readonly idempotencyKey?: string;
}

async function create(context: CommandContext, args: Args, flags: CreateFlags): Promise<undefined> {
  const from = argument(args, 0);
  const to = argument(args, 1);
  const amount = argument(args, 2);
  const asset = argument(args, 3);
  checkAmount(amount, "amount");
  checkAsset(asset);
  const { settler, reference, memo, idempotencyKey = newRetryKey() } = flags;
  const expiresInSeconds = secondsOf(flags.expiresIn);
  return withLedger(context, flags, async ({ ledger }) => {
    const key = { idempotencyKey, isChosen: flags.idempotencyKey !== undefined };
    const { result, seq } = await withRetryKey(context.output, key, () =>
      ledger.submit({
        type: "transfer.reserve",
        from,
        to,
        amount,
        asset,
        expiresInSeconds,
        settler,
        reference,
        memo,
        idempotencyKey,
      }),
    );
    const { reservation, expires, available, replayed } = result;
    if (replayed) {
      const { result: now } = await ledger.ask({ type: "reservation", reservation });
      const text =
        `reservation ${reservation} was already created with this idempotency key, and is ${now.status}: ` +
        "nothing more was reserved";
      return context.output.result({ ...result, status: now.status, idempotencyKey, block: seq }, text);
    }
    const text = fields([
      ["reservation", String(reservation)],
      ["reserved", `${amount} ${asset} of ${from} for ${to}`],
      ["expires", new Date(expires).toISOString()],
      ["available", `${available} ${asset} (${from})`],
      ["key", idempotencyKey],
      ["next", `narses-ledger reservation post ${reservation}`],
    ]);
    context.output.result({ ...result, idempotencyKey, block: seq }, text);
  });
}

async function post(
  context: CommandContext,
  args: Args,
  flags: ClientFlags & { readonly amount?: string },
): Promise<undefined> {
  const reservation = numberOf(argument(args, 0));
  if (flags.amount !== undefined) checkAmount(flags.amount, "--amount");
  return withLedger(context, flags, async ({ ledger }) => {
    const { result, seq } = await ledger.submit({ type: "transfer.post", reservation, amount: flags.amount });
    const { amount, asset, from, to, balance, replayed } = result;
    const text =
      `${amount} ${asset} paid from ${from} to ${to} in block ${result.seq}` +
      (replayed ? " by an earlier command: nothing moved now" : "") +
      `\nbalance    ${balance} ${asset} (${from})`;
    context.output.result({ ...result, block: seq }, text);
  });
}

async function makeVoid(context: CommandContext, args: Args, flags: ClientFlags): Promise<undefined> {
  const reservation = numberOf(argument(args, 0));
  return withLedger(context, flags, async ({ ledger }) => {
    const { result, seq } = await ledger.submit({ type: "transfer.void", reservation });
    context.output.result(
      { ...result, block: seq },
      `reservation ${reservation} was voided in block ${result.seq}: the money is available again`,
    );
  });
}

async function show(context: CommandContext, args: Args, flags: ClientFlags): Promise<undefined> {
  const reservation = numberOf(argument(args, 0));
  return withLedger(context, flags, async ({ ledger }) => {
    const { result, seq } = await ledger.ask({ type: "reservation", reservation });
    const { asset, ended, posted } = result;
    const text = fields([
      ["reservation", String(reservation)],
      [
        "state",
        `${result.status}${ended === undefined ? "" : ` in block ${ended}`}${posted === undefined ? "" : `: ${posted} ${asset}`}`,
      ],
      ["reserved", `${result.amount} ${asset} of ${result.from} for ${result.to}`],
      ["expires", new Date(result.expires).toISOString()],
      ["posted by", result.settler ?? `the owner of ${result.from}`],
      ["reference", result.reference ?? "–"],
    ]);
    context.output.result({ ...result, block: seq }, text);
  });
}

interface ListFlags extends ClientFlags {
  readonly account?: string;
  readonly all?: boolean;
  readonly limit: number;
}

async function list(
  context: CommandContext,
  _args: Args,
  { account, all = false, limit, ...flags }: ListFlags,
): Promise<undefined> {
  return withLedger(context, flags, async ({ ledger }) => {
    const found: ReservationAnswer[] = [];
    let more = 0;
    for await (const reservation of ledger.reservations()) {
      if (!all && reservation.status !== "reserved") continue;
      if (account !== undefined && reservation.from !== account && reservation.to !== account) continue;
      if (found.length < limit) found.push(reservation);
      else more++;
    }
    const rows = found.map((one) => [
      String(one.reservation),
      one.status,
      one.from,
      one.to,
      `${one.amount} ${one.asset}`,
      new Date(one.expires).toISOString(),
    ]);
    const columns = [
      { title: "number", right: true },
      { title: "state" },
      { title: "from" },
      { title: "to" },
      { title: "amount", right: true },
      { title: "expires" },
    ];
    const text = found.length === 0 ? "nothing is reserved" : table(columns, rows);
    context.output.result(
      { reservations: found, more },
      more === 0 ? text : `${text}\n… ${plural(more, "more reservation")}; use --limit`,
    );
  });
}

function addCreate(reservation: Command, runner: Runner): void {
  const command = reservation
    .command("create <FROM> <TO> <AMOUNT> <ASSET>")
    .description(
      "reserve money in one of your accounts for a payment; " +
        "it cannot be spent otherwise until the reservation is posted, is voided or expires",
    )
    .requiredOption("--expires-in <TIME>", "time until the reservation expires, for example 15m, 24h or 7d")
    .option(
      "--settler <PUBLIC_KEY>",
      "key that may post or void it, for example the payee's (default: the owner of FROM)",
    )
    .option("--reference <TEXT>", "text for the payee, at most 140 characters")
    .option("--memo <TEXT>", "a longer note, at most 500 characters")
    .option(
      "--idempotency-key <KEY>",
      "makes retries safe: a repeat with the same key reserves nothing more (default: a random key)",
    );
  runner.run<CreateFlags>(
    examples(addClusterOptions(command, { signs: true }), [
      "narses-ledger reservation create alice hotel 300.00 EUR --expires-in 7d",
    ]),
    create,
  );
}

export function addReservation(reservation: Command, runner: Runner): void {
  addCreate(reservation, runner);
  const posting = reservation
    .command("post <NUMBER>")
    .description("pay all or part of a reservation, and release the rest")
    .option("--amount <AMOUNT>", "amount to pay (default: all that is reserved)");
  runner.run(
    examples(addClusterOptions(posting, { signs: true }), [
      "narses-ledger reservation post 17",
      "narses-ledger reservation post 17 --amount 250.00",
    ]),
    post,
  );
  const voiding = reservation.command("void <NUMBER>").description("cancel a reservation and release its money");
  runner.run(examples(addClusterOptions(voiding, { signs: true }), ["narses-ledger reservation void 17"]), makeVoid);
  const showing = reservation.command("show <NUMBER>").description("show a reservation and its status");
  runner.run(examples(addClusterOptions(showing, { signs: true }), ["narses-ledger reservation show 17"]), show);
  const listing = reservation
    .command("list")
    .description("list the open reservations")
    .option("--account <ID>", "list only reservations from or to this account")
    .option("--all", "also list posted, voided and expired reservations")
    .option("--limit <N>", "show at most this many reservations", integerOption(1, 1_000_000), 100);
  runner.run<ListFlags>(
    examples(addClusterOptions(listing, { signs: true }), ["narses-ledger reservation list --account alice"]),
    list,
  );
}
