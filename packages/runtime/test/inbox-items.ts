import type { Inbox, Item } from "../src/intake/inbox.ts";

/** Takes the items of one turn without reading them. */
export function itemsOf(inbox: Inbox): Item[] {
  const items: Item[] = [];
  inbox.take((item) => items.push(item));
  return items;
}
