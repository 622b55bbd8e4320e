/** Runs the state machine of `payment-state.ts` for one key. It stores each payment, and only then sends it. */
import { computed, signal, type ReadonlySignal } from "@preact/signals";
import { toHex, type SigningKey } from "narses/client";
import { showFrom } from "./live.ts";
import { next, operationOf, type Event, type Order, type Payment, type Screen, type State } from "./payment-state.ts";
import { stored, store } from "./storage.ts";
import { submit } from "./submit.ts";
import { trusted } from "./trust.ts";
import { publicKeyOf } from "./wallet.ts";

/** `crypto.randomUUID` is not used, because browsers withhold it from pages on plain HTTP. */
const newKey = (): string => `page.${toHex(crypto.getRandomValues(new Uint8Array(16)))}`;

export class Payer {
  readonly state: ReadonlySignal<State> = computed(() => ({ payments: this.#payments(), screen: this.#screen.value }));
  readonly #signer: SigningKey;
  readonly #storageName: string;
  readonly #screen = signal<Screen>({ is: "empty" });

  constructor(signer: SigningKey) {
    this.#signer = signer;
    this.#storageName = `narses.payments.${trusted.value?.id}.${publicKeyOf(signer)}`;
  }

  pay(order: Order): void {
    this.#take({ type: "submit", order, newKey: newKey() });
  }

  payTwice(): void {
    this.#take({ type: "pay-twice", newKey: newKey() });
  }

  /** Keeps the card of an unsettled payment in this tab, so that it shows the outcome that another tab gets. */
  notice(): void {
    this.#take({ type: "notice" });
  }

  dismiss(): void {
    this.#take({ type: "dismiss" });
  }

  #payments(): readonly Payment[] {
    return JSON.parse(stored(this.#storageName) ?? "[]") as readonly Payment[];
  }

  #take(event: Event): void {
    // The storage is read again, because the news of another tab's payment may not have arrived yet.
    const before = { payments: this.#payments(), screen: this.#screen.peek() };
    const { payments, screen } = next(before, event);
    try {
      if (payments !== before.payments) store(this.#storageName, JSON.stringify(payments));
    } catch {
      this.#screen.value = { is: "unstored" };
      return;
    }
    this.#screen.value = screen;
    const [latest] = payments;
    if (screen.is === "sending" && before.screen.is !== "sending" && latest !== undefined) void this.#send(latest);
  }

  async #send(payment: Payment): Promise<void> {
    const result = await submit(operationOf(payment), this.#signer);
    showFrom(result.seq ?? 0);
    this.#take({ type: "answer", idempotencyKey: payment.idempotencyKey, result });
  }
}
