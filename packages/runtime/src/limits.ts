/** The bounds of this package. Each comment states what happens when its bound is reached. */

/** Unread frames from one peer. Further frames are dropped, and the peer retransmits them in answer to STATUS. */
export const PEER_QUEUE_FRAMES_MAX = 4_096;
/** Unread bytes from one peer. Further frames are dropped, but an empty queue always accepts one frame. */
export const PEER_QUEUE_BYTES_MAX: number = 64 << 20;
/**
 * Unread frames from all clients together. At the bound, the connection with the most frames loses one, or the new
 * frame is dropped. Clients retransmit.
 */
export const CLIENT_QUEUE_FRAMES_MAX = 4_096;
/** Unread bytes from all clients together. At the bound, frames are dropped as for `CLIENT_QUEUE_FRAMES_MAX`. */
export const CLIENT_QUEUE_BYTES_MAX: number = 64 << 20;
/** Frames read from one peer, or from all clients together, in one turn. The rest waits for the next turn. */
export const TURN_FRAMES_PER_SOURCE_MAX = 64;
/** Bytes read from one source in one turn. The first frame is read even if it is larger. */
export const TURN_BYTES_PER_SOURCE_MAX: number = 2 << 20;
/**
 * Signatures verified for one source in one turn. If the last frame needs more, the excess is deducted from the
 * following turns.
 */
export const TURN_SIGNATURES_PER_SOURCE_MAX = 512;
/**
 * Ticks for which a source is penalised after it sends a bad signature, a malformed frame or anything else that no
 * correct sender sends. A penalised source is limited to one signature check per tick.
 */
export const PENALTY_TICKS = 1_000;
/**
 * The burst budget, in signature checks, for one peer's votes, checkpoints and view changes. It covers a PREPARE and a
 * COMMIT for each retained slot (two windows of 256). Messages beyond it are read later and block nothing else.
 */
export const STATEMENTS_WINDOW = 1_024;
/** Signature checks that each tick adds to a peer's `STATEMENTS_WINDOW` budget. */
export const STATEMENTS_PER_TICK = 2;
/**
 * Signature checks that each executed slot adds to a peer's `STATEMENTS_WINDOW` budget. A correct peer sends two votes
 * and at most one checkpoint per slot.
 */
export const STATEMENTS_PER_SLOT = 3;
/** Bytes of a vote, checkpoint or view change that are charged as one signature check, even if it is cached. */
export const STATEMENT_BYTES_PER_SIGNATURE = 4_096;
/** The most that one message is charged against `STATEMENTS_WINDOW`, however large it is. */
export const STATEMENT_SIGNATURES_MAX = 256;
/** Operations executed in one turn. A slot that has begun is finished, and later slots wait for the next turn. */
export const TURN_OPERATIONS_MAX = 2_000;
/** Milliseconds for which a replica executes a backlog of slots before it yields to the event loop. */
export const EXECUTION_MS_MAX = 50;
/** Milliseconds for which execution yields to the event loop after it has run for `EXECUTION_MS_MAX`. */
export const YIELD_MS = 10;

/** Verified envelopes (votes, proposals, view changes and so on) in the cache. The least recently used are evicted. */
export const VERIFIED_ENVELOPES_MAX = 65_536;
/** A small cluster caches only this many for each replica. They cover the votes of at least 1,000 slots. */
export const VERIFIED_ENVELOPES_PER_REPLICA_MAX = 4_096;
/** Verified client bundles in the cache. The least recently used are evicted. */
export const VERIFIED_BUNDLES_MAX = 16_384;

/** Validated client keys in the cache. The oldest is evicted. */
export const CLIENT_KEYS_CACHED_MAX = 4_096;

