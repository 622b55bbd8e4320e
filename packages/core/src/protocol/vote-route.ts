/** Decides where a PBFT replica sends its votes. */
import type { Parameters } from "../config/parameters.ts";
import type { ReplicaId } from "./ids.ts";
import type { Vote } from "./messages.ts";
import { primaryOf } from "./quorum.ts";

/** Returns the receivers of a frame of votes. In linear mode they are the primaries of its views, and may include the sender. */
export function receiversOfVotes(
  votes: readonly Vote[],
  n: number,
  { linear }: Parameters,
): readonly ReplicaId[] | "all" {
  return linear === true ? [...new Set(votes.map(({ view }) => primaryOf(view, n)))] : "all";
}
