/**
 * Decides what the view "Pay" sends and shows. It gives equal orders one idempotency key until the user asks for a
 * second payment, so no click, reload or tab can pay twice. The code is pure.
 */
import { DECIMALS_MAX, parseAmount } from "../src/amount.ts";
import type { Outcome } from "../src/gateway/api.ts";
import { ACCOUNT_ID_PATTERN, ASSET_CODE_PATTERN, type Transfer } from "../src/state-machine/operations.ts";

export type Order = Readonly<Record<"from" | "to" | "amount" | "asset" | "reference", string>>;
export type Problems = Partial<Order>;

/** "ok" and "refused" come from a verified receipt. "unsent" means that the replicas did not get this attempt. */
export type Result = Omit<Outcome, "status"> & { readonly status: "ok" | "refused" | "unsent" | "unknown" };

export interface Payment {
  readonly order: Order;
  readonly idempotencyKey: string;
  /** The number of attempts that the replicas may have got, and that no receipt has settled. */
  readonly doubts: number;
  readonly result?: Result | undefined;
  /** True if the user has stopped waiting for the outcome. */
  readonly isDismissed?: boolean | undefined;
}

/** What the user last did in this tab. Each screen replaces the one before, so no old card stands beside a new one. */
export type Screen =
  | { readonly is: "empty" }
  | { readonly is: "invalid"; readonly problems: Problems }
  /** The browser could not store the payments, so nothing more was sent. */
  | { readonly is: "unstored" }
  /** An order was held back, because this payment was unsettled. */
  | { readonly is: "held"; readonly idempotencyKey: string }
  /** An order was held back, because it equals this payment, which is paid. */
  | { readonly is: "repeated"; readonly idempotencyKey: string }
  | { readonly is: "sending" | "watching"; readonly idempotencyKey: string };

export interface State {
  /** The latest payments of the key, latest first. All tabs share them. */
  readonly payments: readonly Payment[];
  readonly screen: Screen;
}

export type Event =
  | { readonly type: "submit"; readonly order: Order; readonly newKey: string }
  /** The user wants a second payment beside the paid one that the screen asks about. */
  | { readonly type: "pay-twice"; readonly newKey: string }
  | { readonly type: "answer"; readonly idempotencyKey: string; readonly result: Result }
  /** The tab has found an unsettled payment, from another tab or from before a reload. */
  | { readonly type: "notice" }
  | { readonly type: "dismiss" };

const PAYMENTS_KEPT_MAX = 50;

function problemsOf({ from, to, amount, asset }: Order): Problems {
  const id = "must be an account id: letters, digits and . _ : @ -";
  const parsed = parseAmount(amount, DECIMALS_MAX);
  return {
    ...(!ACCOUNT_ID_PATTERN.test(from) && { from: id }),
    ...(!ACCOUNT_ID_PATTERN.test(to) && { to: id }),
    ...(!parsed.ok && { amount: parsed.problem }),
    ...(!ASSET_CODE_PATTERN.test(asset) && { asset: "must be an asset code, such as EUR" }),
  };
}

/** As in the ledger, 5 and 5.00 are the same amount. */
function identityOf({ from, to, amount, asset, reference }: Order): string {
  const parsed = parseAmount(amount, DECIMALS_MAX);
  return JSON.stringify([from, to, parsed.ok ? String(parsed.minor) : amount, asset, reference]);
}

export function operationOf({ order: { reference, ...fields }, idempotencyKey }: Payment): Transfer {
  return { type: "transfer", ...fields, idempotencyKey, ...(reference !== "" && { reference }) };
}

export const unsettledOf = (payments: readonly Payment[]): Payment | undefined =>
  payments.find(({ doubts, isDismissed }) => doubts > 0 && isDismissed !== true);

/** Returns the payment whose card the tab shows. An unsettled one comes first, whichever tab has sent it. */
export function shownOf({ payments, screen }: State): Payment | undefined {
  const own = "idempotencyKey" in screen ? screen.idempotencyKey : undefined;
  return unsettledOf(payments) ?? payments.find((each) => each.idempotencyKey === own && each.isDismissed !== true);
}

/** Returns what the form or the replicas have against the fields of the last order. */
export function fieldProblemsOf(state: State): Problems {
  if (state.screen.is === "invalid") return state.screen.problems;
  const { status, field, message } = (state.screen.is === "watching" && shownOf(state)?.result) || {};
  return status === "refused" && field !== undefined ? { [field]: message } : {};
}

function send(payments: readonly Payment[], order: Order, idempotencyKey: string): State {
  const doubts = (payments.find((each) => each.idempotencyKey === idempotencyKey)?.doubts ?? 0) + 1;
  const others = payments.filter((each) => each.idempotencyKey !== idempotencyKey);
  // A payment in doubt is never forgotten, because its order would get a new key.
  const kept = others.filter((each, i) => i < PAYMENTS_KEPT_MAX - 1 || each.doubts > 0);
  return { payments: [{ order, idempotencyKey, doubts }, ...kept], screen: { is: "sending", idempotencyKey } };
}

function submit(payments: readonly Payment[], order: Order, newKey: string): State {
  const problems = problemsOf(order);
  if (Object.keys(problems).length > 0) return { payments, screen: { is: "invalid", problems } };
  const equal = payments.find((each) => identityOf(each.order) === identityOf(order));
  const unsettled = unsettledOf(payments);
  if (unsettled !== undefined && unsettled !== equal)
    return { payments, screen: { is: "held", idempotencyKey: unsettled.idempotencyKey } };
  if (equal?.result?.status === "ok")
    return { payments, screen: { is: "repeated", idempotencyKey: equal.idempotencyKey } };
  // A refusal does not use up the key, and an earlier attempt may still be on its way.
  return send(payments, order, equal?.idempotencyKey ?? newKey);
}

function settled(payment: Payment, result: Result): Payment {
  if (payment.result?.status === "ok") return payment;
  if (result.status === "ok" || result.status === "refused")
    return { ...payment, result, doubts: 0, isDismissed: false };
  // An attempt that was not sent says nothing about the attempts before it.
  const doubts = result.status === "unsent" ? Math.max(0, payment.doubts - 1) : Math.max(1, payment.doubts);
  return { ...payment, result, doubts };
}

export function next(state: State, event: Event): State {
  const { payments, screen } = state;
  if (event.type === "answer") {
    const { idempotencyKey, result } = event;
    return {
      payments: payments.map((each) => (each.idempotencyKey === idempotencyKey ? settled(each, result) : each)),
      screen: { is: "watching", idempotencyKey },
    };
  }
  if (screen.is === "sending") return state;
  const shown = shownOf(state);
  switch (event.type) {
    case "submit":
      return submit(payments, event.order, event.newKey);
    case "pay-twice": {
      if (screen.is !== "repeated" || shown?.result?.status !== "ok") return state;
      // Another tab may have made the second payment while this one asked.
      const isLatest = payments.find(({ order }) => identityOf(order) === identityOf(shown.order)) === shown;
      return isLatest ? send(payments, shown.order, event.newKey) : submit(payments, shown.order, event.newKey);
    }
    case "notice": {
      const idempotencyKey = unsettledOf(payments)?.idempotencyKey;
      return idempotencyKey === undefined ? state : { payments, screen: { is: "watching", idempotencyKey } };
    }
    case "dismiss":
      return {
        payments: payments.map((each) => (each === unsettledOf(payments) ? { ...each, isDismissed: true } : each)),
        screen: { is: "empty" },
      };
  }
}