/** Payers whose debts and prices are remembered. Those that have sent nothing for longest are forgotten. */
export const PAYERS_MAX = 16_384;
/** Pending bundles of one client. Further bundles are refused with OVERLOADED. */
export const PENDING_BUNDLES_PER_CLIENT_MAX = 64;
/** Bytes of one client's pending bundles. Further bundles are refused with OVERLOADED. */
export const PENDING_BYTES_PER_CLIENT_MAX: number = 16 << 20;
/** Pending priority requests from one client. Further ones are refused with OVERLOADED. */
export const PRIORITY_REQUESTS_PER_CLIENT_MAX = 8;
/** Bytes of all pending bundles. Further bundles are refused with OVERLOADED. */
export const PENDING_BYTES_MAX: number = 256 << 20;
/**
 * Compact proposals that wait for large bundles. At the bound, the proposal for the highest slot is dropped. It is
 * resent in full in answer to STATUS.
 */
export const PROPOSALS_AWAITED_MAX = 64;
/** Bytes of the bundles that waiting proposals hold. The highest slot is dropped, but one proposal always fits. */
export const PROPOSALS_AWAITED_BYTES_MAX: number = 64 << 20;
/** Ticks before a replica fetches a bundle that a proposal names. The client's own copy may still be on its way. */
export const BUNDLES_AWAITED_TICKS = 3;
/** The longest wait between two fetches of the same bundles, in status intervals. Each attempt adds one interval. */
export const FETCH_INTERVALS_MAX = 10;
/**
 * Connections that receive one client's replies, for each kind of evidence: a proof of its key, a new bundle, a known
 * bundle, or only its name. A further one replaces the one with the oldest evidence of its kind, but a name replaces none.
 */
export const CONNECTIONS_PER_CLIENT_MAX = 8;
/** Clients served over one connection. At the bound, the client that was heard longest ago is forgotten. */
export const CLIENTS_PER_CONNECTION_MAX = 1_024;
/** The same bound for a gateway's connection. */
export const CLIENTS_PER_GATEWAY_MAX = 8_192;
/** Connections that get the outcome of every block. A further gateway sends this replica each of its bundles instead. */
export const OUTCOME_SUBSCRIBERS_MAX = 64;
/** Invalid frames that one client connection may send. After that, the replica ignores the connection's frames. */
export const CLIENT_OFFENCES_MAX = 4;

/** Unanswered control calls on one connection. Further calls are refused with OVERLOADED. */
export const CALLS_PER_CONNECTION_MAX = 64;
/** Unanswered control calls on all connections together. Further calls, except `session`, are refused with OVERLOADED. */
export const CALLS_MAX = 1_024;
/** Bytes of a control call's parameters. A larger call is refused with REQUEST_TOO_LARGE. */
export const CALL_PARAMS_BYTES_MAX: number = 64 << 10;
/** Bytes of a control call's answer. A larger answer is replaced with REQUEST_TOO_LARGE. */
export const CALL_RESULT_BYTES_MAX: number = 24 << 20;
/** What a client's connection queues by default. A larger answer that it refuses is replaced with REQUEST_TOO_LARGE. */
export const QUEUED_ANSWER_BYTES_MAX: number = 8 << 20;
/**
 * The share of this process's time for control calls other than `read` and `session`, and the burst in milliseconds
 * beyond that share. When both are used up, answers wait.
 */
export const CALL_BUSY_SHARE = 0.1;
export const CALL_DEBT_MS_MAX = 50;
/**
 * The debt that the longest call, read or part of a snapshot causes at once, in milliseconds. The process may have been
 * paused in it, so the rest is repaid from unused time.
 */
