/** An archive's signed statement that it holds the blocks up to one slot. Replicas may wait for it before pruning. */
import { fromHex, type Digest } from "@narses/core";
import { DOMAIN } from "@narses/wire";

/** The name of the control call that delivers the statement. Its parameters are `seq` and `signature`. */
export const ARCHIVED_CALL = "archived";

/** Returns the bytes that an archive signs. */
export function archiveSigningInput(clusterId: Digest, seq: number): Uint8Array {
  return Uint8Array.from([...DOMAIN.archive, ...fromHex(clusterId), ...fromHex(seq.toString(16).padStart(16, "0"))]);
}
