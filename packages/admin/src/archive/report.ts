/** Reports an archive's last block to the replicas, so that those which wait for this archive may prune. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { ARCHIVED_CALL, archiveSigningInput, type Client } from "@narses/client";
import type { Digest, SigningKey } from "@narses/core";
import { createKeyFile, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";

/** Returns the key that identifies the archive in `directory`, and creates it at first use. */
export function archiveKey(directory: string): SigningKey {
  const path = join(directory, "archive.key");
  return signingKeyFromSeed((existsSync(path) ? loadKeyFile(path) : createKeyFile(path, { kind: "client" })).seed);
}

/** Most replicas wait for no archive and refuse the report. One that misses it gets the next. */
export async function reportArchived(
  client: Client,
  { clusterId, key, seq }: { readonly clusterId: Digest; readonly key: SigningKey; readonly seq: number },
): Promise<void> {
  const signature = key.sign(archiveSigningInput(clusterId, seq));
  const { connected } = client.status();
  await Promise.allSettled(connected.map((replica) => client.call(replica, ARCHIVED_CALL, { seq, signature })));
}
