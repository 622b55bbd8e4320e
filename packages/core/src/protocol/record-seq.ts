/** Finds the slot that a record of any engine belongs to. */
import type { SeqNum } from "./ids.ts";
import type { PaxosRecord } from "./paxos.ts";
import type { RaftRecord } from "./raft.ts";
import type { LogRecord } from "./records.ts";

/** Returns the slot that a record belongs to, or undefined for records about views and checkpoints. */
export function recordSeq(record: LogRecord | RaftRecord | PaxosRecord): SeqNum | undefined {
  switch (record.type) {
    case "pre-prepared":
      return record.seq;
    case "prepared":
      return record.certificate.prePrepare.body.seq;
    case "committed":
      return record.certificate.seq;
    case "vouched":
    case "entry":
    case "accepted":
      return record.seq;
    case "view-left":
    case "new-view":
    case "stable":
    case "amnesia":
    case "last-slot":
    case "term":
    case "promised":
    case "decided":
    case "base":
    case "target":
    case "lost":
    case "whole":
      return undefined;
  }
}