export const STALL_DEBT_MS = 250;
/** Share of this process's time for the call `follow`, which mirrors make. Beyond it they get more blocks less often. */
export const FOLLOW_BUSY_SHARE = 0.25;
/** Share of this process's time for the call `app-query`, with which a ledger's import looks up every row of its file. */
export const APP_QUERY_BUSY_SHARE = 0.25;
/** Calls of `follow` that wait for the next block. Further calls are answered at once, so their callers must poll. */
export const FOLLOW_WAITS_MAX = 256;
/** An answer to `follow` ends after the block with which it has read this many bytes. */
export const FOLLOW_ANSWER_BYTES: number = 2 << 20;
/** The hashes of the latest blocks that stay in memory for `follow`. Older ones are read from the block store. */
export const FOLLOW_HASHES_KEPT = 1_024;
/** Open calls of all connections that may not read. They can make only public calls, and do not count in CALLS_MAX. */
export const PUBLIC_CALLS_MAX = 256;
/** Share of this process's time for the calls of connections that may not read, in addition to CALL_BUSY_SHARE. */
export const PUBLIC_CALL_BUSY_SHARE = 0.02;
/** A replica looks this often for connections that have lost read access, and ends them. Their data stops at once. */
export const ACCESS_SWEEP_TICKS = 25;
/**
 * Client frames inspected per tick for control calls while the disk is full, and the size of one such frame. Frames
 * beyond either bound wait in the inbox.
 */
export const FROZEN_CALLS_PER_TICK = 16;
export const FROZEN_CALL_BYTES_MAX = 1_024;

/**
 * Slots whose written keys are remembered for fast reads, and the number of those keys. An answer's range of validity
 * reaches no further back.
 */
export const READ_SLOTS_REMEMBERED = 64;
export const READ_KEYS_REMEMBERED_MAX = 65_536;
/**
 * The share of this process's time for fast reads, and the burst in milliseconds beyond that share. When both are used
 * up, reads are refused with OVERLOADED.
 */
export const READ_BUSY_SHARE = 0.25;
export const READ_DEBT_MS_MAX = 50;

/** Bytes of recent events cached for subscribers. Older events are read from their blocks. */
export const EVENTS_REMEMBERED_BYTES_MAX: number = 16 << 20;
/** Slots that one `events` answer lists, and stored blocks that it reads. The subscriber asks again for the rest. */
export const EVENT_SLOTS_PER_ANSWER_MAX = 256;
/** Bytes of events in one answer. The slot that crosses the bound is still included. */
export const EVENTS_BYTES_PER_ANSWER_MAX: number = 1 << 20;
/**
 * Calls of `events` that wait for new events. A further call is answered at once, and its subscriber asks again after a
 * pause.
 */
export const EVENT_WAITS_MAX = 16_384;
/** The longest time for which an `events` call waits for new events. */
export const EVENT_WAIT_MS_MAX = 30_000;
/** Log lines of one kind in a burst. After that, one line per `LOG_INTERVAL_MS` reports how many were left out. */
export const LOG_BURST_LINES = 5;
/** Kinds of log line that the limiter tracks. The least recently seen kind is forgotten. */
export const LOG_KINDS_MAX = 256;
/** Warnings and errors of all kinds per `LOG_INTERVAL_MS`. Further lines are left out and counted. */
export const LOG_LINES_MAX = 500;

/** State proofs that are built concurrently. Further requests are refused with OVERLOADED. */
export const PROOFS_AT_ONCE_MAX = 16;

/**
 * A replica freezes when the data directory's file system has fewer free bytes than this. The default covers two
 * segments of the vote log and the unsynced blocks. `diskReserveBytes` in replica.json overrides it.
 */
export const DISK_RESERVE_BYTES_DEFAULT: number = 96 << 20;
/** A frozen replica resumes when this multiple of the reserve is free. */
export const DISK_RESUME_FACTOR = 2;
/**
 * Milliseconds between two checks of free disk space. If the reserve is used up between two checks, the replica stops
 * with DISK_FAILED.
 */
export const DISK_CHECK_MS = 1_000;

/** Bytes of stored blocks that are not yet known to be durable. Beyond the bound, execution waits for the disk. */
export const BLOCKS_UNSYNCED_BYTES_MAX: number = 64 << 20;

/**
 * Average bytes per tick (50 MB/s) of stored messages, batches and certificates sent to one peer that asks for them.
 * The excess is dropped, and the peer asks again.
 */
