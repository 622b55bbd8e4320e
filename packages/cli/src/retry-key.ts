/** Gives a command's operation an idempotency key, so that the user can repeat the command when its outcome is unknown. */
import { randomBytes } from "node:crypto";
import { InvalidArgumentError } from "commander";
import { CommandError, EXIT, failureOf } from "./failure.ts";
import type { Output } from "./output.ts";

const KEY_LENGTH_MAX = 255;

export function retryKeyOption(text: string): string {
  if (text.length > 0 && text.length <= KEY_LENGTH_MAX) return text;
  throw new InvalidArgumentError(`It must have 1 to ${KEY_LENGTH_MAX} characters.`);
}

export const newRetryKey = (): string => `cli.${randomBytes(12).toString("hex")}`;

/**
 * Sends an operation that carries `idempotencyKey`. Unless the user has chosen the key, this prints it first, because a
 * process that is killed can print nothing. An error that leaves the outcome unknown names the key too.
 */
export async function withRetryKey<T>(
  output: Output,
  { idempotencyKey, isChosen }: { readonly idempotencyKey: string; readonly isChosen: boolean },
  send: () => Promise<T>,
): Promise<T> {
  const retry = `run the same command with --idempotency-key ${idempotencyKey}, which cannot execute twice`;
  if (!isChosen) output.note(output.styleNote("dim", `If no result follows, ${retry}.`));
  try {
    return await send();
  } catch (error) {
    const { code, message, exit, data } = failureOf(error);
    if (exit !== EXIT.unreachable && exit !== EXIT.interrupted) throw error;
    const text = `${message}; the operation may or may not have been applied. To find out, ${retry}`;
    throw new CommandError(code, exit, text, { ...data, idempotencyKey });
  }
}
