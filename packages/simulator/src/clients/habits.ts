/**
 * The ways in which a client can misbehave, called habits. Each has a coverage counter, and a row in
 * packages/simulator/test/simulator-faults.md.
 */

export const HABITS = [
  "two-bundles",
  "partial",
  "never-acks",
  "flood",
  "far-ahead",
  "old-sessions",
  "bad-keys",
  "largest",
  "malformed",
  "calls",
] as const;
export type Habit = (typeof HABITS)[number];

/** The habits that need frames, sessions or control calls, which only whole replicas have. */
const BYTES_ONLY: ReadonlySet<Habit> = new Set<Habit>([
  "far-ahead",
  "old-sessions",
  "bad-keys",
  "largest",
  "malformed",
  "calls",
]);
export const needsBytes = (habit: Habit): boolean => BYTES_ONLY.has(habit);

/** Returns whether a client with this habit is at worst careless. Such a client must get correct answers. */
export const isServed = (habit: Habit | undefined): boolean =>
  habit === undefined || habit === "partial" || habit === "never-acks";

export const habitId = (habit: Habit): string => `client: ${habit}`;
