/** Checks paths, and gives each node a name under which the children of one parent are neighbours. */
import { createHash } from "node:crypto";
import type { NameRange } from "@narses/coordination/machine";

/** A longer path fails with "bad arguments". All replicas must use the same value. */
export const PATH_LENGTH_MAX = 16_384;
/** A parent's path or a child's name with more bytes is stored under its hash. All replicas must use the same value. */
const PLAIN_BYTES_MAX = 200;

/** ZooKeeper forbids control characters, surrogates, most private characters, and the last sixteen of the plane. */
const FORBIDDEN = /[^\u0020-\u007e\u00a0-\ud7ff\uf900-\uffef]/;
const EMPTY_OR_RELATIVE_NAME = /\/\.{0,2}(?:\/|$)/;

export const isValidPath = (path: string): boolean =>
  path === "/" ||
  (path.startsWith("/") &&
    path.length <= PATH_LENGTH_MAX &&
    !FORBIDDEN.test(path) &&
    !EMPTY_OR_RELATIVE_NAME.test(path));

/** Returns the parent of a path that contains a slash. The root counts as its own parent. */
export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf("/")) || "/";
export const childOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);
export const joined = (parent: string, child: string): string => (parent === "/" ? `/${child}` : `${parent}/${child}`);

export const hashOf = (text: string): string => createHash("sha256").update(text).digest("hex");

/** No valid path has this character, so it marks a hash. */
const HASHED = "\u0001";
const shortened = (text: string): string => (Buffer.byteLength(text) <= PLAIN_BYTES_MAX ? text : HASHED + hashOf(text));

/** Returns the stored name of a valid path. The root has the only name without a zero. */
export const nameOf = (path: string): string =>
  path === "/" ? "/" : `${shortened(parentOf(path))}\0${shortened(childOf(path))}`;

/** Returns the range that holds only the name of a valid path. */
export function ownRange(path: string): NameRange {
  const name = nameOf(path);
  return { from: name, to: `${name}\0` };
}

/** Returns the names below the children of a path, except those in `HASHED_PARENTS`. */
export function deeperRange(path: string): NameRange {
  const top = path === "/" ? "" : shortened(path);
  return { from: `${top}/`, to: `${top}0` };
}

/** The names that do not show where their nodes are. */
export const HASHED_PARENTS: NameRange = { from: HASHED, to: "\u0002" };

export function childrenRange(path: string): NameRange {
  const parent = shortened(path);
  return { from: `${parent}\0`, to: `${parent}\u0001` };
}

/** Returns the child's own name from a stored name, unless that holds only its hash. */
export function childIn(name: string): string | undefined {
  const child = name.slice(name.indexOf("\0") + 1);
  return child.startsWith(HASHED) ? undefined : child;
}
