/**
 * Divides a limited room among callers. One caller may use all of it while nobody else asks. Once it is full, a caller
 * who has less displaces the one who has most, so no caller can keep the others out.
 */

/** The names of a caller, from the one that is hardest to get to the easiest: its token, its address and its key. */
export type Caller = readonly string[];

interface Place {
  readonly caller: Caller;
  readonly size: number;
  readonly displace: () => void;
}

interface Group {
  size: number;
  readonly places: Place[];
}

function groupsOf(places: Iterable<Place>, level: number): ReadonlyMap<string | undefined, Group> {
  const groups = new Map<string | undefined, Group>();
  for (const place of places) {
    const group = groups.get(place.caller[level]) ?? { size: 0, places: [] };
    groups.set(place.caller[level], group);
    group.size += place.size;
    group.places.push(place);
  }
  return groups;
}

const largestOf = (groups: Iterable<Group>): Group =>
  [...groups].reduce((largest, group) => (group.size > largest.size ? group : largest), { size: 0, places: [] });

/** Returns the newest place of the caller who has most among these places. */
function newestOfLargest(places: readonly Place[], level: number): Place | undefined {
  if (places.every(({ caller }) => caller.length <= level)) return places.at(-1);
  return newestOfLargest(largestOf(groupsOf(places, level).values()).places, level + 1);
}

/** The displaced caller keeps at least as much as the newcomer gets, so two callers never displace each other in turn. */
function victimFor(newcomer: Place, places: Iterable<Place>, level = 0): Place | undefined {
  if (level >= newcomer.caller.length) return undefined;
  const groups = groupsOf(places, level);
  const [largest, own] = [largestOf(groups.values()), groups.get(newcomer.caller[level])];
  const victim = newestOfLargest(largest.places, level + 1);
  if (victim !== undefined && largest.size - victim.size >= (own?.size ?? 0) + newcomer.size) return victim;
  return victimFor(newcomer, own?.places ?? [], level + 1);
}

export class FairShare {
  readonly #places = new Set<Place>();
  #free: number;

  constructor(capacity: number) {
    this.#free = capacity;
  }

  hasRoomFor(size: number): boolean {
    return this.#free >= size;
  }

  /** Returns the function that gives the place back, or undefined if the caller has its share already. */
  take(caller: Caller, size: number, displace: () => void): (() => void) | undefined {
    const place = { caller, size, displace };
    while (!this.hasRoomFor(size)) {
      const victim = victimFor(place, this.#places);
      if (victim === undefined) return undefined;
      this.#release(victim);
      victim.displace();
    }
    this.#places.add(place);
    this.#free -= size;
    return () => this.#release(place);
  }

  #release(place: Place): void {
    if (this.#places.delete(place)) this.#free += place.size;
  }
}
