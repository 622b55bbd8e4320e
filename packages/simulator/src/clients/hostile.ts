/**
 * Malicious clients, which use their own keys and send arbitrary bytes. The cluster need not answer them. Their
 * requests must cost other clients little, take effect at most once and be treated alike by every replica.
 */
import { type Bundle, type Operation, requestId, seqNum, sessionNumber } from "@narses/core";
import { BUNDLE_BYTES_MIN, encodePayload } from "@narses/wire";
import type { Answer } from "../engine/app.ts";
import type { Random } from "../base/random.ts";
import { SimClient, type ClientOptions, type ClientWorld } from "./client.ts";
import { type Habit, habitId } from "./habits.ts";
import { INVALID_KEYS, INVALID_PAYLOADS } from "./invalid-inputs.ts";

/** The maximum number of keys that a flooding client creates. */
const FLOOD_KEYS_MAX = 120;
/** The number of calls in one burst. It is more than a replica serves on one connection. */
const CALLS_AT_ONCE = 200;
/** The offset of the public key in a bundle, after the version, tag and epoch. */
const PUBLIC_KEY_AT = 6;
/** The maximum number of old bundles kept for replaying. */
const REMEMBERED_MAX = 32;

/** The error codes which show that a habit had its intended effect. */
const EXPECTED_REFUSALS: Readonly<Partial<Record<Habit, readonly string[]>>> = {
  flood: ["OVERLOADED"],
  calls: ["OVERLOADED"],
  "far-ahead": ["OUT_OF_WINDOW"],
  "old-sessions": ["EVICTED"],
  "bad-keys": ["REQUEST_INVALID"],
};

const CALLS: readonly (readonly [method: string, params: unknown])[] = [
  ["block", { seq: 0 }],
  ["prove", { key: "count" }],
  ["block", { seq: 5 }],
  ["app-query", { question: null }],
  ["read", { question: Uint8Array.of(0xc0), full: true }],
  ["why", {}],
  ["nonsense", [[[]]]],
];

export interface HostileOptions extends ClientOptions {
  readonly habit: Habit;
  readonly bundleBytesMax: number;
  readonly sessionWindow: number;
}

export class HostileClient extends SimClient {
  private readonly hostile: HostileOptions;
  private readonly remembered: Bundle[] = [];
  private keys = 0;
  private sessions = 0;

  constructor(options: HostileOptions, world: ClientWorld, random: Random) {
    super(options, world, random);
    this.hostile = options;
  }

  override submit(): void {
    if (this.world.healed) return;
    switch (this.hostile.habit) {
      case "flood":
        return this.flood();
      case "far-ahead":
        return this.farAhead();
      case "old-sessions":
        return this.oldSessions();
      case "bad-keys":
        return this.badKey();
      case "largest":
        return this.largest();
      case "malformed":
        return this.malformed();
      case "calls":
        return this.storm();
      default:
        return super.submit();
    }
  }

  override retransmit(): void {
    if (!this.world.healed) super.retransmit();
  }

  override onRefused(code: string): void {
    super.onRefused(code);
    const { habit } = this.hostile;
    if (EXPECTED_REFUSALS[habit]?.includes(code) === true) this.world.sometimes(habitId(habit));
  }

  protected override onCertain(answer: Answer, relayed: boolean): void {
    super.onCertain(answer, relayed);
    const { habit } = this.hostile;
    // Some habits cause no refusal. For those, an answer is the only visible effect.
    const hadEffect =
      habit === "largest" ||
      (habit === "flood" && this.world.clientBytes === undefined) ||
      (habit === "malformed" && answer.result.includes(":!"));
    if (hadEffect) this.world.sometimes(habitId(habit));
  }

  /** Sends bundles from many new client keys at once. */
  private flood(): void {
    for (let i = this.random.int(5, 40); i > 0 && this.keys < FLOOD_KEYS_MAX; i--) {
      this.keys++;
      const bundle = this.world
        .newKey(this)
        .makeBundle({ ridFirst: requestId(1), ackLow: 0, operations: this.operations(1, i) });
      this.submitted(bundle, undefined);
      this.sendToAll(bundle);
    }
  }

