/** Loads the key with which an approver signs. */
import type { SigningKey } from "@narses/core";
import { CommandError, EXIT } from "../failure.ts";
import { peekAtHome } from "../locations.ts";
import { readPassphrase, type ClientFlags } from "../options.ts";

export async function keyOf({
  home,
  key,
  passphraseFile,
}: ClientFlags & { readonly home?: string }): Promise<SigningKey> {
  const { loadKey } = await import("@narses/admin/internal");
  const path = key ?? (home === undefined ? undefined : peekAtHome(home).key);
  if (path === undefined)
    throw new CommandError(
      "USAGE",
      EXIT.usage,
      "specify the signer: --home HOME for a replica, or --key FILE for an administrator",
      {},
    );
  return loadKey(path, readPassphrase(passphraseFile)).key;
}
