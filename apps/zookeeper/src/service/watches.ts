/** The watches of all connections of a gateway. A watch belongs to its connection, and is not replicated. */
import { parentOf } from "../state-machine/paths.ts";
import { EVENT, type EventType } from "../state-machine/vocabulary.ts";

/** The most bytes that the watches of a gateway take. The connection that would exceed this is closed. */
const WATCH_BYTES_MAX: number = 512 << 20;
const WATCH_OVERHEAD_BYTES = 512;

/** The kinds of watches, as bits. */
export const WATCH = { DATA: 1, CHILDREN: 2, LASTING: 4, RECURSIVE: 8, ANY: 15 } as const;
const ONCE = WATCH.DATA | WATCH.CHILDREN;

/** The kinds that an event fires on its own path. */
const FIRES: Readonly<Record<EventType, number>> = {
  [EVENT.CREATED]: WATCH.DATA | WATCH.LASTING | WATCH.RECURSIVE,
  [EVENT.DATA_CHANGED]: WATCH.DATA | WATCH.LASTING | WATCH.RECURSIVE,
  [EVENT.DELETED]: WATCH.ANY,
  [EVENT.CHILDREN_CHANGED]: WATCH.CHILDREN | WATCH.LASTING,
};

/** A character takes up to two bytes. */
export const bytesOfWatch = (path: string): number => WATCH_OVERHEAD_BYTES + 2 * path.length;

export class Watches<Watcher> {
  /** The kinds of watches that each watcher has on each path. */
  readonly #byPath = new Map<string, Map<Watcher, number>>();
  readonly #byWatcher = new Map<Watcher, Set<string>>();
  #bytes = 0;
  #recursive = 0;
  #count = 0;

  get counts(): { readonly watches: number; readonly paths: number; readonly watchers: number } {
    return { watches: this.#count, paths: this.#byPath.size, watchers: this.#byWatcher.size };
  }

  /** @throws RangeError if the gateway has no room for another watch. */
  add(watcher: Watcher, path: string, kind: number): void {
    const kinds = this.#kindsOf(watcher, path);
    if (kinds === 0 && this.#bytes + bytesOfWatch(path) > WATCH_BYTES_MAX)
      throw new RangeError(`the gateway already holds ${this.#count} watches, and has no room for another`);
    this.#set(watcher, path, kinds | kind);
  }

  has(watcher: Watcher, path: string, kinds: number): boolean {
    return (this.#kindsOf(watcher, path) & kinds) !== 0;
  }

  paths(): Iterable<string> {
    return this.#byPath.keys();
  }

  hasAnyOn(path: string, kinds: number): boolean {
    for (const own of this.#byPath.get(path)?.values() ?? []) if ((own & kinds) !== 0) return true;
    return false;
  }

  remove(watcher: Watcher, path: string, kinds: number): void {
    this.#set(watcher, path, this.#kindsOf(watcher, path) & ~kinds);
  }

  removeAll(watcher: Watcher): void {
    for (const path of this.#byWatcher.get(watcher) ?? []) this.#set(watcher, path, 0);
  }

  /** Returns each watcher that gets the event, once, and removes the watches that fire only once. */
  fire(event: EventType, path: string): ReadonlySet<Watcher> {
    const fired = new Set<Watcher>();
    for (const [watcher, kinds] of this.#byPath.get(path) ?? []) {
      if ((kinds & FIRES[event]) === 0) continue;
      fired.add(watcher);
      this.remove(watcher, path, FIRES[event] & ONCE);
    }
    if (this.#recursive === 0 || event === EVENT.CHILDREN_CHANGED) return fired;
    for (let above = path; above !== "/";) {
      above = parentOf(above);
      for (const [watcher, kinds] of this.#byPath.get(above) ?? [])
        if ((kinds & WATCH.RECURSIVE) !== 0) fired.add(watcher);
    }
    return fired;
  }

  #kindsOf(watcher: Watcher, path: string): number {
    return this.#byPath.get(path)?.get(watcher) ?? 0;
  }

  #set(watcher: Watcher, path: string, kinds: number): void {
    const old = this.#kindsOf(watcher, path);
    if (kinds === old) return;
    const added = Number(kinds !== 0) - Number(old !== 0);
    this.#count += added;
    this.#bytes += added * bytesOfWatch(path);
    this.#recursive += (kinds & WATCH.RECURSIVE) - (old & WATCH.RECURSIVE);
    const watchers = this.#byPath.get(path) ?? new Map<Watcher, number>();
    const paths = this.#byWatcher.get(watcher) ?? new Set<string>();
    if (kinds !== 0) {
      this.#byPath.set(path, watchers.set(watcher, kinds));
      this.#byWatcher.set(watcher, paths.add(path));
      return;
    }
    watchers.delete(watcher);
    paths.delete(path);
    if (watchers.size === 0) this.#byPath.delete(path);
    if (paths.size === 0) this.#byWatcher.delete(watcher);
  }
}