  /** Sends a request id that leaves a gap or lies beyond the session window. */
  private farAhead(): void {
    const { sessionWindow, key } = this.hostile;
    const rid =
      this.nextRid +
      this.random.pick([
        0,
        1,
        5,
        sessionWindow - 1,
        sessionWindow,
        2 * sessionWindow,
        Number.MAX_SAFE_INTEGER - 2 * this.nextRid,
      ]);
    if (rid < this.nextRid + sessionWindow) this.nextRid = rid + 1;
    this.give(key.makeBundle({ ridFirst: requestId(rid), ackLow: 0, operations: this.operations(1, 0) }));
  }

  /** Opens another session under the same key, and replays a request from an earlier session. */
  private oldSessions(): void {
    const session = sessionNumber(seqNum(0), ++this.sessions);
    this.give(
      this.hostile.key.makeBundle({ ridFirst: requestId(1), ackLow: 0, operations: this.operations(1, 0), session }),
    );
    if (this.remembered.length > 0) this.sendToAll(this.random.pick(this.remembered));
  }

  /** Sends a signed request whose public key is replaced with a weak or invalid one. */
  private badKey(): void {
    const bytes = this.ordinary().bytes.slice();
    bytes.set(this.random.pick(INVALID_KEYS), PUBLIC_KEY_AT);
    this.sendBytes(bytes);
  }

  /** Sends a bundle of the maximum size, and then a frame that is one byte longer. */
  private largest(): void {
    const payloadBytesMax = this.hostile.bundleBytesMax - BUNDLE_BYTES_MIN;
    let payload = encodePayload(new Uint8Array(payloadBytesMax));
    payload = encodePayload(new Uint8Array(2 * payloadBytesMax - payload.length));
    const rid = this.nextRid++;
    const bundle = this.hostile.key.makeBundle({
      ridFirst: requestId(rid),
      ackLow: rid - 1,
      operations: [{ kind: "apply", payload }],
    });
    this.give(bundle);
    const longer = new Uint8Array(bundle.bytes.length + 1);
    longer.set(bundle.bytes);
    this.sendBytes(longer);
  }

  /** Sends a correctly signed bundle with an invalid payload, and then a truncated and corrupted frame. */
  private malformed(): void {
    const rid = this.nextRid++;
    const operations: readonly Operation[] = [{ kind: "apply", payload: this.random.pick(INVALID_PAYLOADS) }];
    const bundle = this.hostile.key.makeBundle({ ridFirst: requestId(rid), ackLow: rid - 1, operations });
    this.give(bundle);
    const bytes = bundle.bytes.slice(0, this.random.int(0, bundle.bytes.length));
    if (bytes.length > 0) bytes[this.random.int(0, bytes.length - 1)] = this.random.int(0, 255);
    this.sendBytes(bytes);
  }

  /** Sends a burst of calls to one replica. */
  private storm(): void {
    const to = this.random.pick(this.everybody);
    // Either repeat one expensive call or mix all kinds.
    const single = this.random.pick([CALLS[0], CALLS[1], undefined]);
    for (let i = 0; i < CALLS_AT_ONCE; i++) {
      const [method, params] = single ?? this.random.pick(CALLS);
      this.world.clientBytes?.call(this, to, method, encodePayload(params));
    }
  }

  private ordinary(): Bundle {
    return this.hostile.key.makeBundle({
      ridFirst: requestId(this.nextRid),
      ackLow: this.nextRid - 1,
      operations: this.operations(1, 0),
    });
  }

  private give(bundle: Bundle): void {
    this.remembered.push(bundle);
    if (this.remembered.length > REMEMBERED_MAX) this.remembered.shift();
    this.submitted(bundle, undefined);
    this.sendToAll(bundle);
  }

  private sendBytes(frame: Uint8Array): void {
    for (const to of this.everybody) this.world.clientBytes?.send(this, to, frame);
  }
}
