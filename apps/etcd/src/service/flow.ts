/** Tracks whether a stream to a client takes more messages. */
import type { Call, Outlet } from "../protocol/service.ts";
import type { Backend } from "./backend.ts";
import { noLeader } from "./errors.ts";

export class Flow<T> {
  readonly #outlet: Outlet<T>;
  #drained: { readonly promise: Promise<void>; readonly resolve: () => void } | undefined;

  /** Also ends the stream while the gateway has no quorum, if the client asked for that. */
  constructor({ quorum }: Backend, { signal, requireLeader }: Call, outlet: Outlet<T>) {
    this.#outlet = outlet;
    const release = (): void => {
      this.#drained?.resolve();
      this.#drained = undefined;
    };
    outlet.onDrain(release);
    signal.addEventListener("abort", release);
    if (!requireLeader) return;
    if (quorum.hasQuorum) quorum.onLost(() => outlet.end(noLeader()), signal);
    else outlet.end(noLeader());
  }

  /** A promise that resolves when the stream takes messages again, or undefined if it does now. */
  get drained(): Promise<void> | undefined {
    return this.#drained?.promise;
  }

  send(message: T): void {
    if (this.#outlet.send(message) || this.#drained !== undefined) return;
    this.#drained = Promise.withResolvers<void>();
  }
}
