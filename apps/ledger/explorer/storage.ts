/** The browser's storage as a source of signals, so that every tab shows what any of them has stored. */
import { signal } from "@preact/signals";

const changes = signal(0);
// The browser announces only the changes of other tabs.
addEventListener("storage", () => changes.value++);

export function stored(name: string): string | undefined {
  void changes.value;
  return localStorage.getItem(name) ?? undefined;
}

/** Deletes the entry if `text` is undefined. @throws DOMException if the storage is full. */
export function store(name: string, text: string | undefined): void {
  if (text === undefined) localStorage.removeItem(name);
  else localStorage.setItem(name, text);
  changes.value = changes.peek() + 1;
}
