/**
 * All type tags of the wire and disk formats. The tag is the second byte of an encoding, after the version. Tags are
 * never reused. A retired tag moves to the list at the end of this file.
 */

/** First byte of everything on the wire. Raised when any layout with a tag below 80 changes. */
export const PROTOCOL_VERSION = 1;
/** First byte of a vote log record. */
export const RECORD_VERSION = 1;
/** First byte of a stored block. */
export const BLOCK_VERSION = 1;
/** First byte of a receipt. */
export const RECEIPT_VERSION = 1;
/** First byte of an evidence file. */
export const EVIDENCE_VERSION = 1;

export const TAG = {
  // signed by a replica: [version][tag][epoch][sender] body [signature]
  PRE_PREPARE: 1,
  VOTES: 2,
  CHECKPOINT: 3,
  VIEW_CHANGE: 4,
  NEW_VIEW: 5,
  OUTCOME: 6,
  COMPACT_VIEW_CHANGE: 7,
  COMPACT_NEW_VIEW: 8,
  // signed by a client
  BUNDLE: 16,
  // content-addressed
  BATCH: 17,
  // between replicas in a crash cluster that runs Raft, unsigned
  RAFT_VOTE_REQUEST: 24,
  RAFT_VOTE_REPLY: 25,
  RAFT_APPEND: 26,
  RAFT_OFFER: 27,
  RAFT_APPENDED: 28,
  RAFT_MISMATCH: 29,
  RAFT_CAMPAIGN: 30,
  RAFT_REMIND: 31,
  RAFT_REMINDER: 23,
  // between replicas, unsigned around signed parts
  PROPOSAL: 32,
  STATUS: 33,
  FETCH_BATCH: 34,
  DECISION: 35,
  STABLE: 36,
  FETCH_STATE: 37,
  STATE_HEADER: 38,
  STATE_NODES: 39,
  STATE_PAGES: 40,
  STATE_GONE: 41,
  RECALL: 42,
  RECALLED: 43,
  COMPACT_PROPOSAL: 44,
  FETCH_BUNDLES: 45,
  FETCH_BLOCK: 46,
  BLOCK_PART: 47,
  // between replicas in linear mode
  PREPARED: 56,
  COMMITTED: 57,
  // to the primary of a new view
  BACKED_VIEW_CHANGE: 58,
  // between replicas
  BLOCK_REPORT: 59,
  // client to replica
  CALL: 48,
  // replica to client
  REPLY: 64,
  REFUSED: 65,
  CALL_RESULT: 66,
  EXECUTED: 67,
  ANSWERS: 68,
  // between replicas in a crash cluster that runs Multi-Paxos, unsigned
  PAXOS_PREPARE: 72,
  PAXOS_PROMISED: 73,
  PAXOS_ACCEPT: 74,
  PAXOS_ACCEPTED: 75,
  PAXOS_OFFER: 76,
  PAXOS_CAMPAIGN: 77,
  PAXOS_REMIND: 78,
  PAXOS_REMINDER: 79,
  // vote log
  RECORD_PRE_PREPARED: 80,
  RECORD_PREPARED: 81,
  RECORD_COMMITTED: 82,
  RECORD_VIEW_LEFT: 83,
  RECORD_NEW_VIEW: 84,
  RECORD_STABLE: 85,
  RECORD_VOUCHED: 86,
  RECORD_AMNESIA: 87,
  RECORD_RAFT_TERM: 88,
  RECORD_RAFT_ENTRY: 89,
  RECORD_RAFT_BASE: 90,
  RECORD_RAFT_TARGET: 91,
  RECORD_RAFT_LOST: 92,
  RECORD_RAFT_WHOLE: 93,
  RECORD_LAST_SLOT: 94,
  // files
  BLOCK: 96,
  RECEIPT: 97,
  EVIDENCE: 98,
  STATE_RECEIPT: 99,
  RANGE_RECEIPT: 100,
  EPOCH_LINK: 101,
  EXCERPT_RECEIPT: 102,
  SNAPSHOT: 104,
  // vote log of Multi-Paxos
  RECORD_PAXOS_PROMISED: 112,
  RECORD_PAXOS_ACCEPTED: 113,
  RECORD_PAXOS_BASE: 114,
  RECORD_PAXOS_TARGET: 115,
  RECORD_PAXOS_LOST: 116,
  RECORD_PAXOS_WHOLE: 117,
  RECORD_PAXOS_DECIDED: 118,
  // vote log of PBFT with the compact view change
  RECORD_COMPACT_VIEW_LEFT: 120,
  RECORD_COMPACT_NEW_VIEW: 121,
  RECORD_REJOINED: 122,
} as const;
// retired: none
