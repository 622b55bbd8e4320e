/** Lets a guarded state machine log. Logging changes no result, although a console reads the clock and the environment. */

/** Calls `run`, and passes each of its attempts to log to `print`. */
export function withLogging<T>(print: (write: () => unknown) => unknown, run: () => T): T {
  const methods = Object.keys(console).filter((name) => /^[a-z]/.test(name));
  const targets: readonly (readonly [object, string])[] = [
    ...methods.map((name) => [console, name] as const),
    [process.stdout, "write"],
    [process.stderr, "write"],
  ];
  let isOver = false;
  const undo = targets.map(([owner, key]) => {
    const real: unknown = Reflect.get(owner, key);
    if (typeof real !== "function") return undefined;
    const isOwn = Object.hasOwn(owner, key);
    Reflect.set(owner, key, (...args: readonly unknown[]) => {
      const write = (): unknown => Reflect.apply(real, owner, args);
      return isOver ? write() : print(write); // A module may have kept this function.
    });
    return () => (isOwn ? Reflect.set(owner, key, real) : Reflect.deleteProperty(owner, key));
  });
  try {
    return run();
  } finally {
    isOver = true;
    for (const restore of undo) restore?.();
  }
}

export const silently = <T>(run: () => T): T => withLogging(() => undefined, run);
