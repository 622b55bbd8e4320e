/** Signs for the callers that have a key other than the gateway's. Each such key needs a connection, which opens on first use. */
import { toHex, type SigningKey } from "@narses/core";
import { HttpError } from "./http-error.ts";
import type { GatewaySigner, SignedAnswer } from "./options.ts";

/** The most keys of tokens that a gateway keeps connected. If all are in use, a further one gets the status 503. */
export const GATEWAY_SIGNERS_MAX = 64;

export type ClosingSigner = GatewaySigner & { close(): Promise<void> };

/** A signer stops for good when the cluster denies its key. */
type KeySigner = ClosingSigner & { isStopped(): boolean };

interface PoolParts {
  /** Signs for the callers to whom `keyOf` gives no key. */
  readonly shared: GatewaySigner;
  readonly keyOf: (token: string | undefined) => SigningKey | undefined;
  readonly open: (key: SigningKey) => Promise<KeySigner>;
}

interface Member {
  readonly signer: Promise<KeySigner>;
  requests: number;
}

const closeMember = ({ signer }: Member): Promise<void> => signer.then((open) => open.close()).catch(() => undefined);

export function createSignerPool({ shared, keyOf, open }: PoolParts): ClosingSigner {
  /** By public key, with the most recently used last. */
  const members = new Map<string, Member>();

  function makeRoom(): void {
    if (members.size < GATEWAY_SIGNERS_MAX) return;
    for (const [name, member] of members) {
      if (member.requests > 0) continue;
      members.delete(name);
      void closeMember(member);
      return;
    }
    const message = `the gateway is signing with ${GATEWAY_SIGNERS_MAX} other keys; nothing was sent, so try again`;
    throw new HttpError(503, "OVERLOADED", message);
  }

  async function withSigner(
    token: string | undefined,
    use: (signer: GatewaySigner) => Promise<SignedAnswer>,
  ): Promise<SignedAnswer> {
    const key = keyOf(token);
    if (key === undefined) return use(shared);
    const name = toHex(key.publicKey);
    let member = members.get(name);
    if (member === undefined) {
      makeRoom();
      member = { signer: open(key), requests: 0 };
      member.signer.catch(() => members.delete(name));
    }
    members.delete(name);
    members.set(name, member);
    member.requests++;
    let signer: KeySigner | undefined;
    try {
      signer = await member.signer;
      return await use(signer);
    } finally {
      member.requests--;
      // The cluster may admit the key again, so the next request connects anew.
      if (signer?.isStopped() === true && members.get(name) === member) {
        members.delete(name);
        void closeMember(member);
      }
    }
  }

  return {
    ...shared,
    submit: (operation, key, request) => withSigner(request?.token, (signer) => signer.submit(operation, key, request)),
    query: (question, request) => withSigner(request?.token, (signer) => signer.query(question, request)),
    close: async () => void (await Promise.all([...members.values()].map(closeMember))),
  };
}
