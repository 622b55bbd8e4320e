/** Starts and stops one replica on the ports that its host has opened. The files in `wiring` create its parts. */
import { describeError } from "@narses/core";
import { startTicker, type Ticker, wholeMs } from "./base/ticker.ts";
import type { Observer } from "./diagnostics/observer.ts";
import { createBlockOffer, type BlockOffer } from "./epochs/block-offer.ts";
import type { ReplicaParts } from "./parts.ts";
import { resign } from "./resign.ts";
import { openHeads } from "./startup/genesis.ts";
import { recordsFor } from "./startup/recovery.ts";
import { createExecuting } from "./wiring/executing.ts";
import { createInputs } from "./wiring/inputs.ts";
import { createOrdering, type Stored } from "./wiring/ordering.ts";
import { createServing, type Wired } from "./wiring/serving.ts";
import { turnOf } from "./wiring/turn.ts";

export interface RunningCore extends Observer {
  /** Hands the leadership over before a planned stop, if this replica leads. It resolves soon in any case. */
  resign(): Promise<void>;
  /** Ends the loop at once. Resolves when the transport is down and no work on the stores is under way. */
  stop(): Promise<void>;
  /** Ends the replica because of a failure that its host has found. */
  fail(error: Error): void;
  /** Resolves when the replica has stopped sending: with the error that stopped it, or with undefined after `stop`. */
  readonly ended: Promise<Error | undefined>;
  /** The addresses at which clients and peers reach the replica, as far as the transport knows them. */
  readonly addresses: readonly string[];
  /** The blocks that the replica hands over when it leaves the cluster. */
  readonly offer?: BlockOffer;
}

/**
 * Opens the state, creates or recovers the engine, and runs the replica.
 * @throws what keeps it from starting. Nothing is left running then.
 */
export async function runReplica(parts: ReplicaParts): Promise<RunningCore> {
  const heads = await openHeads(parts);
  await parts.onOpened?.();
  const logged = parts.log.recovered.map((bytes) => parts.codec.decodeRecord(bytes));
  const records = await recordsFor(parts, heads, logged);
  const replica = createReplica(parts, { heads, records });
  try {
    await replica.start();
  } catch (error) {
    await replica.stop().catch(() => undefined);
    throw error;
  }
  return replica;
}

/** Each layer uses only the layers before it. */
function assembleReplica(parts: ReplicaParts, stored: Stored, onFatal: (error: unknown) => void): Wired {
  const ordering = createOrdering(parts, stored, onFatal);
  const lower = { ...ordering, ...createExecuting(ordering) };
  return { ...lower, ...createServing(lower) };
}

function createReplica(parts: ReplicaParts, stored: Stored): RunningCore & { start(): Promise<void> } {
  const { promise: ended, resolve: end } = Promise.withResolvers<Error | undefined>();
  const wired = assembleReplica(parts, stored, (error) =>
    end(error instanceof Error ? error : new Error(String(error))),
  );
  const { loop, observer, execution, scheduler } = wired;
  const { transport, clock, logger } = wired.parts;
  let ticker: Ticker | undefined;
  let stopping: Promise<void> | undefined;
  const turn = turnOf(wired);
  loop.onTurn(() => {
    ticker?.catchUp();
    // The ticks may have found the disk full.
    if (!wired.diskSpace.frozen && !loop.isStopped()) turn();
    if (!loop.isStopped()) ticker?.plan();
  });

  async function start(): Promise<void> {
    const { header, hash } = stored.heads.durable;
    const inputs = createInputs(wired);
    wired.diskSpace.check();
    loop.input({ type: "start", wallMs: wholeMs(clock) });
    execution.tellLastSlot();
    // The vote log may end before the certificate of the last durable checkpoint. The engine must sign it again then.
    if (header.seq > 0) wired.notifyEngine({ type: "checkpointed", seq: header.seq, root: hash });
    execution.tellDue();
    await transport.start(inputs);
    wired.epochEnd.resume(hash);
    if (!loop.isStopped()) ticker = startTicker(clock, scheduler, inputs);
  }

  async function shutDown(): Promise<void> {
    const { transfer, donor, backfill, pruner } = wired.stateTransfer;
    loop.stop();
    ticker?.stop();
    end(undefined);
    await transport.stop();
    for (const work of [execution, wired.decisions, wired.forks, transfer, donor, backfill, pruner]) await work.idle();
  }

  function stop(): Promise<void> {
    stopping ??= shutDown();
    return stopping;
  }

  void ended.then((error) => {
    if (error === undefined) {
      logger.info({}, "the replica stops as requested, and sends no more messages");
      return;
    }
    logger.error({ error: describeError(error) }, `the replica stops: ${error.message}`);
    stop().catch((failure: unknown) => logger.error({ error: describeError(failure) }, "stopping failed"));
  });

  return {
    start,
    stop,
    fail: loop.fatal,
    ended,
    offer: createBlockOffer(parts, wired.stateTransfer.pruner),
    get addresses() {
      return transport.addresses?.() ?? [];
    },
    status: () => observer.status(),
    why: () => observer.why(),
    health: () => observer.health(),
    metrics: () => observer.metrics(),
    resign: () =>
      resign({ status: () => observer.status(), input: loop.input, scheduler, quorums: wired.config.quorums }),
  };
}
