/** The union of the three protocols, for code that runs with any engine. */
import type { Paxos } from "./paxos.ts";
import type { Pbft, Protocol } from "../ports/protocol.ts";
import type { Raft } from "./raft.ts";

/**
 * The union of all protocols, for a runtime that runs whichever engine its cluster names. The inputs and effects of one
 * replica still belong to a single engine.
 */
export interface AnyProtocol extends Protocol {
  /** A message between two replicas of any engine. */
  readonly message: Pbft["message"] | Raft["message"] | Paxos["message"];
  /** A vote log record of any engine. */
  readonly record: Pbft["record"] | Raft["record"] | Paxos["record"];
  /** An effect that only one engine has. */
  readonly statement: Pbft["statement"] | Raft["statement"] | Paxos["statement"];
  /** The value that such an effect returns to its engine. */
  readonly own: Pbft["own"] | Raft["own"] | Paxos["own"];
  /** An input that only one engine has. */
  readonly question: Pbft["question"] | Raft["question"] | Paxos["question"];
}
