/**
 * Two-phase transfers. The payer first reserves the money, which stays on the account but cannot be spent otherwise.
 * Later the reservation is posted, in full or in part, or voided. Otherwise it expires, by the time that the replicas
 * agree on. A reservation ends only once, so ending it needs no idempotency key.
 */
import type { AppReader, AppStore, OperationContext } from "narses/client";
import { formatMinor } from "../amount.ts";
import { actsFor, requireActive, requireNotFrozen, type Caller } from "./caller.ts";
import type { PayloadDigest } from "./digest.ts";
import { earlierUse, keeperOf, textsOf } from "./idempotency.ts";
import type { PostReservation, Reserve, VoidReservation } from "./operations.ts";
import { availableOf, balanceOf, linksOf, post, requireAmount, requireCover, withReserved } from "./posting.ts";
import {
  memberOf,
  putAccount,
  putReservation,
  putReservationCount,
  putUsedKey,
  requireAccount,
  requireAsset,
  requireReservation,
  reservationCount,
  type Asset,
  type Reservation,
} from "./records.ts";
import { refuse } from "./refuse.ts";
import { countPayment, requirePayee, requirePayer, type Posted } from "./transfers.ts";

export interface Reserved {
  readonly replayed: boolean;
  readonly seq: number;
  readonly time: number;
  /** The number by which the reservation is posted or voided. */
  readonly reservation: number;
  /** Agreed time (Unix milliseconds) at which it expires. */
  readonly expires: number;
  /** What the account may still spend: balance and overdraft limit, less all that is reserved. */
  readonly available: string;
}

/**
 * The result of posting a reservation. It repeats the details of the payment, because the operation names only the
 * reservation's number.
 */
export interface ReservationPosted extends Posted {
  readonly reservation: number;
  readonly from: string;
  readonly to: string;
  readonly asset: string;
  readonly amount: string;
  readonly reference?: string;
  readonly memo?: string;
}

export interface ReservationReleased {
  readonly replayed: boolean;
  readonly reservation: number;
  readonly seq: number;
  readonly time: number;
}

/** The operation that a timer applies when a reservation expires. */
export interface ReservationDue {
  readonly type: "reservation.due";
  readonly reservation: number;
}

const timerOf = (reservation: number): string => `reservation/${reservation}`;

export function reserve(op: Reserve, caller: Caller, context: OperationContext, digestOf: PayloadDigest): Reserved {
  const { store, time } = context;
  const seq = context.seq as number;
  const asset = requireAsset(store, op.asset);
  const minor = requireAmount(op.amount, asset, { field: "amount" });
  const texts = JSON.stringify(textsOf(op));
  const payload = digestOf([
    op.type,
    texts,
    op.from,
    op.to,
    op.asset,
    minor.toString(),
    String(op.expiresInSeconds),
    op.settler ?? "",
  ]);
  const used = earlierUse(store, caller, { idempotencyKey: op.idempotencyKey, payload, payer: op.from }, digestOf);
  if (used?.reservation !== undefined) {
    const { expires } = requireReservation(store, used.reservation);
    return {
      replayed: true,
      seq: used.seq,
      time: used.time,
      reservation: used.reservation,
      expires,
      available: used.balance,
    };
  }
  const payer = requirePayer(store, caller, op.from);
  const payee = requirePayee(store, caller, op.to);
  if (payer.id === payee.id)
    refuse("SAME_ACCOUNT", `to: ${payee.id} is also the account that pays; name another one`, {
      field: "to",
      account: payee.id,
    });
  if (op.settler !== undefined && memberOf(store, op.settler) === undefined)
    refuse(
      "NOT_A_MEMBER",
      `settler: key ${op.settler.slice(0, 16)}… is not a member of this ledger, and could never post it`,
      { field: "settler", publicKey: op.settler },
    );
  requireCover(payer, asset, minor);
  const after = withReserved(payer, asset.code, minor);
  putAccount(store, after);
  const reservation = reservationCount(store) + 1;
  const expires = time + op.expiresInSeconds * 1_000;
  const { settler, reference, memo } = op;
  const terms = { from: payer.id, to: payee.id, asset: asset.code, minor: minor.toString(), expires };
  putReservation(store, reservation, {
    ...terms,
    ...(settler !== undefined && { settler }),
    ...(reference !== undefined && { reference }),
    ...(memo !== undefined && caller.behaviours.keepsReservationMemos && { memo }),
  });
  putReservationCount(store, reservation);
  context.schedule(timerOf(reservation), expires, { type: "reservation.due", reservation } satisfies ReservationDue);
  const available = formatMinor(availableOf(after, asset.code), asset.decimals);
  putUsedKey(store, keeperOf(caller, digestOf), op.idempotencyKey, {
    payload,
    seq,
    time,
    balance: available,
    reservation,
  });
  return { replayed: false, seq, time, reservation, expires, available };
}

