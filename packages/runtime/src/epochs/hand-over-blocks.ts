/**
 * A leaving replica sends its blocks to the members until enough of them hold each one. It is already removed, so the
 * cluster serves meanwhile, and a faulty replica gains nothing by dragging this out.
 */
import type { Logger, ReplicaId } from "@narses/core";
import type { Membership } from "@narses/client";
import { decodePayload, encodePayload, PAYLOAD_LIMITS } from "@narses/wire";
import {
  CALL_RESULT_BYTES_MAX,
  HAND_OVER_LOG_MS,
  HAND_OVER_POLL_MS,
  HAND_OVER_REPEAT_MS,
  HAND_OVER_REPEAT_MS_MAX,
} from "../limits.ts";
import type { BlockRequest } from "../transfer/block-donors.ts";
import {
  blocksText,
  fetchersIn,
  holdersNeeded,
  keptBy,
  notHandedOver,
  unionOf,
  type Holdings,
  type Spread,
} from "../transfer/holdings.ts";
import type { BlockOffer } from "./block-offer.ts";
import { HAND_OVER_CALL, handOverAnswer } from "./hand-over-call.ts";
import type { HandOver } from "./hand-over.ts";

interface Options extends HandOver {
  readonly offer: BlockOffer;
  readonly logger: Logger;
}

interface Member {
  readonly id: ReplicaId;
  readonly signature: Uint8Array;
  /** Undefined while the member has not answered on its present connection. */
  holdings: Holdings | undefined;
  /** Only an answer to this call or a later one counts. It is infinite while no answer is due. */
  awaited: number;
  repeatMs: number;
  timer: unknown;
}

/** Resolves when the blocks are handed over, when a later epoch is known, or when the signal is aborted. */
export const handOverBlocks = (options: Options): Promise<void> => new BlockHandOver(options).run();

class BlockHandOver {
  readonly #options: Options;
  readonly #membership: Membership;
  readonly #members: readonly Member[];
  #calls = 0;
  #isOver = false;
  #logTimer: unknown;
  #finish: () => void = () => undefined;
  #fail: (error: unknown) => void = () => undefined;

  constructor(options: Options) {
    this.#options = options;
    this.#membership = options.epochs.current;
    this.#members = this.#membership.cluster.replicas.map(({ id, networkKey }) => ({
      id,
      signature: options.offer.sign(networkKey),
      holdings: undefined,
      awaited: Infinity,
      repeatMs: HAND_OVER_REPEAT_MS,
      timer: undefined,
    }));
  }

  async run(): Promise<void> {
    const { transport, timers, signal } = this.#options;
    try {
      await new Promise<void>((resolve, reject) => {
        this.#finish = () => resolve();
        this.#fail = reject;
        if (signal.aborted) return resolve();
        signal.addEventListener("abort", this.#finish);
        this.#logLater();
        transport.start({ onReplica: this.#onReplica, onFrame: this.#onFrame }).catch(reject);
      });
    } finally {
      this.#isOver = true;
      signal.removeEventListener("abort", this.#finish);
      timers.clear(this.#logTimer);
      for (const { timer } of this.#members) timers.clear(timer);
      await transport.stop();
    }
  }

  /** A member that does not answer may have the same setting as this replica, and lack everything. */
  #open(): readonly Spread[] {
    const { start, quorums } = this.#membership;
    const own = this.#options.offer.holdings();
    const members = this.#members.map(({ holdings }) => holdings ?? { ...own, held: [] });
    return notHandedOver(keptBy(own, start.seq), members, holdersNeeded(quorums));
  }

  #logLater(): void {
    this.#logTimer = this.#options.timers.set(HAND_OVER_LOG_MS, () => {
      this.#logLater();
      const open = this.#open();
      if (open.length === 0) return this.#finish();
      const waiting = `it waits for replica ${fetchersIn(open).join(", ")} to take ${blocksText(unionOf(open))}`;
      this.#options.logger.info({}, `this replica was removed, but must keep running: ${waiting}`);
    });
  }

  readonly #onReplica = (replica: ReplicaId, connected: boolean): void => {
    const member = this.#members[replica];
    if (member === undefined) return;
    // A member may come back with an empty disk.
    member.holdings = undefined;
    member.repeatMs = HAND_OVER_REPEAT_MS;
    if (connected) this.#greet(member);
  };

  readonly #onFrame = (from: ReplicaId, frame: Uint8Array): void => {
    const member = this.#members[from];
    const decoded = this.#membership.codec.decodeToClient(frame);
    if (this.#isOver || member === undefined || !decoded.ok) return;
    if (decoded.value.type !== "call-result" || decoded.value.id < member.awaited) return;
    member.awaited = Infinity;
    const payload = decodePayload(decoded.value.value, { ...PAYLOAD_LIMITS, bytesMax: CALL_RESULT_BYTES_MAX });
    const value = payload.ok ? payload.value : undefined;
    const answer = handOverAnswer.safeParse(value).data;
    member.holdings = answer?.holdings;
    if (this.#follows(answer?.links ?? []) || this.#open().length === 0) return this.#finish();
    if (answer === undefined || answer.requests.length === 0) this.#greetAfter(member, HAND_OVER_POLL_MS);
    else this.#deliver(member, answer.requests).catch(this.#fail);
  };

  #follows(links: readonly Uint8Array[]): boolean {
    const { epochs } = this.#options;
    try {
      epochs.follow(links, this.#membership.cluster.epoch);
    } catch {
      // A forged link changes nothing, and the valid ones before it are kept.
    }
    return epochs.current !== this.#membership;
  }

  #greet(member: Member): void {
    const { epoch, offer } = this.#options;
    const after = this.#membership.cluster.epoch;
    this.#call(member, { epoch, replica: offer.replica, signature: member.signature, after });
    // On a slow link, the answer to an earlier call may still be on its way.
    member.awaited = Math.min(member.awaited, this.#calls);
  }

  #greetAfter(member: Member, ms: number): void {
    const { timers } = this.#options;
    timers.clear(member.timer);
    member.timer = timers.set(ms, () => {
      if (member.awaited !== Infinity) member.repeatMs = Math.min(HAND_OVER_REPEAT_MS_MAX, 2 * member.repeatMs);
      this.#greet(member);
    });
  }

  async #deliver(member: Member, requests: readonly BlockRequest[]): Promise<void> {
    const { offer, timers } = this.#options;
    timers.clear(member.timer);
    for (const parts of await offer.pack(requests, this.#membership.cluster.parameters)) this.#call(member, { parts });
    member.awaited = this.#calls;
  }

  #call(member: Member, question: object): void {
    if (this.#isOver) return;
    const call = { type: "call", id: ++this.#calls, method: HAND_OVER_CALL, params: encodePayload(question) } as const;
    this.#options.transport.send(member.id, this.#membership.codec.encodeClient(call));
    this.#greetAfter(member, member.repeatMs);
  }
}
