import { oldestVersionOf, rulesFolderOf, versionOf, type Application, type Approval } from "@narses/core";

/** The programs of the oldest peer write no plan unless every replica's status lists these names. Nothing else reads them. */
const FEATURES: readonly string[] = [
  "plan-expiry",
  "plan-withdrawal",
  "restricted-reads",
  "plan-steps",
  "rules-files",
  "shared-views",
  "events-once",
  "linear",
  "checkpoint-roots",
  "work-budget",
  "idempotency-keys",
  "compact-view-change",
  "page-log",
  "execution-version-2",
  "split-pages",
  "parties",
];

/** Adds "may-read" and "party-of" if the state machine has those functions. A cluster that needs one admits no client without it. */
export function featuresOf(app: Application): readonly string[] {
  return [
    ...FEATURES,
    ...(app.mayRead === undefined ? [] : ["may-read"]),
    ...(app.partyOf === undefined ? [] : ["party-of"]),
  ];
}

/** A status lists only this many of the newest rules files. */
const FILES_LISTED_MAX = 64;

/** The versions of the application's rules that a program has. */
export interface AppVersions {
  readonly oldest: number;
  readonly latest: number;
  /** The hash of each rules file, by version. It is absent if the application was not loaded from such files. */
  readonly hashes?: Readonly<Record<number, string>> | undefined;
}

/** Looks at the folder of rules again. It runs no file if the `cluster` approves its files by their hashes. */
export function appVersionsOf(app: Application, cluster: Approval = {}): AppVersions {
  const folder = rulesFolderOf(app);
  if (folder === undefined) return { oldest: oldestVersionOf(app), latest: versionOf(app) };
  const files = folder.refresh();
  const hashes = Object.fromEntries(
    files.slice(-FILES_LISTED_MAX).flatMap(({ version, hash }) => (hash === undefined ? [] : [[version, hash]])),
  );
  const loaded = cluster.appHash === undefined && folder.running.size === 0 ? [app] : [...folder.running.values()];
  const oldest = Math.min(files[0]?.version ?? 1, ...loaded.map(oldestVersionOf));
  return { oldest, latest: versionOf(app), hashes };
}
