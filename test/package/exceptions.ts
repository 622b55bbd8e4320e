/** Lists the differences from a release's declarations that the compatibility test accepts, each with its reason. */

/** Programs receive values of these types from Narses and do not implement them, so the types may gain members. */
export const RESULTS: readonly string[] = [
  "AppClient",
  "Codec",
  "Connection",
  "Counters",
  "DataDirectory",
  "Health",
  "HomeFiles",
  "Ledger",
  "MemoryBlockStore",
  "Replay",
  "ReplicaHome",
  "ReplicaStatus",
  "RunningCore",
  "RunningReplica",
  "SimResult",
  "VerifiedEvidence",
  "VerifiedReceipt",
];

/** These differences are part of release 0.3. They are accepted only against the records of earlier releases. */
export const RELEASED_IN_0_3: readonly RegExp[] = [
  // These declarations became generic or took a rest parameter. The comparison cannot see their former parts.
  /^@narses\/core (?:type Effect|type Input|value isStateMessage)\..* is gone$/,
  /^@narses\/wire type Codec\.encodePeer\.\(0\)\..* is gone$/,
  /^@narses\/cli value fetchBlocks\.\(1\) is gone$/,
  // Users write this callback, and may ignore its third argument.
  / type NextOperation\.\(2\) is now required$/,
  // These methods take only values that the same stage has made.
  /^@narses\/simulator class Stage\.(?:disks|shell)\..* is now required$/,
  // These are real breaks. The manual's page on upgrades describes them.
  /^@narses\/core type BlockStore\.pruned? is now required$/,
  /^@narses\/storage type StateCheckpoint\.hold is now required$/,
  /^@narses\/ledger .*\.query\.\(1\)\.version is now required$/,
  /^@narses\/storage value HashTree\.new\(2\) is gone$/,
];
