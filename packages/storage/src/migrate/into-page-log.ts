/**
 * Moves the large pages that a state's database holds itself into the page log. Each stretch is an ordinary write of
 * the same content, so its pages are durable in a file before one atomic batch replaces them with pointers. The state
 * is therefore whole at every moment, and no progress is stored: the next start moves the pages that it still finds.
 */
import type { StateOptions } from "../state/options.ts";
import { readState } from "../state/read-state.ts";
import { requireRoomToMove } from "./room-to-move.ts";
import { stretchesOf, type Move } from "./stretches.ts";

/**
 * Nobody else may write to the state meanwhile. If it has nothing to move, this reads and writes nothing.
 * @throws the errors of opening the state, and those of {@link requireRoomToMove}.
 */
export async function moveIntoPageLog(
  move: Move,
  options: StateOptions,
  report?: (text: string) => void,
): Promise<void> {
  const { database, log } = move;
  if (!log.foundUnmoved) return;
  await requireRoomToMove(move);
  report?.(`state ${log.name} moves into the page log, which happens once; a stop loses nothing`);
  // This refuses a state with damaged or unknown records before its pages move. It also uses up the undo pages.
  await readState(options, log);
  // Any write marks the database. Only then does a start remove the half-written file that a crash has left.
  await log.write({});
  await database.compact({ area: "undo" });
  for (const area of ["staged", "live"] as const) {
    for await (const { range, unmoved } of stretchesOf(move, area)) {
      // Other files may have taken the room meanwhile, and a full disk would stop their writers too.
      if (move.spareBytes() < 0) await requireRoomToMove(move);
      if (unmoved.size > 0) await log.write(area === "live" ? { pages: unmoved } : { staged: unmoved });
      await database.compact(range);
    }
  }
  report?.(`state ${log.name} has moved into the page log`);
}
