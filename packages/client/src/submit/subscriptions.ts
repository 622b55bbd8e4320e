/**
 * Subscribes a forwarding client to the outcome of every block. A replica otherwise answers only the connections that
 * it knows to belong to a bundle's client, so each forwarded bundle would have to go to all replicas.
 */
import { view, type ReplicaId, type View } from "@narses/core";
import type { Links } from "../connection/links.ts";
import type { Timers } from "../support/timers.ts";

export const OUTCOMES_CALL = "outcomes";
/** A replica that has not accepted the subscription is asked again after this time. */
const ASK_AGAIN_MS = 30_000;

export interface SubscriptionsParts {
  readonly links: Pick<Links, "connected">;
  readonly timers: Timers;
  readonly call: (replica: ReplicaId, method: string) => Promise<unknown>;
  readonly onView: (from: ReplicaId, view: View) => void;
}

export class Subscriptions {
  readonly #parts: SubscriptionsParts;
  /** The last request on each connection. */
  readonly #asked = new Map<ReplicaId, { readonly atMs: number; isAccepted: boolean }>();

  constructor(parts: SubscriptionsParts) {
    this.#parts = parts;
  }

  has(replica: ReplicaId): boolean {
    return this.#asked.get(replica)?.isAccepted === true;
  }

  /** Asks the connected replicas that are due. */
  renew(): void {
    const { links, timers } = this.#parts;
    for (const replica of links.connected) {
      const asked = this.#asked.get(replica);
      if (asked === undefined || (!asked.isAccepted && timers.now() - asked.atMs > ASK_AGAIN_MS)) this.#ask(replica);
    }
  }

  onDisconnected(replica: ReplicaId): void {
    this.#asked.delete(replica);
  }

  #ask(replica: ReplicaId): void {
    const { timers, call, onView } = this.#parts;
    const asked = { atMs: timers.now(), isAccepted: false };
    this.#asked.set(replica, asked);
    call(replica, OUTCOMES_CALL)
      .then((answer) => {
        onView(replica, view((answer as { readonly view: number }).view));
        asked.isAccepted = true;
      })
      .catch(() => undefined);
  }
}
