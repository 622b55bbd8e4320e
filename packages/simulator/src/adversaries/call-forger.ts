/** Falsifies a Byzantine replica's answers to control calls about epochs, sessions, fast reads, events and mirrors. */
import { NULL_DIGEST } from "@narses/core";
import { hasher } from "@narses/crypto";
import { blockHash, decodePayload, encodePayload, type Codec } from "@narses/wire";
import { linksOf, type FollowAnswer } from "@narses/client";
import type { Listener } from "../links/client-transport.ts";
import type { Random } from "../base/random.ts";

interface Call {
  readonly method: string;
  readonly params: unknown;
}

/** All Byzantine replicas forge the same events, so that their answers match. */
const FORGED_EVENTS = encodePayload([0, [[null, 0, encodePayload("forged")]]]);

function decoded(bytes: Uint8Array): unknown {
  const value = decodePayload(bytes);
  return value.ok ? value.value : undefined;
}

/** Sits between one client and all replicas. Byzantine replicas overhear the other replicas' answers to that client. */
export class CallForger {
  private readonly codec: Codec;
  private readonly random: Random;
  /** A correct replica's last answer to a fast read. A Byzantine replica repeats it, however stale it is. */
  private lastRead: Uint8Array | undefined;
  /** The hash of each forged block, by the hash of the real one. */
  private readonly forgedHashes = new Map<string, string>();
  private readonly onForgedLink: () => void;

  constructor(codec: Codec, random: Random, onForgedLink: () => void) {
    this.onForgedLink = onForgedLink;
    this.codec = codec;
    this.random = random;
  }

  /** Wraps a replica's listener. A correct replica's answers are overheard, and a Byzantine one's are replaced. */
  around({ endpoint, accept }: Listener, isByzantine: boolean): Listener {
    return {
      endpoint,
      accept: (caller) => {
        const calls = new Map<number, Call>();
        const accepted = accept({
          ...caller,
          deliver: (frame) => caller.deliver(this.answer(calls, frame, isByzantine)),
        });
        if (accepted === undefined) return undefined;
        const receive = (frame: Uint8Array): void => {
          const message = this.codec.decodeClient(frame);
          if (message.ok && message.value.type === "call") {
            calls.set(message.value.id, { method: message.value.method, params: decoded(message.value.params) });
          }
          accepted.receive(frame);
        };
        return { ...accepted, receive };
      },
    };
  }

  private answer(calls: Map<number, Call>, frame: Uint8Array, isByzantine: boolean): Uint8Array {
    const message = this.codec.decodeToClient(frame);
    if (!message.ok || message.value.type !== "call-result") return frame;
    const { id, ok, value } = message.value;
    const call = calls.get(id);
    calls.delete(id);
    if (!isByzantine && ok && call?.method === "read") this.lastRead = value;
    const forged = isByzantine && call !== undefined ? this.forge(call, ok ? decoded(value) : undefined) : undefined;
    return forged === undefined
      ? frame
      : this.codec.encodeToClient({ type: "call-result", id, ok: true, value: forged });
  }

  private forge({ method, params }: Call, truth: unknown): Uint8Array | undefined {
    switch (method) {
      case "epochs":
        return encodePayload(this.falseLinks(linksOf(truth)));
      case "read":
        return this.lastRead;
      case "session":
        return this.random.chance(0.2) ? encodePayload({ seq: 0, epoch: this.random.int(0, 9) }) : undefined;
      case "events": {
        const { after = 0 } = params as { readonly after?: number };
        const slots = [{ seq: after + 1, digest: hasher.sha256(FORGED_EVENTS), events: FORGED_EVENTS }];
        return encodePayload({ through: after + 1_000, slots: this.random.chance(0.5) ? slots : [] });
      }
      case "mark":
        return truth === undefined
          ? undefined
          : encodePayload({ ...(truth as object), mark: this.random.pick([0, 0, 1e9]) });
      case "follow":
        return truth === undefined ? undefined : encodePayload(this.falseBlocks(truth as FollowAnswer));
      case "snapshot":
        return this.random.chance(0.3) ? encodePayload({ ...(truth as object), pages: [Uint8Array.of(1)] }) : undefined;
      case "hand-over": {
        // It claims every block, so that the leaving replica may stop too early.
        const holdings = { held: [{ first: 1, last: 1e9 }], keepsFrom: 1, keepsAll: true };
        return encodePayload({ holdings, requests: [], links: this.random.pick([[], [Uint8Array.of(1)]]) });
      }
      default:
        return undefined;
    }
  }

  /** Holds the blocks back, or reports blocks with another state root. All Byzantine replicas forge the same ones. */
  private falseBlocks(truth: FollowAnswer): FollowAnswer {
    if (this.random.chance(0.3)) return { ...truth, head: this.random.pick([0, 1e9]), hashes: [], blocks: [] };
    const blocks = truth.blocks.map((bytes) => this.falseBlock(bytes));
    return { ...truth, blocks, hashes: truth.hashes.map((hash) => this.forgedHashes.get(hash) ?? hash) };
  }

  private falseBlock(bytes: Uint8Array): Uint8Array {
    try {
      const block = this.codec.decodeBlock(bytes);
      const header = { ...block.header, stateRoot: NULL_DIGEST };
      this.forgedHashes.set(blockHash(hasher, block.header), blockHash(hasher, header));
      return this.codec.encodeBlock({ ...block, header });
    } catch {
      return bytes.slice(1); // The block belongs to a later epoch than this codec.
    }
  }

  /** Returns no links, only the first ones, or the real ones followed by a damaged one. */
  private falseLinks(links: readonly Uint8Array[]): readonly Uint8Array[] {
    const { random } = this;
    if (random.chance(0.6)) return [];
    const kept = random.int(0, links.length);
    const damaged = links[kept]?.slice();
    if (damaged === undefined || random.chance(0.5)) return links.slice(0, kept);
    this.onForgedLink();
    const at = random.int(0, damaged.length - 1);
    damaged[at] = (damaged[at] ?? 0) ^ 1;
    return [...links.slice(0, kept), damaged];
  }
}
