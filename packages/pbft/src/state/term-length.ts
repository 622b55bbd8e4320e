/** Says whether primaries have terms, and how long those are. liveness/term.ts ends them. */
import { n, type Replica } from "./state.ts";

/** A term lasts this many request timeouts, or n if that is more, because a view change costs more in a large cluster. */
const TERM_TIMEOUTS = 10;

export const hasTerms = ({ config }: Replica): boolean =>
  config.quorums.f > 0 && config.parameters.proposalDelayTicksMax > 0;

export const termTicks = (r: Replica): number =>
  Math.max(TERM_TIMEOUTS, n(r)) * r.config.parameters.requestTimeoutTicks;
