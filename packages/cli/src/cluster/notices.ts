/** Shows the application's notices: its open decisions, and what some parties can do without the others. */
import { oldestVersionOf, originOf, type Application, type ClusterConfig, type Notice } from "@narses/core";
import type { Product } from "../product.ts";
import { visible } from "../table.ts";
import type { ReplicaReport } from "./replica-report.ts";

const warning = (text: string): Notice => ({ kind: "warning", text });

/** Returns the notices that f + 1 replicas report. Faulty replicas can neither invent one nor hide one unnoticed. */
export function confirmedNotices(
  reports: readonly ReplicaReport[],
  { f }: Pick<ClusterConfig, "f">,
): readonly Notice[] {
  const claims = new Map<string, { readonly notice: Notice; readonly by: Set<number> }>();
  for (const { replica, status } of reports) {
    for (const notice of status?.notices ?? []) {
      const key = JSON.stringify([notice.kind, notice.text, notice.parties]);
      const claim = claims.get(key) ?? { notice, by: new Set<number>() };
      claim.by.add(replica);
      claims.set(key, claim);
    }
  }
  const confirmed = [...claims.values()].flatMap(({ notice, by }) => (by.size > f ? [notice] : []));
  const alone = new Set([...claims.values()].flatMap(({ by }) => (by.size > f ? [] : [...by])));
  if (alone.size === 0) return confirmed;
  const doubt = `too few replicas confirm some notices of replica ${[...alone].join(", ")}`;
  return [...confirmed, warning(`${doubt}; \`status --json\` shows what each replica claims`)];
}

/** Returns the notices of the cluster's first state, or undefined if the program's state machine never has any. */
export async function genesisNotices(product: Product, cluster: ClusterConfig): Promise<readonly Notice[] | undefined> {
  const app: Application | undefined = (await product.loadApp?.())?.();
  if (typeof app?.notices !== "function") return undefined;
  if (originOf(cluster) !== undefined)
    return [warning("the rights within the application come from a snapshot; `status` shows them after the start")];
  const { approversOf } = await import("@narses/client");
  const values = new Map<string, unknown>();
  const store = {
    get: (key: string): unknown => structuredClone(values.get(key)),
    put: (key: string, value: unknown): void => void values.set(key, structuredClone(value)),
    delete: (key: string): void => void values.delete(key),
  };
  const membership = { n: cluster.replicas.length, f: cluster.f, approvers: approversOf(cluster) };
  try {
    app.genesis?.(cluster.genesis, store);
    return app.notices({ store, membership, time: 0, version: cluster.appVersion ?? oldestVersionOf(app) });
  } catch (error) {
    return [warning(`the rights that the genesis gives could not be read: ${String(error)}`)];
  }
}

/** Tells a party that cannot read the running cluster yet what the cluster file shows. */
export async function noticesAsFounded(product: Product, file: ClusterConfig): Promise<readonly Notice[] | undefined> {
  const notices = await genesisNotices(product, file);
  const caveat = "the rights may have changed since the founding; run `status` before you rely on the cluster";
  return notices && [...notices, warning(caveat)];
}

/** Lists what the configuration itself lets too few parties do, in any application. */
function* powersIn({ f, admins }: ClusterConfig): Generator<Notice> {
  if (f === 0) yield { kind: "power", text: "f is 0, so any one replica can forge results" };
  if (admins === undefined) return;
  const text = `${admins.threshold} of the cluster's ${admins.keys.length} administrators can reconfigure it, and so replace every replica`;
  yield { kind: "power", text, parties: admins.threshold };
}

/** Formats notices for a party that founds or joins. A power is a warning if one party has it, or f parties do. */
export function noticeLines(notices: readonly Notice[], cluster: ClusterConfig): readonly string[] {
  const { f } = cluster;
  return [...powersIn(cluster), ...notices].map(({ kind, text, parties = 1 }) => {
    const ofPower = parties <= Math.max(1, f) ? "warning" : "note";
    return `${kind === "power" ? ofPower : kind}: ${visible(text)}`;
  });
}

/** Returns whether `next` has a replica that `current` lacks. */
export const bringsReplica = (current: ClusterConfig, next: ClusterConfig): boolean =>
  next.replicas.some(({ id, publicKey }) => current.replicas[id]?.publicKey !== publicKey);
