/** The closed forms of the scenarios. Below, m replicas run, and they still send to those that have crashed. */
import { APPEND_BYTES_MAX, quorums, votesPerFrameMax } from "@narses/core";
import type { Volume } from "../clusters/traffic.ts";
import type { Costs } from "../costs.ts";
import { batchOf, isByzantine, type Case } from "../scenario.ts";
import { closedFormOf } from "./batch.ts";
import { electionBytes } from "./crash.ts";
import { newViewBytes, viewChangeBytes } from "./pbft.ts";
import { batchBytes, CHECKPOINT_BYTES, VOTE_BYTES, VOTE_FRAME_OVERHEAD_BYTES, voteFrameBytes } from "./sizes.ts";

/** Multi-Paxos adds at most this much to each batch when it fills a message. */
const SLOT_OVERHEAD_BYTES = 64;

/** Every slot since the checkpoint is reported with its certificate, and gets new votes, whether or not it is open. */
function viewChange({ protocol, n, crashed, slots }: Case): Volume {
  const m = n - crashed - 1;
  const { strong } = quorums(n);
  const prepares = { count: slots * (strong - 1), bytes: voteFrameBytes(1) };
  const report = viewChangeBytes(n, slots, prepares) + strong * CHECKPOINT_BYTES;
  const frames = Math.ceil(slots / votesPerFrameMax(n));
  // In linear mode, a backup sends these votes to the primary first, and then to everybody.
  const copies = (2 * m - 1) * (n - 1) + (protocol === "linear" ? 2 * (m - 1) : 0);
  return {
    messages: (m + 1) * (n - 1) + copies * frames,
    bytes:
      (n - 1) * (m * report + newViewBytes(n, slots, report)) +
      copies * (frames * VOTE_FRAME_OVERHEAD_BYTES + slots * VOTE_BYTES),
  };
}

/** A batch has closed forms for all costs. The other scenarios have them for messages and bytes. */
export function closedFormOfCase(one: Case): Partial<Costs> {
  const { protocol, n, crashed, scenario, open } = one;
  if (scenario === "batch") return closedFormOf(one, batchOf(one));
  if (scenario === "checkpoint") {
    const messages = isByzantine(protocol) ? (n - crashed) * (n - 1) : 0;
    return { messages, bytes: messages * CHECKPOINT_BYTES };
  }
  if (isByzantine(protocol)) return viewChange(one);
  // Open slots that exceed one message travel in parts, which this form does not describe.
  if (protocol === "paxos" && open > 1 && open * (batchBytes(batchOf(one)) + SLOT_OVERHEAD_BYTES) > APPEND_BYTES_MAX)
    return {};
  const voters = n - crashed - 2;
  const { asked, answered } = electionBytes(protocol, batchOf(one), open);
  return { messages: 3 * (n - 1 + voters), bytes: (n - 1) * asked + voters * answered };
}
