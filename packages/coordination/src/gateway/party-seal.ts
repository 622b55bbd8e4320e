/** Lets a gateway sign a text, such as a login, that the other gateways of its party accept. No replica takes part. */
import { fromHex, toHex, type SigningKey } from "@narses/core";
import { verifyingKey } from "@narses/crypto";
import type { Mirror } from "@narses/mirror";
import { partiesIn } from "../machine/grants.ts";

export interface PartySeal {
  /** Returns the text with this gateway's signature. The text must have only the characters of base64url. */
  sign(text: string): string;
  /** Returns the text, if a gateway of this party has signed it for this cluster. */
  open(sealed: string): string | undefined;
  /** Returns whether the signer of an opened text still belongs to the party. It checks no signature. */
  isStillTrusted(sealed: string): boolean;
}

const KEY_DIGITS = 64;
const SEALED = /^([0-9a-f]{64})\.([0-9a-f]{128})\.([\w-]{1,1200})$/;

export function partySeal(mirror: Pick<Mirror, "client" | "read">, key: SigningKey): PartySeal {
  const own = toHex(key.publicKey);
  const inputOf = (text: string): Uint8Array =>
    Buffer.from(`narses/party-seal\0${mirror.client.epochs.clusterId}\0${text}`);
  function isStillTrusted(sealed: string): boolean {
    const signer = sealed.slice(0, KEY_DIGITS);
    if (signer === own) return true;
    if (!mirror.client.epochs.current.cluster.clientKeys.includes(signer)) return false;
    const parties = mirror.read(({ store }) => partiesIn(store));
    return parties.length === 0 || parties.some(({ keys }) => keys.includes(own) && keys.includes(signer));
  }
  return {
    isStillTrusted,
    sign: (text) => `${own}.${toHex(key.sign(inputOf(text)))}.${text}`,
    open(sealed) {
      const [, signer = "", signature = "", text] = SEALED.exec(sealed) ?? [];
      if (text === undefined || !isStillTrusted(sealed)) return undefined;
      return verifyingKey(fromHex(signer)).verify(inputOf(text), fromHex(signature)) ? text : undefined;
    },
  };
}
