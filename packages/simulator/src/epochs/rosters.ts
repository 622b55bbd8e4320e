/** Holds the configuration, codec and keys of each epoch that a cluster of whole replicas has reached. */
import { fromHex, type ClusterConfig, type VerifyingKey } from "@narses/core";
import type { Epochs } from "@narses/client";
import { codecOf } from "@narses/runtime";
import type { Codec } from "@narses/wire";

export interface Roster {
  readonly number: number;
  readonly cluster: ClusterConfig;
  readonly codec: Codec;
  /** The replicas' verifying keys, by replica id. */
  readonly keys: readonly VerifyingKey[];
}

export class Rosters {
  private readonly epochs: Roster[] = [];
  private readonly keyOf: (publicKey: Uint8Array) => VerifyingKey;

  constructor(first: Epochs, keyOf: (publicKey: Uint8Array) => VerifyingKey) {
    this.keyOf = keyOf;
    this.enter(first);
  }

  /**
   * Returns the roster of the latest epoch in `known`, and creates it on first use. All replicas arrive at the same
   * roster, because a quorum of the previous epoch signed it.
   */
  enter(known: Epochs): Roster {
    const { cluster } = known.current;
    const number = known.count - 1;
    // The cast is safe because the simulator decodes replica messages only with PBFT.
    return (this.epochs[number] ??= {
      number,
      cluster,
      codec: codecOf(known) as Codec,
      keys: cluster.replicas.map(({ publicKey }) => this.keyOf(fromHex(publicKey))),
    });
  }

  /** Returns the roster of an epoch. A Byzantine replica may name an unknown epoch, which gets the latest roster. */
  of(number: number | undefined): Roster {
    return this.epochs[number ?? 0] ?? (this.epochs.findLast((roster) => roster !== undefined) as Roster);
  }

  /** Returns the roster of the epoch named in a frame's header. */
  ofBytes(bytes: Uint8Array): Roster {
    return this.of(bytes.length < 6 ? 0 : new DataView(bytes.buffer, bytes.byteOffset).getUint32(2));
  }
}
