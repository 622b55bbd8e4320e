/** Lets a file's text be freed while parts of it are still in use. */

/** V8 copies a shorter substring. A longer one points into its source, and keeps all of that alive. */
const SLICED_LENGTH_MIN = 13;

/** Returns an equal string that does not point into the file's text. */
export const detached = (text: string): string =>
  text.length < SLICED_LENGTH_MIN ? text : (JSON.parse(JSON.stringify(text)) as string);
