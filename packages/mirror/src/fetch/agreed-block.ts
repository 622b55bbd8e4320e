/**
 * Fetches one block on which f + 1 replicas agree. A commit certificate is not enough, because it covers neither the
 * results nor the state root, and because the keys of an ended epoch can forge one.
 */
import { setMaxListeners } from "node:events";
import { acceptBlock, checkBlockBytes, Signal, systemTimers, type Client, type Epochs } from "@narses/client";
import { NarsesError, unawaited, type Digest } from "@narses/core";
import { fetchBlock, fetchHead } from "./fetch-blocks.ts";

/** A replica that is busy or not connected yet is asked this many times. */
const TRIES = 60;
const RETRY_MS = 50;

interface Cluster {
  readonly client: Pick<Client, "call">;
  readonly epochs: Epochs;
}

interface FetchedBlock {
  readonly seq: number;
  readonly hash: Digest;
  /** The encoded block, with a verified commit certificate. */
  readonly bytes: Uint8Array;
  /** The replica that sent these bytes. */
  readonly replica: number;
}

const reasonOf = (error: unknown): unknown =>
  error instanceof NarsesError ? ((error.data["answer"] as { code?: unknown } | null)?.code ?? error.code) : error;

/** Asks every replica until `isDone`, or until fewer than f + 1 can still answer. Returns the failures. */
async function askAll(
  { current }: Epochs,
  ask: (replica: number) => Promise<void>,
  isDone: () => boolean,
): Promise<readonly Error[]> {
  const { n, weak } = current.quorums;
  const failures: Error[] = [];
  const isOver = (): boolean => isDone() || failures.length > n - weak;
  const askOne = async (replica: number): Promise<void> => {
    for (let tries = 1; !isOver(); tries++) {
      try {
        return await ask(replica);
      } catch (error) {
        const mayPass = reasonOf(error) === "NOT_CONNECTED" || reasonOf(error) === "OVERLOADED";
        if (!mayPass || tries === TRIES) return void failures.push(error as Error);
        await new Signal(systemTimers).wait(RETRY_MS);
      }
    }
  };
  await new Promise<unknown>((resolve) => {
    const asked = current.replicas.map((replica) => askOne(replica).then(() => isOver() && resolve(undefined)));
    void Promise.all(asked).then(resolve);
  });
  return failures;
}

/** Returns the failure that f + 1 replicas share, because one replica alone could have invented it. */
function noAgreement({ current }: Epochs, what: string, failures: readonly Error[]): Error {
  const { weak } = current.quorums;
  const shared = failures.find((one) => failures.filter((other) => reasonOf(other) === reasonOf(one)).length >= weak);
  const problem = `fewer than ${weak} replicas agree on ${what}; check the replicas with \`status\``;
  return shared ?? new NarsesError("UNAVAILABLE", [problem, ...failures.map(({ message }) => message)].join("\n  "));
}

/** Returns the last blocks of up to a quorum of replicas, highest first, without the f highest claims. */
async function recentSeqs({ client, epochs }: Cluster): Promise<readonly number[]> {
  const { weak, strong } = epochs.current.quorums;
  const heads: number[] = [];
  const ask = async (replica: number): Promise<void> => void heads.push((await fetchHead(client, replica)).seq);
  const failures = await askAll(epochs, ask, () => heads.length >= strong);
  if (heads.length < weak) throw noAgreement(epochs, "a recent block", failures);
  return [...new Set(heads.sort((a, b) => b - a).slice(weak - 1))];
}

async function agreedAt(
  { client, epochs }: Cluster,
  seq: number,
  onInvalid: (replica: number, problem: string) => void,
): Promise<FetchedBlock> {
  const { weak } = epochs.current.quorums;
  const orderedBy = epochs.at(seq);
  const hashes: Digest[] = [];
  const unchecked: FetchedBlock[] = [];
  const outcome: { found?: FetchedBlock } = {};
  const check = (answer: FetchedBlock, hash: Digest): void => {
    try {
      const { header } = acceptBlock(orderedBy.codec.decodeBlock(answer.bytes), { seq, hash }).block;
      if (outcome.found !== undefined) return;
      checkBlockBytes(answer.bytes, seq === 0 ? undefined : { hash: header.parent }, orderedBy);
      outcome.found = answer;
    } catch (error) {
      unawaited(onInvalid(answer.replica, (error as Error).message));
    }
  };
  const ask = async (replica: number): Promise<void> => {
    const { bytes, hash } = await fetchBlock(client, replica, seq, orderedBy.codec);
    if (outcome.found !== undefined) return;
    hashes.push(hash);
    unchecked.push({ seq, hash, bytes, replica });
    const agreed = hashes.find((one) => hashes.filter((other) => other === one).length >= weak);
    if (agreed !== undefined) for (const answer of unchecked.splice(0)) check(answer, agreed);
  };
  const failures = await askAll(epochs, ask, () => outcome.found !== undefined);
  if (outcome.found === undefined) throw noAgreement(epochs, `block ${seq}`, failures);
  return outcome.found;
}

async function firstAgreed(
  cluster: Cluster,
  wanted: number | "latest",
  onInvalid: (replica: number, problem: string) => void,
): Promise<FetchedBlock> {
  let failure: unknown;
  for (const seq of wanted === "latest" ? await recentSeqs(cluster) : [wanted]) {
    try {
      return await agreedAt(cluster, seq, onInvalid);
    } catch (error) {
      failure ??= error;
    }
  }
  throw failure;
}

/**
 * Fetches one encoded block with its commit certificate. It asks all replicas, and it verifies
 * the results too. `onInvalid` hears of a replica that sent another block. To read many blocks, use `client.blocks`.
 *
 * @throws NarsesError UNAVAILABLE if fewer than f + 1 replicas agree, or the error that f + 1 of them share.
 * @example
 * const { seq, hash, bytes } = await fetchAgreedBlock({ client, epochs: client.epochs }, "latest");
 */
export async function fetchAgreedBlock(
  cluster: Cluster,
  seq: number | "latest",
  onInvalid: (replica: number, problem: string) => void = () => undefined,
): Promise<FetchedBlock> {
  for (;;) {
    const { client, epochs } = cluster;
    const { current } = epochs;
    const over = new AbortController();
    setMaxListeners(0, over.signal);
    const call: Client["call"] = (to, method, params) => client.call(to, method, params, { signal: over.signal });
    const fetching = firstAgreed({ client: { call }, epochs }, seq, onInvalid);
    await fetching.catch(() => undefined);
    over.abort(); // The calls to a silent replica would otherwise use up the client's limit.
    // The agreement of an epoch no longer counts once that epoch is known to have ended.
    if (epochs.current === current) return fetching;
  }
}
