/** `narses/protocol` has the hashes of the protocol, for rules and for auditors. It also loads in browsers. */
export type { Hasher } from "@narses/core";
export { hasher } from "@narses/crypto";
export { blockHash, type Codec } from "@narses/wire";
