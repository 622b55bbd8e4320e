/** Keeps the payments of a large file small in memory. */
import { detached } from "./detached.ts";
import type { Payment } from "./formats.ts";

/** A table of shared values costs more than it saves once nearly every value is new. */
const SHARED_MAX = 1 << 18;

/** Lets the payments of one file share their equal accounts, assets, amounts and dates. */
export class SharedValues {
  readonly #texts = new Map<string, string>();
  readonly #amounts = new Map<string, Pick<Payment, "amount" | "minor">>();

  text(text: string): string {
    const known = this.#texts.get(text);
    if (known !== undefined) return known;
    const own = detached(text);
    if (this.#texts.size < SHARED_MAX) this.#texts.set(own, own);
    return own;
  }

  #amount({ amount, minor }: Payment): Pick<Payment, "amount" | "minor"> {
    const known = this.#amounts.get(amount);
    if (known?.minor === minor) return known;
    const own = { amount: detached(amount), minor };
    if (this.#amounts.size < SHARED_MAX / 2) this.#amounts.set(own.amount, own);
    return own;
  }

  /** Returns an equal payment that holds the shared values. */
  payment(payment: Payment): Payment {
    const { line, id, reference, date, memo, otherId, formerly } = payment;
    const { amount, minor } = this.#amount(payment);
    const from = this.text(payment.from);
    const to = this.text(payment.to);
    const asset = this.text(payment.asset);
    // A literal gets exactly the room that it needs, whereas a field that is added later takes a second allocation.
    const shared: { -readonly [Field in keyof Payment]: Payment[Field] } =
      date === undefined
        ? { line, id, from, to, asset, amount, minor, reference }
        : { line, id, from, to, asset, amount, minor, reference, date: this.text(date) };
    if (memo !== undefined) shared.memo = this.text(memo);
    if (otherId !== undefined) shared.otherId = otherId;
    if (formerly !== undefined) shared.formerly = formerly.map((former) => this.payment(former));
    return shared;
  }
}
