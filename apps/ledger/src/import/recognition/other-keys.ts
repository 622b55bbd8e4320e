/**
 * Finds earlier payments that a line's id and content alone would miss, or would mistake for the line.
 *
 * - Release 0.2 read some lines differently, so it paid them under other keys. Such a line is refused, because the
 *   ledger cannot show whether that payment was this line or another one that release 0.2 could not tell from it.
 * - A credit transfer's id changes when other lines of its file begin or cease to repeat it.
 * - A credit transfer's key leaves out its requested date. The same key with another date can be next month's wages,
 *   or a file that was exported again, so the user must decide.
 * - A former owner of the paying account has its own idempotency keys.
 *
 * The ledger keeps every used key, so these payments are found however old they are.
 */
import { CommandError, EXIT, plural } from "@narses/cli";
import type { Payment } from "../../csv/formats.ts";
import { dateInMemo } from "../../csv/memo.ts";
import type { Journal, PaidBefore } from "./journal.ts";
import { BY_CONTENT, idempotencyKeyOf, transferOf } from "../plan.ts";
import { earlierById, minorOf } from "./by-id.ts";
import { differences, recognise, type ChangedPayment, type Recognised, type RecogniseOptions } from "./recognise.ts";
import { isUseOf, usedKeys, type Reading } from "./used-keys.ts";

/** A file's time of creation may lack its time zone, and zones are up to this far ahead of UTC. */
const ZONE_MS = 14 * 3_600_000;

export interface OtherKeysOptions extends RecogniseOptions {
  readonly batchId: string;
  readonly decimals: ReadonlyMap<string, number>;
  readonly journal: Journal;
  /** How to read the keys that were used before the journal begins. Undefined if the journal is complete. */
  readonly reading: Reading | undefined;
  /** When the file says that it was created. */
  readonly createdMs: number | undefined;
  /** A report submits no row that may be unpaid, so it must look up every key. */
  readonly reportOnly: boolean;
}

/** An earlier use of one of a line's keys. */
export interface Use extends PaidBefore {
  /** Set if the key was used for some other payment than `transfer`, which is too old to be looked up. */
  readonly isUnknown?: true;
}

/** Returns the file as release 0.2 read it. */
export const formerFileOf = (payments: readonly Payment[]): readonly Payment[] => [
  ...new Set(payments.flatMap((payment) => payment.formerly ?? [payment])),
];

/** Returns the forms in which a line may have been paid, beginning with its own. */
const formsOf = (payment: Payment): readonly Payment[] => [
  payment,
  ...(payment.formerly ?? []),
  ...(payment.otherId === undefined ? [] : [{ ...payment, id: payment.otherId }]),
];

/** Finds the lines for which one of their keys was used. */
export async function usesOf(
  payments: readonly Payment[],
  options: Pick<OtherKeysOptions, "batchId" | "journal" | "reading">,
): Promise<ReadonlyMap<Payment, Use>> {
  const { batchId, journal, reading } = options;
  const recent = new Map<string, Use>();
  for (const { transfer, paid } of journal.asked) {
    if (paid !== undefined) recent.set(transfer.idempotencyKey, { transfer, ...paid });
  }
  const unseen = payments.flatMap(formsOf).filter((form) => !recent.has(idempotencyKeyOf(batchId, form)));
  const old = reading === undefined ? undefined : await usedKeys(batchId, unseen, reading);

  const useOf = (key: string, forms: readonly Payment[]): Use | undefined => {
    const used = old?.get(key);
    if (used === undefined) return recent.get(key);
    // Release 0.2 wrote no memos.
    const possible = forms.flatMap(({ memo, ...form }) => (memo === undefined ? [form] : [{ ...form, memo }, form]));
    const match = possible.find((form) => isUseOf(used, form));
    const form = match ?? possible[0];
    if (form === undefined) return undefined;
    const transfer = { ...transferOf({ batchId, paid: new Map() }, form), idempotencyKey: key };
    return {
      transfer,
      seq: used.seq,
      timeMs: used.time,
      ...(used.isOfFormerOwner && { isOfFormerOwner: true }),
      ...(match === undefined && { isUnknown: true }),
    };
  };

  const uses = new Map<Payment, Use>();
  for (const payment of payments) {
    const forms = formsOf(payment);
    const found = forms.map((form) => useOf(idempotencyKeyOf(batchId, form), [form, ...forms]));
    const use = found.find((one) => one !== undefined);
    if (use !== undefined) uses.set(payment, use);
  }
  return uses;
}

