/** Proof that one replica broke the protocol, made of messages that it signed. Slowness and silence leave no proof. */
import type { Batch, NewView, PrePrepare, Signed, SignedBody, ViewChange } from "./messages.ts";

/** Signed messages that prove that a replica broke the protocol. */
export type Evidence =
  /** Equivocation: two messages that no correct replica would both sign. */
  | { readonly type: "pair"; readonly first: Signed<SignedBody>; readonly second: Signed<SignedBody> }
  /** A signed message that contains an invalid certificate. */
  | { readonly type: "forged"; readonly signed: Signed<ViewChange> | Signed<NewView> }
  /** A proposal whose batch has a request that its client did not sign. */
  | { readonly type: "batch"; readonly signed: Signed<PrePrepare>; readonly batch: Batch };
