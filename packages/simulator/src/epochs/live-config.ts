/** The engine configuration that Byzantine policies see. It always reflects the replica's current epoch. */
import type { Digest, EngineConfig, ReplicaId } from "@narses/core";
import type { EpochSettings } from "./book.ts";

/** @param genesis returns the hash of block 0. */
export const liveConfig = (self: ReplicaId, settings: () => EpochSettings, genesis: () => Digest): EngineConfig => ({
  self,
  get epoch() {
    return settings().number;
  },
  get quorums() {
    return settings().quorums;
  },
  get parameters() {
    return settings().parameters;
  },
  get genesisRoot() {
    return settings().root ?? genesis();
  },
  get baseSeq() {
    return settings().base;
  },
  get firstView() {
    return settings().firstView;
  },
});