/** Finds the lines that release 0.2 would refuse as edits of what it paid. An edit can change a line's keys. */
function editsOf(payments: readonly Payment[], found: Recognised, options: OtherKeysOptions): Map<Payment, Use> {
  const edits = new Map<Payment, Use>();
  const misread = payments.filter(({ formerly }) => formerly !== undefined);
  if (misread.length === 0) return edits;
  const { journal, batchId, decimals } = options;
  const readRightly = new Set(misread.map((payment) => found.paid.get(payment)?.transfer.idempotencyKey));
  const asked = journal.asked.filter(
    ({ transfer }) => transfer.memo === undefined && !readRightly.has(transfer.idempotencyKey),
  );
  const { paid, changed } = recognise(formerFileOf(payments), earlierById({ asked }, batchId, decimals), options);
  const earlier = new Map([...paid, ...changed.map((one) => [one.payment, one.earlier] as const)]);
  for (const payment of misread) {
    const use = payment.formerly?.map((form) => earlier.get(form)).find((one) => one !== undefined);
    if (use !== undefined) edits.set(payment, use);
  }
  return edits;
}

/** Returns whether a credit transfer was requested for another date than the earlier payment with its key. */
function hasAnotherDate(payment: Payment, use: Use, { batchId, createdMs }: OtherKeysOptions): boolean {
  const date = dateInMemo(payment.memo);
  if (date === undefined) return false;
  if (!formsOf(payment).some((form) => idempotencyKeyOf(batchId, form) === use.transfer.idempotencyKey)) return false;
  if (use.isUnknown === true) return true;
  const earlier = dateInMemo(use.transfer.memo);
  // If no date was recorded, a payment that is older than the file still cannot have come from it.
  return earlier === undefined ? createdMs !== undefined && createdMs > use.timeMs + ZONE_MS : earlier !== date;
}

/** Refuses the whole file, because a line that was paid now would be paid again under the new batch id. */
function refuseAnotherDate(payment: Payment, { transfer, seq, isUnknown }: Use, all: number, batchId: string): never {
  const date = isUnknown === true ? undefined : dateInMemo(transfer.memo);
  throw new CommandError(
    "IMPORT_REPEATED",
    EXIT.refused,
    `an earlier file already paid ${plural(all, "payment")} with the same id, accounts and reference as in this one. ` +
      `For example, line ${payment.line} is requested for ${String(dateInMemo(payment.memo))}, and block ${seq} paid it` +
      `${date === undefined ? "" : ` for ${date}`}. ` +
      "If this file is a new run, such as next month's wages, " +
      `pass ${batchId === BY_CONTENT ? "--batch-id NAME" : "another --batch-id"} to pay all of it. ` +
      "If it is the earlier file exported again, import the original, or leave out what was paid. Nothing was applied",
    { field: "batch-id", line: payment.line, seq, repeated: all },
  );
}

/**
 * Adds to `found` the lines that were paid under another key.
 * @throws CommandError IMPORT_REPEATED when a credit transfer was paid before for another date.
 */
export async function withOtherKeys(
  payments: readonly Payment[],
  found: Recognised,
  options: OtherKeysOptions,
): Promise<Recognised> {
  const known = new Map<Payment, Use>([
    ...found.paid,
    ...found.changed.map(({ payment, earlier }) => [payment, earlier] as const),
  ]);
  const hasOtherKeys = (payment: Payment): boolean =>
    options.reportOnly ||
    formsOf(payment).length > 1 ||
    (options.reading?.formerOwnersOf?.(payment.from).length ?? 0) > 0;
  const open = payments.filter((payment) => !known.has(payment) && hasOtherKeys(payment));
  const uses = new Map([...editsOf(payments, found, options), ...(await usesOf(open, options))]);
  const repeated = [...known, ...uses].filter(([payment, use]) => hasAnotherDate(payment, use, options));
  if (repeated[0] !== undefined) refuseAnotherDate(...repeated[0], new Map(repeated).size, options.batchId);

  const paid = new Map(found.paid);
  const changed: ChangedPayment[] = [...found.changed];
  // An earlier payment stands for only one of several identical lines.
  const taken = new Set([...paid.values()].map(({ transfer }) => transfer.idempotencyKey));
  for (const [payment, use] of uses) {
    if (known.has(payment)) continue;
    const { transfer } = use;
    const parts = differences(payment, { transfer, minor: minorOf(transfer, options.decimals) });
    // If the use is unknown, the ledger itself decides whether the transfer is a replay. It would not refuse
    // an edit of a former owner's payment, so that is done here.
    if (use.isUnknown === true && use.isOfFormerOwner === true) {
      changed.push({ payment, earlier: use, parts: ["content"] });
    } else if (parts.length === 0 && !taken.has(transfer.idempotencyKey)) {
      paid.set(payment, use);
      taken.add(transfer.idempotencyKey);
    } else {
      changed.push({ payment, earlier: use, parts: parts.length > 0 ? parts : ["file"] });
    }
  }
  return { ...found, paid, changed: changed.sort((a, b) => a.payment.line - b.payment.line) };
}
