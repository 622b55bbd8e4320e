/**
 * Keeps a cluster busy with a few chunks of work in flight. Each chunk is submitted in one turn of the event loop, so
 * that it travels as one bundle.
 */

export interface PipelineOptions {
  readonly chunk: number;
  readonly chunksInFlight: number;
  readonly signal?: AbortSignal | undefined;
  /** Called before each chunk with the number of items started so far. It may wait in order to limit the pace. */
  readonly before?: ((started: number) => Promise<void>) | undefined;
}

/**
 * Runs `task` for each item, starting them in order, with at most `chunk × chunksInFlight` running at once. After the
 * first failure or an abort, no further chunk starts. The error, or the signal's reason, is thrown once the chunks in
 * flight have ended.
 */
export async function pipeline<T>(
  items: readonly T[],
  task: (item: T) => Promise<void>,
  options: PipelineOptions,
): Promise<void> {
  let next = 0;
  let failure: { readonly reason: unknown } | undefined;
  const worker = async (): Promise<void> => {
    while (next < items.length && failure === undefined) {
      const start = next;
      next += options.chunk;
      await options.before?.(start);
      if (options.signal?.aborted === true) failure ??= { reason: options.signal.reason };
      if (failure !== undefined) return;
      const results = await Promise.allSettled(items.slice(start, start + options.chunk).map(task));
      const failed = results.find((result) => result.status === "rejected");
      if (failed?.status === "rejected") failure ??= { reason: failed.reason };
    }
  };
  await Promise.all(Array.from({ length: options.chunksInFlight }, worker));
  if (failure !== undefined) throw failure.reason;
}
