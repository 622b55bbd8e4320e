/** Pairs an input with its expected verdict. */
import type { Input, Vector } from "../vector.ts";

export const accepted = (name: string, input: Input, proves?: unknown): Vector => ({
  name,
  input,
  valid: true,
  proves,
});

/** `name` starts with the label of the check, and a hyphen. */
export const refused = (name: string, input: Input, redundant?: string): Vector => ({
  name,
  input,
  valid: false,
  refusedBy: name.slice(0, name.indexOf("-")),
  ...(redundant !== undefined && { redundant }),
});
