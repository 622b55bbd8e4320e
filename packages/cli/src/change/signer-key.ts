/** Loads the key with which an approver signs. */
import type { SigningKey } from "@narses/core";
import { CommandError, EXIT } from "../failure.ts";
import { peekAtHome } from "../locations.ts";
import { readPassphrase, type ClientFlags } from "../options.ts";

type SignerFlags = ClientFlags & { readonly home?: string };

export function keyFileOf({ home, key }: SignerFlags): string {
  const path = key ?? (home === undefined ? undefined : peekAtHome(home).key);
  if (path === undefined)
    throw new CommandError(
      "USAGE",
      EXIT.usage,
      "specify the signer: --home HOME for a replica, or --key FILE for an administrator",
      {},
    );
  return path;
}

export async function keyOf(flags: SignerFlags): Promise<SigningKey> {
  const { loadKey } = await import("@narses/admin");
  return loadKey(keyFileOf(flags), readPassphrase(flags.passphraseFile)).key;
}
