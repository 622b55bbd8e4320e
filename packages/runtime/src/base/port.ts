/**
 * Instantiates core's engine types for any protocol, because the runtime runs whichever engine the cluster names. Code
 * that is specific to one protocol takes its types directly from core.
 */
import type {
  AnyProtocol,
  ClientConnection,
  Effect as EffectOf,
  Input as InputOf,
  OrderingEngine as EngineOf,
  Recovered as RecoveredOf,
  StateMessage,
  Transport,
} from "@narses/core";
import type { Codec as CodecOf } from "@narses/wire";
import type { PeerState } from "@narses/network";

export type Input = InputOf<AnyProtocol>;
export type Effect = EffectOf<AnyProtocol>;
export type EngineMessage = AnyProtocol["message"];
/** Any message between two replicas. */
export type ReplicaMessage = EngineMessage | StateMessage;
export type LogRecord = AnyProtocol["record"];
export type OrderingEngine = EngineOf<AnyProtocol>;
export type Recovered = RecoveredOf<AnyProtocol>;
export type Codec = CodecOf<AnyProtocol>;

/** A transport that may also report its addresses and the state of its peers. */
export type ReplicaTransport = Transport & { addresses?(): readonly string[]; peers?(): readonly PeerState[] };

export interface Call {
  readonly id: number;
  readonly method: string;
  readonly params: Uint8Array;
}

export interface Control {
  /** Answers the call, either at once or later. Never throws. */
  call(connection: ClientConnection, call: Call): void;
}
