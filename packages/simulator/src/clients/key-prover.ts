/** Proves the key of a scripted client on one connection, when a replica that restricts reading asks for it. */
import { fromHex, type Digest, type SigningKey } from "@narses/core";
import { hasher } from "@narses/crypto";
import { clientIdOf, decodePayload, DOMAIN, type Codec } from "@narses/wire";

export interface KeyProverOptions {
  readonly key: SigningKey;
  /** The key of the client whose replies the connection gets. It may differ only if `key` is that of a replica. */
  readonly actsAs?: SigningKey;
  readonly clusterId: Digest;
  /** The network key of the replica at the other end, in hex. */
  readonly networkKey: string;
  /** Sends a call over this connection. */
  readonly call: (id: number, method: string, params: unknown) => void;
}

export type KeyProver = (decoded: ReturnType<Codec["decodeToClient"]>) => void;

/** The ids of the prover's calls lie above those of all other calls. */
export const PROOF_CALL_ID = 0x7fff_0000;
const SESSION_CALL_ID = PROOF_CALL_ID + 1;

/** Returns a listener for the messages of the replica. Any frame may be lost, so every refusal gets a response. */
export function keyProver({ key, actsAs = key, clusterId, networkKey, call }: KeyProverOptions): KeyProver {
  // Before the proof, this call fetches the challenge. After it, the call directs the replies to this connection.
  const askForSession = (): void => call(SESSION_CALL_ID, "session", { client: clientIdOf(hasher, actsAs.publicKey) });
  return (decoded) => {
    if (!decoded.ok) return;
    const message = decoded.value;
    if (message.type === "refused" && message.code === "PROOF_REQUIRED") askForSession();
    if (message.type !== "call-result") return;
    if (message.ok && message.id === PROOF_CALL_ID) askForSession();
    const challenge = message.ok ? undefined : challengeIn(message.value);
    if (challenge === undefined) return;
    const signed = Uint8Array.from([...DOMAIN.access, ...fromHex(clusterId), ...fromHex(networkKey), ...challenge]);
    call(PROOF_CALL_ID, "authenticate", { publicKey: key.publicKey, signature: key.sign(signed) });
  };
}

function challengeIn(refusal: Uint8Array): Uint8Array | undefined {
  const decoded = decodePayload(refusal);
  return decoded.ok ? (decoded.value as { readonly challenge?: Uint8Array }).challenge : undefined;
}
