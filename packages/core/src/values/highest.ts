/**
 * Returns the highest of the values, or `least` if none is higher. Use it for lists without a bound, because spreading
 * about 120,000 arguments into `Math.max` overflows the stack.
 */
export function highest(values: Iterable<number>, least: number): number {
  let found = least;
  for (const value of values) found = Math.max(found, value);
  return found;
}
