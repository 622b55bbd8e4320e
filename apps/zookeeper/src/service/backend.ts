/** What the connections of one gateway share. */
import { QuorumMonitor, Renewals, RequestMetrics } from "@narses/coordination/gateway";
import { NarsesError, type Logger, type Mirror } from "narses";
import { RENEWALS_MAX, type Operation, type Outcome } from "../state-machine/operations.ts";
import type { Ending, Meta } from "../state-machine/work.ts";
import { Latency } from "./latency.ts";
import type { Reader } from "./reads.ts";
import { Watches } from "./watches.ts";

/** A renewal that the cluster has not confirmed after this long is sent again. */
const RENEWAL_TIMEOUT_MS = 5_000;

export type ZooKeeperMirror = Mirror<Operation, Outcome, unknown, Meta>;

export interface Settings {
  /** A session's timeout is kept between 2 and 20 ticks. */
  readonly tickMs: number;
  readonly requestBytesMax?: number | undefined;
  readonly port: number;
}

export class Backend {
  readonly mirror: ZooKeeperMirror;
  readonly logger: Logger;
  readonly settings: Settings;
  readonly quorum: QuorumMonitor;
  readonly renewals: Renewals;
  readonly watches: Watches<Reader> = new Watches();
  readonly packets: { received: number; sent: number } = { received: 0, sent: 0 };
  readonly latency: Latency = new Latency();
  readonly requests: RequestMetrics = new RequestMetrics();
  /** The bytes of requests that wait in all connections. */
  queuedBytes = 0;
  /** The zxid of the mirror's state. */
  zxid = 0;
  /** The sessions whose nodes that state marks as gone. */
  endings: readonly Ending[] = [];
  superDigest: string | undefined;

  constructor(mirror: ZooKeeperMirror, logger: Logger, settings: Settings) {
    this.mirror = mirror;
    this.logger = logger;
    this.settings = settings;
    this.quorum = new QuorumMonitor(mirror, logger);
    this.renewals = new Renewals(async (ids) => {
      const operation = { type: "renew", ids, sentAt: Date.now() } as const;
      const { result } = await mirror.submit(operation, { timeoutMs: RENEWAL_TIMEOUT_MS });
      return result.lifetimes ?? [];
    }, RENEWALS_MAX);
  }

  /** Returns the reason for closing a connection after this error. An unexpected error is logged with its stack. */
  explain(error: unknown): string {
    const { message, stack } = error as Error;
    if (!(error instanceof NarsesError || error instanceof RangeError))
      this.logger.error({ stack }, "a request failed unexpectedly; please report this defect");
    return message;
  }
}
