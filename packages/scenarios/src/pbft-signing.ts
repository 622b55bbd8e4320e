/** Signs the messages of the PBFT scenarios. Only the runtime checks signatures, so a signature here is empty. */
import {
  assert,
  type Effect,
  type Epoch,
  epoch,
  type OwnMessage,
  type Pbft,
  type PeerMessage,
  type ReplicaId,
  type Signed,
  type SignedBody,
} from "@narses/core";

export const EPOCH: Epoch = epoch(0);

/** A message that a replica signs and sends to all the others. */
export type Broadcast = Extract<PeerMessage, { readonly type: OwnMessage["body"]["type"] }>;

const sign = <B extends SignedBody>(body: B): Signed<B> => ({ body, bytes: new Uint8Array(0) });

const STATEMENTS: readonly Effect["type"][] = ["pre-prepare", "vote", "checkpoint", "view-change", "new-view"];

/** Returns whether an effect asks for a signature. */
export const isStatement = (effect: Effect): effect is Pbft["statement"] => STATEMENTS.includes(effect.type);

/** Signs what an engine asks to have signed. Unlike the runtime, it gives every vote a frame of its own. */
export function signStatement(sender: ReplicaId, statement: Pbft["statement"]): Broadcast {
  const head = { epoch: EPOCH, sender };
  switch (statement.type) {
    case "pre-prepare": {
      const { batch, ...body } = statement;
      assert(batch !== undefined, "only a NEW-VIEW proposes a null batch");
      return { type: "pre-prepare", signed: sign({ ...head, ...body }), batch };
    }
    case "vote":
      return { type: "votes", signed: sign({ ...head, type: "votes", votes: [statement.vote] }) };
    case "checkpoint":
      return { type: "checkpoint", signed: sign({ ...head, ...statement }) };
    case "view-change":
      return { type: "view-change", signed: sign({ ...head, ...statement }) };
    case "new-view": {
      const { proposals, ...body } = statement;
      const prePrepares = proposals.map((proposal) =>
        sign({ ...head, type: "pre-prepare" as const, view: body.view, ...proposal }),
      );
      return { type: "new-view", signed: sign({ ...head, ...body, prePrepares }) };
    }
  }
}