export const ANSWER_BYTES_PER_TICK: number = 512 << 10;
/** The burst allowed on top of the rate `ANSWER_BYTES_PER_TICK`. One message may overdraw it. */
export const ANSWER_BURST_BYTES: number = 32 << 20;
/** While this many bytes wait for a peer, it is sent no batch in answer, and no payload again. The peer asks again. */
export const ANSWER_BACKLOG_BYTES: number = 128 << 10;
/** Decisions that have filled the link to a peer pause for the same time, but at most for this many ticks. */
export const DECISIONS_REST_TICKS_MAX = 300;
/**
 * A payload of at least `REPEAT_BYTES_MIN` is sent to a peer again only after `REPEAT_WAIT_INTERVALS` status intervals
 * plus its time at `REPEAT_BYTES_PER_TICK` (2 Mbit/s). The wait doubles each time, up to the maximum.
 */
export const REPEAT_BYTES_MIN = 2_048;
export const REPEAT_WAIT_INTERVALS = 3;
export const REPEAT_BYTES_PER_TICK = 2_500;
export const REPEAT_WAIT_TICKS_MAX = 800;
/** The payloads sent to one peer that are remembered. The oldest is forgotten, and may then be repeated at once. */
export const REPEATS_REMEMBERED_MAX = 512;

/** Bytes of decided slots sent to one peer in one run. The peer's next STATUS asks for more. */
export const DECISION_BYTES_MAX: number = 4 << 20;
/** Decided slots sent to one peer in one run. The peer's next STATUS asks for more. */
export const DECISION_SLOTS_MAX = 1_024;

/** Unanswered state requests to one donor. The donor is sent no more until it answers. */
export const FETCH_WINDOW = 2;
/**
 * Pages per request while their typical size is unknown. Later requests ask for enough pages to fill a request, up to
 * `PAGES_PER_FETCH_MAX`. A donor may answer with a prefix of the requested pages.
 */
export const FETCH_PAGES_FIRST = 64;
/**
 * The fewest bytes of pages that a request asks for. The size follows the speed of the answers, up to a chunk, and
 * halves after each timeout. An answer that comes too late is dropped, so it must fit the link.
 */
export const FETCH_BYTES_MIN: number = 32 << 10;
/**
 * The ticks by which an answer with state or blocks may take longer than the donor's quickest. Beyond that, the donor is
 * asked for less, because its votes wait in the same uplink.
 */
export const DONOR_QUEUE_TICKS = 15;
/**
 * A donor that does not answer within this many ticks is not asked for the same number of ticks. The period doubles
 * with each timeout, up to the maximum.
 */
export const FETCH_TIMEOUT_TICKS = 100;
export const FETCH_BACKOFF_TICKS_MAX = 3_000;
/**
 * Ticks within which a page that is sent in parts must be complete, even if each part is on time. Otherwise its donor
 * counts as timed out.
 */
export const FETCH_PAGE_TICKS_MAX = 3_000;
/** Ticks before the next repair if the state diverges again soon after a repair. The wait doubles each time. */
export const REPAIR_WAIT_TICKS = 100;
/** The longest wait for a repair. Meanwhile the replica counts as faulty and reports that it needs an operator. */
export const REPAIR_WAIT_TICKS_MAX = 6_000;
/** After this many ticks without a repair, the backoff is reset and the next repair begins at once. */
export const REPAIRS_FORGOTTEN_TICKS = 60_000;
/** After this many ticks without a usable donor, the donors that lacked the checkpoint are asked again. */
export const FETCH_RETRY_TICKS = 200;
/** Bytes of fetched pages that wait to be staged. Beyond the bound, no more pages are requested. */
export const FETCH_UNSTAGED_BYTES_MAX: number = 16 << 20;
/**
 * Bounds on fetching old blocks: how far below the next block requests may reach, and the bytes that wait to be
 * checked. Further requests wait. One donor may owe as many blocks as its queue holds.
 */
export const BACKFILL_AHEAD_BLOCKS = 2_048;
export const BACKFILL_BYTES_MAX: number = 16 << 20;
/**
 * The blocks that a leaving replica may owe, and a peer for `BACKFILL_NARROW_TICKS` after a timeout. Every release of a
 * donor queues this many requests.
 */
