/** Lists the leases by the time at which their timer must look at them. A renewal leaves these lists alone. */
import type { AppStore, OrderedReader } from "@narses/core";
import { namesIn, sortable } from "./byte-keys.ts";
import { LANE_DIGITS } from "./lanes.ts";

/** The beginning of all lists. */
export const LISTS = "lease-due";
/** The list of the leases that have no lane. */
export const COMMON_LIST = "lease-due/";
const LANE_LISTS = "lease-due-in/";
const DEADLINE_DIGITS = 12;
const TURN_KEY = "lease-turn";

export interface DueLease {
  readonly id: string;
  readonly list: string;
  readonly key: string;
}

export function dueKey(id: string, { listedAt, lane }: { readonly listedAt: number; readonly lane?: string }): string {
  const list = lane === undefined ? COMMON_LIST : `${LANE_LISTS}${lane}/`;
  return list + sortable(listedAt, DEADLINE_DIGITS) + id;
}

export function* dueIn(store: OrderedReader, list: string, now: number): Generator<DueLease, void, undefined> {
  for (const entry of namesIn(store, list, { from: "", to: sortable(now + 1, DEADLINE_DIGITS) }))
    yield { id: entry.slice(DEADLINE_DIGITS), list, key: list + entry };
}

/** Returns all lists in the order of their names. */
function listsIn(store: OrderedReader): string[] {
  const lists: string[] = [];
  for (let from = LANE_LISTS; ;) {
    const [key] = store.keys({ from, to: COMMON_LIST, limit: 1 });
    if (key === undefined) return [...lists, COMMON_LIST];
    const name = key.slice(0, LANE_LISTS.length + LANE_DIGITS);
    lists.push(`${name}/`);
    from = `${name}0`;
  }
}

/** Takes one due lease from each list in turn, so that no number of one party's leases holds up those of another. */
export function* dueInTurns(store: OrderedReader, now: number): Generator<DueLease, void, undefined> {
  const first = (store.get(TURN_KEY) ?? "") as string;
  const lists = listsIn(store);
  const inOrder = [...lists.filter((list) => list >= first), ...lists.filter((list) => list < first)];
  const turns = inOrder.map((list) => dueIn(store, list, now));
  for (let turn = turns.shift(); turn !== undefined; turn = turns.shift()) {
    const next = turn.next();
    if (next.done === true) continue;
    yield next.value;
    turns.push(turn);
  }
}

/** Makes the next round begin with the list of this lease. */
export const keepTurn = (store: AppStore, { list }: DueLease): void => store.put(TURN_KEY, list);

/** Makes the next round begin after the list of this lease. */
export const passTurn = (store: AppStore, { list }: DueLease): void => store.put(TURN_KEY, `${list}0`);

export const hasTurn = (store: OrderedReader, { list }: DueLease): boolean => store.get(TURN_KEY) === list;

/** Forgets the turn once no lease is due. */
export function endRound(store: AppStore): void {
  if (store.get(TURN_KEY) !== undefined) store.delete(TURN_KEY);
}
