/** Lets the guard and the build hear what a sealed rules file does. Such a file needs no traps, because it has its own globals. */

export interface Listener {
  /** Hears of a forbidden call, even if the rules catch its error. */
  readonly note: (api: string, why: string) => void;
  /** Decides whether a line of the log is written. */
  readonly print: (write: () => unknown) => unknown;
}

let listener: Listener | undefined;

export const noteForbidden = (api: string, why: string): void => listener?.note(api, why);

export const printing = (write: () => unknown): void => void (listener === undefined ? write() : listener.print(write));

export function listening<T>(own: Listener, run: () => T): T {
  const before = listener;
  listener = own;
  try {
    return run();
  } finally {
    listener = before;
  }
}