/**
 * Returns the key that the payer named, while it may still settle under rules 4. That ends when the admins take its
 * roles or give the account a new key, because a thief may have named it. The payer cannot end it alone.
 */
export function namedSettler(
  store: AppReader,
  reservation: number,
  { from, settler }: Reservation,
): string | undefined {
  if (settler === undefined) return settler;
  const isRecovered = reservation <= (requireAccount(store, from, "from").recoveredAfter ?? 0);
  return isRecovered || memberOf(store, settler)?.roles.length === 0 ? undefined : settler;
}

/**
 * Returns the reservation if the caller may settle it. The settler is the payer, unless the payer named another key.
 */
function requireSettler(store: AppStore, caller: Caller, reservation: number): Reservation {
  const held = requireReservation(store, reservation);
  const settler =
    (caller.behaviours.endsSettlersAtRecovery ? namedSettler(store, reservation, held) : held.settler) ??
    requireAccount(store, held.from, "from").owner;
  requireActive(caller);
  if (actsFor(store, caller, settler)) return held;
  refuse(
    "NOT_ALLOWED",
    `reservation: only key ${settler.slice(0, 16)}… may post reservation ${reservation} or make it void`,
    { field: "reservation", reservation },
  );
}

function refuseEnded(reservation: number, { end, expires }: Reservation): never {
  const how =
    end === undefined
      ? `expired at ${new Date(expires).toISOString()}`
      : `${end.how === "void" ? "was made void" : end.how} in block ${end.seq}`;
  const text = `reservation: ${reservation} ${how}; nothing of it is reserved any more`;
  refuse("RESERVATION_ENDED", text, { field: "reservation", reservation, ...(end !== undefined && { seq: end.seq }) });
}

/** Releases the whole reserved amount on the paying account. */
function release(store: AppStore, held: Reservation): void {
  putAccount(store, withReserved(requireAccount(store, held.from, "from"), held.asset, -BigInt(held.minor)));
}

const postedOf = (
  reservation: number,
  { from, to, asset, reference, memo }: Reservation,
  { decimals }: Asset,
  minor: bigint,
): Omit<ReservationPosted, keyof Posted> => ({
  reservation,
  from,
  to,
  asset,
  amount: formatMinor(minor, decimals),
  ...(reference !== undefined && { reference }),
  ...(memo !== undefined && { memo }),
});

/** Pays all or part of a reservation and releases the remainder. */
export function postReservation(op: PostReservation, caller: Caller, context: OperationContext): ReservationPosted {
  const { store, time } = context;
  const seq = context.seq as number;
  const { reservation } = op;
  const held = requireSettler(store, caller, reservation);
  const asset = requireAsset(store, held.asset);
  const minor = op.amount === undefined ? BigInt(held.minor) : requireAmount(op.amount, asset, { field: "amount" });
  const { end } = held;
  const posted = postedOf(reservation, held, asset, minor);
  if (end?.how === "posted" && BigInt(end.minor) === minor)
    return { replayed: true, seq: end.seq, time: end.time, balance: end.balance, ...posted };
  if (end !== undefined || time >= held.expires) refuseEnded(reservation, held);
  if (minor > BigInt(held.minor)) {
    const most = formatMinor(BigInt(held.minor), asset.decimals);
    refuse("AMOUNT_INVALID", `amount ${op.amount ?? ""} is more than the ${most} ${asset.code} that are reserved`, {
      field: "amount",
      asset: asset.code,
      reservation,
    });
  }
  requireNotFrozen(requireAccount(store, held.from, "from"), "from");
  release(store, held);
  const debit = requireAccount(store, held.from, "from");
  const entry = { debit, credit: requirePayee(store, caller, held.to), asset, minor };
  const debited = post(context, entry);
  const balance = formatMinor(balanceOf(debited, asset.code), asset.decimals);
  putReservation(store, reservation, { ...held, end: { how: "posted", seq, time, minor: minor.toString(), balance } });
  context.cancel(timerOf(reservation));
  countPayment(store);
  return { replayed: false, seq, time, balance, ...posted, ...linksOf(context, [entry]) };
}

export function voidReservation(
  { reservation }: VoidReservation,
  caller: Caller,
  context: OperationContext,
): ReservationReleased {
  const held = requireSettler(context.store, caller, reservation);
  const { end } = held;
  if (end?.how === "void") return { replayed: true, reservation, seq: end.seq, time: end.time };
  if (end !== undefined) refuseEnded(reservation, held);
  context.cancel(timerOf(reservation));
  return endWithout("void", reservation, held, context);
}

export const reservationDue = ({ reservation }: ReservationDue, context: OperationContext): ReservationReleased =>
  endWithout("expired", reservation, requireReservation(context.store, reservation), context);

function endWithout(
  how: "void" | "expired",
  reservation: number,
  held: Reservation,
  { store, time, seq }: OperationContext,
): ReservationReleased {
  release(store, held);
  putReservation(store, reservation, { ...held, end: { how, seq, time } });
  return { replayed: false, reservation, seq, time };
}
