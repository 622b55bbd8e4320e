/** The oracle `waste`: a cluster without faults changes its view only to rotate, and sends no payload many times. */
import type { AnyProtocol, Bundle, StateMessage } from "@narses/core";
import type { Codec } from "@narses/runtime";

/** Smaller frames are repeated freely, because they cost about as much as asking for them. */
const COUNTED_BYTES_MIN = 2 << 10;
/** A bundle that waits for seconds is rightly repeated a few times, because its sender cannot rule out a loss. */
const COPIES_MAX = 4;

function bundlesIn(message: AnyProtocol["message"] | StateMessage): readonly Bundle[] {
  if ("bundle" in message) return [message.bundle];
  if ("batch" in message) return message.batch?.bundles ?? [];
  if (message.type === "compact-pre-prepare") return message.bundles.filter((bundle) => typeof bundle !== "string");
  if ("entries" in message) return message.entries.flatMap(({ batch }) => batch?.bundles ?? []);
  if ("proposals" in message) return message.proposals.flatMap(({ batch }) => batch?.bundles ?? []);
  return [];
}

export class WasteOracle {
  private readonly codec: Codec;
  private readonly digests = new WeakMap<Uint8Array, readonly string[]>();
  /** How often each bundle was sent over each connection, in whatever message. */
  private readonly copies = new Map<string, number>();
  private worst = { copies: 0, from: "", to: "" };

  constructor(codec: Codec) {
    this.codec = codec;
  }

  /** Counts a frame that a replica or a client sends to a replica. */
  onSent(from: string, to: string, frame: Uint8Array): void {
    if (frame.length < COUNTED_BYTES_MIN) return;
    for (const digest of this.digestsIn(frame)) {
      const key = `${from} ${to} ${digest}`;
      const copies = (this.copies.get(key) ?? 0) + 1;
      this.copies.set(key, copies);
      if (copies > this.worst.copies) this.worst = { copies, from, to };
    }
  }

  /** Returns what a run without faults must not have done, or undefined. */
  verdict(viewChanges: readonly { readonly reason: string; readonly isRotation: boolean }[]): string | undefined {
    const { copies, from, to } = this.worst;
    const failures = viewChanges.filter(({ isRotation }) => !isRotation);
    const problems = failures.slice(0, 1).map(({ reason }) => `a replica left its view (${reason})`);
    if (copies > COPIES_MAX) problems.push(`${from} sent one bundle to ${to} ${copies} times`);
    return problems.length === 0 ? undefined : problems.join(", and ");
  }

  private digestsIn(frame: Uint8Array): readonly string[] {
    const known = this.digests.get(frame);
    if (known !== undefined) return known;
    const decoded = this.codec.decodePeer(frame);
    const digests = decoded.ok ? bundlesIn(decoded.value).map(({ digest }) => digest) : [];
    this.digests.set(frame, digests);
    return digests;
  }
}
