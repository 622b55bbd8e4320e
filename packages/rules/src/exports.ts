/** Reads what the module of an application exports. */
import type { StateMachine } from "@narses/core";

/** Returns whether a value is a state machine. The `apply` method that every function inherits does not count. */
export function isStateMachine(value: unknown): value is StateMachine {
  const apply: unknown = (value as Partial<StateMachine> | null | undefined)?.apply;
  return typeof apply === "function" && apply !== Function.prototype.apply;
}

/** Returns the genesis data of a cluster whose clients have these public keys. */
export const genesisFor = (genesis: unknown, keys: readonly string[]): unknown =>
  typeof genesis === "function" ? (genesis as (...keys: readonly string[]) => unknown)(...keys) : genesis;
