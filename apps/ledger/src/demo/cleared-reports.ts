/** Keeps the reports that the demo's Reset has cleared off the page. The code is pure, and the page runs it too. */
import type { ClusterView, DemoReplica, RejectionView, Reports } from "../gateway/api.ts";

type Accusations = Pick<ClusterView, "evidence" | "distrust"> & {
  readonly replicas: readonly { readonly replica: number; readonly rejections: readonly RejectionView[] }[];
};

/** A proof's name begins with the accused replica. The name is used only for grouping, and the bytes are verified. */
export const accusedIn = (name: string): number => Number(/^replica-(\d+)/.exec(name)?.[1]);

const byReplica = (reporter: number, { message, code }: RejectionView): string => `${reporter} ${message} ${code}`;
const byClients = (code: string): string => `clients ${code}`;

export function reportsAgainst(accused: number, { evidence, distrust, replicas }: Accusations): Reports {
  const rejected = replicas.flatMap(({ replica, rejections }) =>
    rejections.filter(({ from }) => from === accused).map((each) => [byReplica(replica, each), each.count] as const),
  );
  const distrusted = distrust
    .filter(({ replica }) => replica === accused)
    .map(({ code, count }) => [byClients(code), count] as const);
  return {
    evidence: evidence.map(({ name }) => name).filter((name) => accusedIn(name) === accused),
    counts: Object.fromEntries([...rejected, ...distrusted]),
  };
}

export function isCleared(name: string, states: readonly DemoReplica[]): boolean {
  const { pardoned, cleared } = states[accusedIn(name)] ?? {};
  return pardoned === true || cleared?.evidence.includes(name) === true;
}

/** Returns only what has been reported since the last reset. */
export function sinceReset({ evidence, distrust, replicas }: Accusations, states: readonly DemoReplica[]): Accusations {
  const rest = <T extends { readonly count: number }>(report: T, accused: number, name: string): readonly T[] => {
    const { pardoned, cleared } = states[accused] ?? {};
    const before = cleared?.counts[name] ?? 0;
    // A reporter that has been restarted counts from zero again.
    const count = report.count < before ? report.count : report.count - before;
    return pardoned === true || count === 0 ? [] : [{ ...report, count }];
  };
  return {
    evidence: evidence.filter(({ name }) => !isCleared(name, states)),
    distrust: distrust.flatMap((each) => rest(each, each.replica, byClients(each.code))),
    replicas: replicas.map(({ replica, rejections }) => ({
      replica,
      rejections: rejections.flatMap((each) => rest(each, each.from ?? -1, byReplica(replica, each))),
    })),
  };
}
