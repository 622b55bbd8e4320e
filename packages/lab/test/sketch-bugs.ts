/** Lists safety bugs for the shipped sketches. Each replaces one piece of a sketch's text. */
import { readFileSync } from "node:fs";

export type Bug = readonly [sketch: string, mistake: string, correct: string, wrong: string];

const PBFT = "textbook-pbft";
const THREE_CHAIN = "one.view === two.view + 1 && two.view === three.view + 1";

export const BUGS: readonly Bug[] = [
  [PBFT, "decides without COMMITs", 'if (voters("COMMIT", proposal).size < quorum) return;', ""],
  [PBFT, "decides on f + 1 COMMITs", "size < quorum) return", "size < weak) return"],
  [PBFT, "prepares one vote early", "quorum - 1", "quorum - 2"],
  [PBFT, "counts the primary's PREPARE", " && !isFromPrimary", ""],
  [PBFT, "accepts two proposals", "if (accepted.get(slot)?.view === view) return;", ""],
  [PBFT, "prefers the lowest view", "> (best[each.slot - 1]?.view ?? 0)", "< (best[each.slot - 1]?.view ?? 99)"],
  [PBFT, "trusts the values of NEW-VIEW", " && values.join() === carriedOver(reports).join()", ""],
  [PBFT, "accepts f + 1 reports", "reports.length >= quorum", "reports.length >= weak"],
  [PBFT, "votes before NEW-VIEW", " && view === activeView", ""],
  [PBFT, "commits in a view that it has left", "proposal?.view !== view", "proposal === undefined"],
  [PBFT, "returns to an old view", "at < view || ", ""],
  [PBFT, "forgets what it has prepared", "activeView = at;", "activeView = at; prepared.clear();"],
  [PBFT, "counts votes for any value", " ${slot} ${value}`", " ${slot}`"],
  ["hotstuff", "takes a majority for a quorum", "host.sizes.strong", "(host.sizes.n >> 1) + 1"],
  ["hotstuff", "ignores its lock", " && isSafe", ""],
  ["hotstuff", "votes twice in a view", "block.view >= view", "block.view >= view - 1"],
  ["hotstuff", "commits on two links", "commit(three)", "commit(two)"],
  ["hotstuff", "locks one block late", "locked = two", "locked = three"],
  ["hotstuff", "lets its lock fall back", "if (two.view > locked.view) ", ""],
  ["hotstuff", "unlocks for any later view", "one.view > locked.view", "block.view > locked.view"],
  ["hotstuff", "unlocks at a timeout", "enter(next + 1);", "enter(next + 1); locked = GENESIS;"],
  ["hotstuff", "commits across gaps", THREE_CHAIN, "true"],
  ["hotstuff", "checks only the newer link", THREE_CHAIN, "one.view === two.view + 1"],
  ["hotstuff", "checks only the older link", THREE_CHAIN, "two.view === three.view + 1"],
  ["hotstuff", "counts a voter twice", "ids.add(from)", "ids.add(ids.size)"],
  ["tendermint", "never locks", "locked = proposal;", ""],
  ["tendermint", "decides on prevotes", '"PRECOMMIT", proposal.view', '"PREVOTE", proposal.view'],
  ["tendermint", "decides on any precommits", "proposal.view, proposal.value", 'proposal.view, "any"'],
  ["tendermint", "trusts the valid view", ' && hasQuorum("PREVOTE", validView, value)', ""],
  ["tendermint", "unlocks for an older quorum", "locked.view <= validView", "validView > 0"],
  ["tendermint", "unlocks when it votes nil", "step = type;", 'step = type; if (value === "nil") locked = undefined;'],
  ["tendermint", "locks on any prevotes", '"PREVOTE", view, value', '"PREVOTE", view, "any"'],
  ["simplex", "finalizes after its timeout", "if (timedOutView !== view) ", ""],
  ["simplex", "ignores the views between", "!skipped.has(between)", "false"],
  ["simplex", "overlooks one view between", "parent.view + 1;", "parent.view + 2;"],
  ["simplex", "accepts an unnotarized parent", " && notarized.get(parent.view) === parent", ""],
  ["simplex", "votes twice", "votedView < view", '!voters("VOTE", view, proposal.value).has(host.id)'],
  ["simplex", "finalizes on 2f votes", "at).size >= quorum", "at).size >= quorum - 1"],
  ["simplex", "skips on f + 1 votes", "(from).size >= quorum", '(from).size >= (type === "SKIP" ? 2 : quorum)'],
  ["simplex", "commits the proposal", "commit(notarized.get(at))", "commit(proposals.get(at))"],
];

export function sourceWith([sketch, , correct, wrong]: Bug): string {
  const source = readFileSync(new URL(`../../../apps/docs/examples/sketches/${sketch}.ts`, import.meta.url), "utf8");
  if (!source.includes(correct)) throw new RangeError(`${sketch} no longer contains ${correct}`);
  return source.replace(correct, wrong);
}
