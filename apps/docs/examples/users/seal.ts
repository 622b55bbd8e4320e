/** Seals a text to chosen parties in the format age, and ties it to its writer and its row. */
import { Decrypter, Encrypter } from "age-encryption";

export interface Place {
  /** The writer's name, which the application has stored with the row. */
  readonly writer: string;
  readonly id: string;
}

export function seal(text: string, { writer, id }: Place, recipients: readonly string[]): Promise<Uint8Array> {
  const encrypter = new Encrypter();
  for (const recipient of recipients) encrypter.addRecipient(recipient);
  return encrypter.encrypt(JSON.stringify({ writer, id, text }));
}

/** Rejects if no identity is among the recipients, or if the value was sealed for another place. */
export async function open(sealed: Uint8Array, place: Place, identities: readonly string[]): Promise<string> {
  const decrypter = new Decrypter();
  for (const identity of identities) decrypter.addIdentity(identity);
  const { writer, id, text } = JSON.parse(await decrypter.decrypt(sealed, "text")) as Record<string, unknown>;
  if (writer !== place.writer || id !== place.id || typeof text !== "string")
    throw new RangeError(`the value in row ${place.id} was not sealed for that row, so do not trust ${place.writer}`);
  return text;
}