export const BACKFILL_WINDOW = 24;
export const BACKFILL_NARROW_TICKS = 30_000;
/** Share of this process's time for checking old blocks, and the debt in milliseconds at which a tick stops checking. */
export const BACKFILL_BUSY_SHARE = 0.5;
export const BACKFILL_DEBT_MS_MAX = 5;
/** The most bytes of old blocks that are checked and stored in one tick. */
export const BACKFILL_BURST_BYTES: number = 4 << 20;
/** A block counts as late only when it has taken this many ticks more than a free donor would need for it twice. */
export const BACKFILL_JITTER_TICKS = 3;
/**
 * A donor that does not answer within the timeout, lacks the block or sends a wrong block is not asked for a rest
 * period. The period doubles each time, up to the maximum.
 */
export const BACKFILL_REST_TICKS = 100;
export const BACKFILL_REST_TICKS_MAX = 6_000;
/**
 * A block that is not here within the timeout is asked of another donor. The timeout doubles, up to the maximum, each
 * time that its donor has failed.
 */
export const BACKFILL_TIMEOUT_TICKS = 200;
export const BACKFILL_TIMEOUT_TICKS_MAX = 1_600;
/**
 * Queued requests for state and blocks from one peer. Further requests are dropped, and the peer retries or asks
 * another replica.
 */
export const DONOR_REQUESTS_MAX = 24;
/** The same bound for requests of blocks, for as long as the peer has not used up its bytes. */
export const DONOR_BLOCK_REQUESTS_MAX = 256;
/** Share of this process's time for encoding and sending blocks to one peer, and the debt at which its requests wait. */
export const DONOR_BUSY_SHARE = 0.2;
export const DONOR_DEBT_MS_MAX = 5;
/**
 * A donor keeps the checkpoint that a peer is fetching, even after newer ones have displaced it. It lets go when the
 * peer has asked for nothing for `DONOR_HOLD_IDLE_TICKS`, and after `DONOR_HOLD_TICKS_MAX` (an hour) in any case. The
 * peer then moves on to a later checkpoint.
 */
export const DONOR_HOLD_IDLE_TICKS = 9_000;
export const DONOR_HOLD_TICKS_MAX = 360_000;
/** Bytes of state sent to one peer: the average per tick (50 MB/s) and the burst. Further requests wait. */
export const DONOR_BYTES_PER_TICK: number = 512 << 10;
export const DONOR_BURST_BYTES: number = 8 << 20;

/**
 * The milliseconds after which a slot, an operation or a query is interrupted. `operationTimeoutMs` in replica.json
 * overrides it.
 */
export const OPERATION_TIMEOUT_MS_DEFAULT = 30_000;
/** A replica stops before an operation in which its process has died this many times while watching it. */
export const OPERATION_DEATHS_MAX = 2;
/** The decisions to abandon an operation that a replica keeps. Beyond the bound, it forgets the oldest. */
export const ABANDONMENTS_KEPT_MAX = 64;

/** A frozen replica prunes while this share of its reserve is free. Removing blocks takes some space at first. */
export const PRUNE_RESERVE_SHARE = 0.25;
/**
 * Pruning waits until this many checkpoint intervals of blocks can be removed together, unless the disk is full. One
 * step removes at most `PRUNE_BLOCKS_MAX` blocks.
 */
export const PRUNE_INTERVALS = 32;
export const PRUNE_BLOCKS_MAX = 16_384;
/** While old blocks arrive, the pruner looks at their age this often. */
export const PRUNE_LOOK_TICKS = 20;
/** Pruning does not wait for `PRUNE_INTERVALS` if the blocks that can be removed take this many bytes. */
export const PRUNE_BYTES: number = 32 << 20;

