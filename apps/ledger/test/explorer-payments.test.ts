/** Tests the state machine that decides what the explorer's view "Pay" sends and shows. */
import { expect, test } from "vitest";
import {
  fieldProblemsOf,
  next,
  shownOf,
  unsettledOf,
  type Event,
  type Order,
  type Payment,
  type Result,
  type State,
} from "../explorer/payment-state.ts";

const RENT: Order = { from: "alice", to: "bob", amount: "5.00", asset: "EUR", reference: "" };
const TEA: Order = { ...RENT, amount: "2.00" };

/** A browser with one storage. `sent` has the idempotency key of every attempt. */
function openBrowser() {
  let payments: readonly Payment[] = [];
  let keys = 0;
  const sent: string[] = [];
  const openTab = () => {
    let screen: State["screen"] = { is: "empty" };
    let own = "";
    const take = (event: Event): void => {
      const wasSending = screen.is === "sending";
      ({ payments, screen } = next({ payments, screen }, event));
      if (screen.is !== "sending" || wasSending) return;
      own = screen.idempotencyKey;
      sent.push(own);
    };
    return {
      take,
      state: (): State => ({ payments, screen }),
      pay: (order: Order) => take({ type: "submit", order, newKey: `key-${++keys}` }),
      payTwice: () => take({ type: "pay-twice", newKey: `key-${++keys}` }),
      answer: (status: Result["status"], more: Partial<Result> = {}) =>
        take({ type: "answer", idempotencyKey: own, result: { status, ...more } }),
    };
  };
  return { sent, openTab, tab: openTab() };
}

test("a second click sends nothing, before or after the answer", () => {
  const { tab, sent } = openBrowser();
  tab.pay(RENT);
  tab.pay(RENT);
  tab.answer("ok");
  tab.pay({ ...RENT, amount: "5" });
  expect(sent).toEqual(["key-1"]);
  expect(tab.state().screen).toEqual({ is: "repeated", idempotencyKey: "key-1" });
});

test("a second equal payment is made on request, and once for a double click or two tabs", () => {
  const { tab, openTab, sent } = openBrowser();
  const other = openTab();
  tab.pay(RENT);
  tab.answer("ok");
  tab.pay(RENT);
  other.pay(RENT);
  tab.payTwice();
  other.payTwice();
  tab.answer("ok");
  tab.payTwice();
  other.payTwice();
  expect(sent).toEqual(["key-1", "key-4"]);
  expect(other.state().screen).toEqual({ is: "repeated", idempotencyKey: "key-4" });
});

test.each(["unknown", "unsent", "refused"] as const)("after the result %s, any tab repeats the key", (status) => {
  const { tab, openTab, sent } = openBrowser();
  tab.pay(RENT);
  tab.answer(status);
  openTab().pay(RENT);
  expect(sent).toEqual(["key-1", "key-1"]);
});

test("a tab shows the payment of another, and its outcome", () => {
  const { tab, openTab } = openBrowser();
  const other = openTab();
  tab.pay(RENT);
  expect(shownOf(other.state())).toMatchObject({ order: RENT, doubts: 1 });
  other.take({ type: "notice" });
  tab.answer("ok", { seq: 7 });
  expect(shownOf(other.state())).toMatchObject({ doubts: 0, result: { status: "ok", seq: 7 } });
});

test("a late failure does not undo the success of another tab, whose later payments do not hide it", () => {
  const { tab, openTab, sent } = openBrowser();
  const other = openTab();
  tab.pay(RENT);
  other.pay(RENT);
  other.answer("ok");
  other.pay(TEA);
  other.answer("ok");
  tab.answer("unknown");
  tab.pay(RENT);
  expect(sent).toEqual(["key-1", "key-1", "key-3"]);
  expect(shownOf(tab.state())).toMatchObject({ order: RENT, doubts: 0, result: { status: "ok" } });
});

test("an attempt that was not sent settles only itself", () => {
  const { tab } = openBrowser();
  const doubtsAfter = (status: Result["status"]) => {
    tab.pay(RENT);
    tab.answer(status);
    return shownOf(tab.state())?.doubts;
  };
  expect((["unsent", "unknown", "unsent", "refused"] as const).map(doubtsAfter)).toEqual([0, 1, 1, 0]);
});

test("an unsettled payment holds others back until it is dismissed, and keeps its key for ever", () => {
  const { tab, sent } = openBrowser();
  tab.pay(RENT);
  tab.answer("unknown");
  tab.pay(TEA);
  expect([sent, tab.state().screen.is]).toEqual([["key-1"], "held"]);
  tab.take({ type: "dismiss" });
  expect([unsettledOf(tab.state().payments), shownOf(tab.state())]).toEqual([undefined, undefined]);
  for (let i = 0; i < 60; i++) {
    tab.pay({ ...TEA, reference: String(i) });
    tab.answer("ok");
  }
  expect(tab.state().payments).toHaveLength(51);
  tab.pay(RENT);
  expect(sent.at(-1)).toBe("key-1");
});

test("an invalid order replaces the card of the last payment, and a refusal names its field", () => {
  const { tab } = openBrowser();
  tab.pay(RENT);
  tab.answer("ok");
  tab.pay({ ...RENT, to: "no one" });
  expect([shownOf(tab.state()), Object.keys(fieldProblemsOf(tab.state()))]).toEqual([undefined, ["to"]]);
  tab.pay(TEA);
  expect(fieldProblemsOf(tab.state())).toEqual({});
  tab.answer("refused", { field: "amount", message: "too much" });
  expect(fieldProblemsOf(tab.state())).toEqual({ amount: "too much" });
});
