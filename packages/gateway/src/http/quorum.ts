/** Finds out whether a gateway reaches enough replicas, and how far they have executed. */
import { NarsesError } from "@narses/core";
import { HttpError } from "./http-error.ts";
import type { GatewayConnection } from "./options.ts";

/** All replicas close their connections when an epoch ends, and accept new ones within this time. */
const RECONNECT_MS = 3_000;
const POLL_MS = 20;

/** When requests first and last found a transport without a quorum. */
const outages = new WeakMap<object, { readonly firstMs: number; readonly lastMs: number }>();

/** Returns why the gateway cannot serve, or undefined if it can. It names no address, because anybody may probe. */
export function whyNotReady({ client, epochs, transport }: GatewayConnection): string | undefined {
  const { n, strong } = epochs.current.quorums;
  const reached = transport.peers().filter(({ connected }) => connected).length;
  if (reached >= strong) return undefined;
  // A client that stops closes its connections.
  return client.status().stopped ?? `${reached} of ${n} replicas are reachable, but a quorum needs ${strong}`;
}

/**
 * Fails at once if no quorum is connected, instead of letting a request time out.
 * @throws HttpError CLUSTER_UNREACHABLE, which names the missing replicas.
 * @example
 * requireQuorum(connection);
 * const { result } = await connection.client.query({ type: "total" });
 */
export function requireQuorum({ client, epochs, transport }: GatewayConnection): void {
  const { n, strong } = epochs.current.quorums;
  const missing = transport.peers().filter(({ connected }) => !connected);
  if (n - missing.length >= strong) return;
  const { stopped } = client.status();
  if (stopped !== undefined)
    throw new HttpError(
      503,
      "CLUSTER_UNREACHABLE",
      `the gateway cannot follow its cluster, and sent nothing: ${stopped}`,
    );
  const why = missing.map(({ replica, problem }) => `replica ${replica} (${problem ?? "no answer"})`).join(", ");
  const text =
    `${n - missing.length} of ${n} replicas are reachable, but a quorum needs ${strong}; unreachable: ${why}. ` +
    "Nothing was sent; try again when they are running";
  throw new HttpError(503, "CLUSTER_UNREACHABLE", text);
}

/** Works like `requireQuorum`, but the first requests of an outage wait, so that a reconfiguration fails none of them. */
export async function awaitQuorum(connection: GatewayConnection): Promise<void> {
  const { client, transport } = connection;
  while (whyNotReady(connection) !== undefined && client.status().stopped === undefined) {
    const nowMs = performance.now();
    const known = outages.get(transport);
    // The cluster may have been back while nobody asked.
    const firstMs = known === undefined || nowMs - known.lastMs > RECONNECT_MS ? nowMs : known.firstMs;
    outages.set(transport, { firstMs, lastMs: nowMs });
    if (nowMs - firstMs >= RECONNECT_MS) break;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  requireQuorum(connection);
  outages.delete(transport);
}

/** The round of calls that is under way on each connection, and the one that follows it. */
const rounds = new WeakMap<object, { readonly current: Promise<number>; next?: Promise<number> }>();

/**
 * Returns a recent slot that a correct replica has executed. Each new page asks for one, so those that arrive during a
 * round of calls share the next round.
 * @throws NarsesError UNAVAILABLE without a quorum.
 */
export function executedSeq(connection: GatewayConnection): Promise<number> {
  const round = rounds.get(connection.client);
  if (round === undefined) {
    const current = askHeads(connection).finally(() => rounds.delete(connection.client));
    rounds.set(connection.client, { current });
    return current;
  }
  const again = (): Promise<number> => executedSeq(connection);
  round.next ??= round.current.then(again, again);
  return round.next;
}

function askHeads({ client, epochs }: GatewayConnection): Promise<number> {
  const { replicas, quorums } = epochs.current;
  const heads: number[] = [];
  return new Promise((resolve, reject) => {
    const asked = replicas.map(async (replica) => {
      const { seq } = (await client.call(replica, "head")) as { readonly seq: number };
      if (Number.isSafeInteger(seq) && seq >= 0) heads.push(seq);
      if (heads.length === quorums.strong) resolve(heads.sort((a, b) => b - a)[quorums.weak - 1] ?? 0);
    });
    void Promise.allSettled(asked).then(() => {
      const problem = `${heads.length} replicas answer, but a quorum needs ${quorums.strong}`;
      reject(new NarsesError("UNAVAILABLE", `${problem}; check the cluster with \`status\``));
    });
  });
}
