/** Words the errors for a field of the cluster file. */
import { NarsesError } from "../errors/errors.ts";

export function invalid(field: string, problem: string): NarsesError {
  return new NarsesError("CONFIG_INVALID", `cluster file: ${field} ${problem}`, { field });
}

export function range(field: string, value: number, min: number, max: number, or = ""): void {
  if (!Number.isSafeInteger(value) || value < min || value > max)
    throw invalid(field, `must be an integer from ${min} to ${max}${or}, got ${value}`);
}

/** The advice for a field or a version that this release does not know. */
export const IF_NEWER = "if a newer release wrote the file, upgrade Narses";