/** The most snapshots that are taken from one replica at once. Further ones are refused with OVERLOADED. */
export const SNAPSHOT_TAKERS_MAX = 16;
/** Average bytes per second sent to all clients that take a snapshot. Further pages are delayed. */
export const SNAPSHOT_BYTES_PER_SECOND_MAX: number = 128 << 20;
/** Share of this process's time for reading and sending all snapshots, in addition to CALL_BUSY_SHARE. */
export const SNAPSHOT_BUSY_SHARE = 0.5;
/** After reading snapshot pages for this long, the replica yields to the event loop. */
export const SNAPSHOT_SLICE_MS = 5;
/**
 * Bytes of pages in one snapshot answer, and entries of the page table in one answer. The page that crosses the byte
 * bound is still included.
 */
export const SNAPSHOT_CHUNK_BYTES_MAX: number = 1 << 20;
export const SNAPSHOT_TABLE_ENTRIES_MAX = 16_384;
/** The most pages that a mirror may ask for by number in one call. */
export const SNAPSHOT_BUCKETS_MAX = 1_024;
/** The most bytes of pages in one answer, which the queue to a client can take. A further page is sent in slices. */
export const SNAPSHOT_ANSWER_BYTES_MAX: number = (8 << 20) - (64 << 10);
/**
 * Snapshot pages read in one step, and the time that one answer spends gathering pages. On a busy replica each slice
 * waits for a turn, and thousands of small pages fit in one answer.
 */
export const SNAPSHOT_READS_MAX = 16;
export const SNAPSHOT_CHUNK_MS_MAX = 1_000;
/**
 * The state that is held for a snapshot is released after this idle time, or after this total time. While it is held,
 * the disk must also keep everything that has changed since.
 */
export const SNAPSHOT_IDLE_MS_MAX = 60_000;
export const SNAPSHOT_MS_MAX = 7_200_000;

/** Signed outcomes in the cache, so that a resent reply needs no new signature. The oldest is evicted. */
export const OUTCOMES_CACHED_MAX = 1_024;
/** Bytes of recent results that are kept for clients that ask again. Older ones are read from the block store. */
export const RECENT_RESULTS_BYTES_MAX: number = 4 << 20;
/** A frame of answers takes no further reply beyond this size. The other replies of the block follow in more frames. */
export const ANSWERS_FRAME_BYTES_MAX: number = 256 << 10;
/** A larger reply is not repeated on a connection while it may still be on its way, nor a larger block read at will. */
export const RESEND_FREE_BYTES_MAX: number = 256 << 10;
/** The large replies that are remembered for each connection. The oldest is forgotten, and can then be repeated. */
export const LARGE_REPLIES_REMEMBERED_MAX = 64;
/** Replies that are rebuilt from the block store concurrently. Further requests are dropped, and the client retries. */
export const RESENDS_MAX = 256;

/**
 * A rejection or refusal code is logged at most once in this many milliseconds. The line reports how many were left
 * out.
 */
export const LOG_INTERVAL_MS = 5_000;
/** Bytes of one piece of evidence. A larger piece is counted but not stored. */
export const EVIDENCE_BYTES_EACH_MAX: number = 8 << 20;
/** Pieces of evidence that wait to be written. Further pieces are counted but not stored. */
export const EVIDENCE_PENDING_MAX = 8;
/** Offences that are remembered, so that each is reported and stored only once. */
export const EVIDENCE_REMEMBERED_MAX = 1_024;

/** Distinct rejections (by sender, message and code) that `why` remembers. The least recently seen is forgotten. */
export const REJECTIONS_KEPT_MAX = 32;
/** Distinct warnings and errors that `why` remembers. */
export const PROBLEMS_KEPT_MAX = 16;
/** The length of a remembered rejection or problem, in UTF-16 code units. Longer texts are truncated. */
export const INCIDENT_TEXT_LENGTH_MAX = 400;
/** Clients with pending requests that `why` lists. The rest are only counted. */
export const WAITING_CLIENTS_SHOWN_MAX = 16;
/** A request that waits longer than both this time and four request timeouts makes the replica unhealthy. */
export const STALLED_MS = 10_000;
/** A connected peer that is silent for this long is reported. Even an idle peer sends a STATUS every second. */
export const PEER_SILENT_MS = 5_000;

