/**
 * Stores hints for the next start in the data directory. Whoever reads a hint verifies it, so a damaged or unwritable
 * file costs only time and is not a failure.
 */
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describeError, type Logger } from "@narses/core";

interface HintFile {
  read(): Uint8Array;
  keep(bytes: Uint8Array): void;
}

/**
 * Holds the addresses of replicas that were found somewhere other than the cluster file says, for a start at which no
 * peer is reachable. Whoever answers at such an address must still have the replica's key.
 */
export const movedAddressesFile = (directory: string, logger: Logger): HintFile =>
  hintFile(join(directory, "places.json"), logger, "discover the addresses of moved replicas again");

/** Holds the archive's last signed report, so that a replica can prune while its full disk keeps the archive out. */
export const archiveReportFile = (directory: string, logger: Logger): HintFile =>
  hintFile(join(directory, "archived"), logger, "wait for the archive's next report before it prunes");

function hintFile(path: string, logger: Logger, consequence: string): HintFile {
  return {
    read() {
      try {
        return readFileSync(path);
      } catch {
        return new Uint8Array(0);
      }
    },
    keep(bytes) {
      try {
        writeFileSync(`${path}.new`, bytes);
        renameSync(`${path}.new`, path);
      } catch (error) {
        logger.warn(
          { path, error: describeError(error) },
          `${path} cannot be written: after a restart, this replica must ${consequence}`,
        );
      }
    },
  };
}
