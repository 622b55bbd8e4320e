/** Names the commits of the releases. An exported tree or a shallow clone lacks them. */
import { spawnSync } from "node:child_process";

export const COMMITS = {
  "0.1": "92907ef",
  "0.2": "157fc6f",
  "0.3": "46ee647b",
  "0.4": "a8082a15",
  "0.5": "25a91443",
  "0.6": "862d6957",
  "0.7": "bd5abadb",
};
export type OldRelease = keyof typeof COMMITS;

export const hasHistory = (): boolean =>
  Object.values(COMMITS).every(
    (commit) => spawnSync("git", ["cat-file", "-e", commit], { cwd: new URL(".", import.meta.url) }).status === 0,
  );
