/** The closed forms of the scenarios. Below, m replicas run, and they still send to those that have crashed. */
import { PROMISE_BYTES_MAX, quorums, votesPerFrameMax } from "@narses/core";
import type { Volume } from "../clusters/traffic.ts";
import type { Costs } from "../costs.ts";
import { batchOf, isByzantine, type Case } from "../scenario.ts";
import { closedFormOf } from "./batch.ts";
import { electionBytes } from "./crash.ts";
import { newViewBytes, viewChangeBytes } from "./pbft.ts";
import { batchBytes, CHECKPOINT_BYTES, VOTE_BYTES, VOTE_FRAME_OVERHEAD_BYTES, voteFrameBytes } from "./sizes.ts";

/** Multi-Paxos adds at most this much to each batch when it fills a message. */
const SLOT_OVERHEAD_BYTES = 64;

/** A compact VIEW-CHANGE takes this much, and `CLAIM_BYTES` for each open slot. */
const REPORT_BYTES = 92;
const CLAIM_BYTES = 16;
/** The header of a frame that wraps a signed message. */
const WRAPPER_BYTES = 6;

/** Returns the size of a classic VIEW-CHANGE with certificates for so many slots, and without a checkpoint's proof. */
const withCertificates = (n: number, slots: number): number =>
  viewChangeBytes(n, slots, { count: slots * (quorums(n).strong - 1), bytes: voteFrameBytes(1) });

/** Every slot since the checkpoint is reported to everybody with its certificate, whether or not it is open. */
function classicReports({ n, slots }: Case, m: number): Volume {
  const report = withCertificates(n, slots) + quorums(n).strong * CHECKPOINT_BYTES;
  return { messages: (m + 1) * (n - 1), bytes: (n - 1) * (m * report + newViewBytes(n, slots, report)) };
}

/** The certificates of the open slots go from each backup to the new primary, and from it to everybody. */
function compactReports({ n, open }: Case, m: number): Volume {
  const report = REPORT_BYTES + open * CLAIM_BYTES;
  // An empty list of certificates has two counts of four bytes.
  const certificates = withCertificates(n, open) - withCertificates(n, 0) + 8;
  const backed = open > 0 ? m - 1 : 0;
  return {
    messages: (m + 1) * (n - 1) + backed,
    bytes:
      (n - 1) * (m * report + newViewBytes(n, open, report) + certificates) +
      backed * (WRAPPER_BYTES + report + certificates),
  };
}

/** The reported slots get new votes. */
function viewChange(one: Case): Volume {
  const { protocol, n, crashed } = one;
  const m = n - crashed - 1;
  const [slots, reports] =
    protocol === "classic" ? [one.slots, classicReports(one, m)] : [one.open, compactReports(one, m)];
  const frames = Math.ceil(slots / votesPerFrameMax(n));
  // In linear mode, a backup sends these votes to the primary first, and then to everybody.
  const copies = (2 * m - 1) * (n - 1) + (protocol === "linear" ? 2 * (m - 1) : 0);
  return {
    messages: reports.messages + copies * frames,
    bytes: reports.bytes + copies * (frames * VOTE_FRAME_OVERHEAD_BYTES + slots * VOTE_BYTES),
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
  if (protocol === "paxos" && open > 1 && open * (batchBytes(batchOf(one)) + SLOT_OVERHEAD_BYTES) > PROMISE_BYTES_MAX)
    return {};
  const voters = n - crashed - 2;
  const { asked, answered } = electionBytes(protocol, batchOf(one), open);
  return { messages: 3 * (n - 1 + voters), bytes: (n - 1) * asked + voters * answered };
}
