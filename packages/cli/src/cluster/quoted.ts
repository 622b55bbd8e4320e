/** Returns a path as one word of a command that a user can paste into a shell. */
export const quoted = (path: string): string =>
  /^[\w./:@-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;