/** When others seem to be in a later epoch, a replica has this long to get there by itself before it asks them. */
export const EPOCH_GRACE_MS = 300;
/** After a quorum has confirmed the epoch, a replica waits this long before it acts on another hint. */
export const EPOCH_ASK_REST_MS = 1_000;
/** With Raft and Multi-Paxos, a replica repeats its signature for the end of an epoch this often. */
export const EPOCH_END_REPEAT_TICKS = 10;
/** A replica that waits at the last slot of its epoch asks this often whether others have gone on. */
export const EPOCH_END_ASK_TICKS = 100;
/** With Raft and Multi-Paxos, a replica waits this long for the staying replicas to store the epoch's last state. */
export const EPOCH_END_PATIENCE_TICKS = 3_000;
/** A replica that reaches no quorum for this long asks whether the cluster has gone on without it. */
export const EPOCH_ALONE_TICKS = 500;
/**
 * A leaving replica waits this long for staying replicas that are down. Then f + 1 that know the new epoch will do. A
 * staying replica waits as long for blocks that only the leaving ones may have.
 */
export const EPOCH_HAND_OVER_PATIENCE_MS = 30_000;
/** A leaving replica asks a member that wanted no block again after this long. */
export const HAND_OVER_POLL_MS = 100;
/** It repeats an unanswered call after this long. The time doubles while the member is silent, up to the maximum. */
export const HAND_OVER_REPEAT_MS = 500;
export const HAND_OVER_REPEAT_MS_MAX = 8_000;
/** It sends blocks to one member in at most this many calls, and then waits for the answer. */
export const HAND_OVER_CALLS_MAX = 8;
/** It logs this often which members it waits for. */
export const HAND_OVER_LOG_MS = 30_000;

/**
 * A restarted replica answers `session` only once it has re-executed what it had before, or after this wait. The wait
 * is shorter than a client's timeout. The replica checks its progress every `RECOVERY_POLL_MS`.
 */
export const RECOVERY_WAIT_MS = 3_000;
export const RECOVERY_POLL_MS = 20;

/**
 * A leader that is being stopped waits this long for its successor to take over, and checks every `RESIGN_POLL_MS`.
 * Most elections take a tenth of this time.
 */
export const RESIGN_WAIT_MS = 500;
export const RESIGN_POLL_MS = 10;

/** A replica with a trace keeps at least this many messages between replicas. Older messages are dropped. */
export const TRACE_KEPT_MAX = 8_192;
/** Messages in one answer to the control call `trace`. The next call returns the rest. */
export const TRACE_PER_ANSWER_MAX = 2_000;

/**
 * Pending bundles whose arrival time a replica with a tracer remembers. The oldest is forgotten, and its span then
 * begins with its proposal.
 */
export const TRACED_BUNDLES_MAX = 1_000;

/** A replica reports its last block to a peer at most this often, so a fork is noticed after about this long. */
export const BLOCK_REPORT_TICKS = 20;
/** A replica repeats an unchanged report after this long, because a full queue or a custom transport may lose one. */
export const BLOCK_REPORT_REPEAT_TICKS = 500;
/** The number of its latest block hashes that a replica compares reports with. A report of an older block is ignored. */
export const COMPARED_HASHES_KEPT = 4_096;

/** A replica remembers this many of the keys that have read from it, for the preflight check of a plan. */
export const RECENT_READERS_MAX = 500;
/** A replica remembers the parties of this many keys. It asks `partyOf` again for any other. */
export const PARTY_KEYS_MAX = 32_768;
/** Milliseconds after which a replica ends a `partyOf` that runs for a connection or a new bundle. The key is refused. */
export const PARTY_MS_MAX = 1_000;
/** Milliseconds for which a replica then admits only the keys that it remembers, so that strangers cannot stall it. */
export const PARTY_PAUSE_MS = 20_000;
