/** Connects the commands to the administration library. */
import type { ChangeOptions } from "@narses/admin";
import type { AppClient } from "@narses/client";
import { withConnection, type Opening } from "./connection.ts";
import type { CommandContext } from "./context.ts";
import type { ClientFlags } from "./options.ts";

export const withClient = <T>(
  flags: ClientFlags,
  opening: Opening,
  use: (client: AppClient) => Promise<T>,
): Promise<T> => withConnection(flags, opening, ({ client }) => use(client as AppClient));

/** Parses a replica id. The library refuses NaN, and names the valid ids. */
export const replicaIn = (text: string): number => (/^\d+$/.test(text) ? Number(text) : Number.NaN);

export const adminOptions = (
  { output, signal }: CommandContext,
  { timeout, without = [] }: ClientFlags & { readonly without?: readonly string[] },
): Required<ChangeOptions> => ({
  signal,
  timeoutMs: timeout * 1_000,
  without: without.flatMap((text) => text.split(",")).map(replicaIn),
  onProgress({ kind, message }) {
    if (kind === "working") output.progress(message, false);
    else output.note(kind === "warning" ? `warning: ${message}` : message);
  },
});
