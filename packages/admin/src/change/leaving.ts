/**
 * Makes sure that a party loses its access together with its replica. A cluster file does not say which client key is
 * whose, so the plan needs the member file of the party that leaves.
 */
import { invalidOption, type ClusterConfig } from "@narses/core";
import type { MemberFile } from "@narses/host";
import { visible } from "../text.ts";
import type { History } from "../upgrade/differences.ts";
import type { Goal } from "./next-config.ts";

/** Returns one sentence for each right that the application still gives to the party, with the step that ends it. */
type RightsOf = (party: MemberFile) => Promise<readonly string[]>;

export interface LeavingOptions {
  /** Asks the application about each party in `leaving`. The plan is refused while one still has a right there. */
  readonly rightsOf?: RightsOf | undefined;
  /** Whether each replica belongs to a party of its own, which then leaves with it. */
  readonly hasParties?: boolean | undefined;
}

const KEEP = "To let the old party keep its access, add --keep-old-rights";

/** A party may have replaced its replica's key since it wrote its file, so every epoch counts. */
const replicaOf = (history: History, { publicKey }: MemberFile): number | undefined =>
  history.flatMap(({ replicas }) => replicas).find((replica) => replica.publicKey === publicKey)?.id;

const listsKeys = ({ clients, reads }: ClusterConfig): boolean => clients === "listed" || reads === "listed";

function requireFiles(history: History, next: ClusterConfig, goal: Goal, options: LeavingOptions): void {
  const { members = [], leaving = [], keepOldRights = false, expel = [] } = goal;
  const [{ replicas }] = history;
  const gone = replicas.filter(({ id, publicKey }) => next.replicas[id]?.publicKey !== publicKey).map(({ id }) => id);
  const stranger = leaving.find((party) => !gone.some((id) => id === replicaOf(history, party)));
  if (stranger !== undefined)
    throw invalidOption("leaving", `this plan neither replaces nor removes the replica of ${visible(stranger.name)}`);
  const keepsAccess = options.rightsOf !== undefined || (listsKeys(next) && expel.length === 0);
  if (keepOldRights || !keepsAccess) return;
  // A replica without a member file is a new machine of the same party.
  const isTaken = (id: number): boolean => members.some((member) => "version" in member && member.id === id);
  const vacated = gone.filter((id) => isTaken(id) || (options.hasParties === true && id >= next.replicas.length));
  const unnamed = vacated.find((id) => !leaving.some((party) => replicaOf(history, party) === id));
  if (unnamed === undefined) return;
  const problem = `the party of replica ${unnamed} leaves, but would keep its client keys`;
  throw invalidOption("leaving", `${problem}. Add --leaving FILE, with the old party's member.json. ${KEEP}`);
}

/** @throws AdminError for the option `leaving`, if a party would lose its replica and keep its access. */
export async function requireLeaving(
  history: History,
  next: ClusterConfig,
  goal: Goal,
  options: LeavingOptions,
): Promise<void> {
  const { rightsOf } = options;
  requireFiles(history, next, goal, options);
  if (rightsOf === undefined || goal.keepOldRights === true) return;
  for (const party of goal.leaving ?? []) {
    const rights = await rightsOf(party);
    if (rights.length === 0) continue;
    const problem = `${visible(party.name)} still has rights that no plan can end. End them first, and plan again`;
    throw invalidOption("leaving", `${problem}. ${rights.join(" ")} ${KEEP}`);
  }
}
