/** Finds the key with which a command reads a cluster that restricts reading, and checks that the cluster admits it. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { NarsesError } from "@narses/core";
import type { AppClient } from "@narses/client";
import type { LoadedKey } from "@narses/admin";
import { CommandError, EXIT } from "./failure.ts";
import { peekAtHome } from "./locations.ts";
import { keyPath, readPassphrase, type ClientFlags } from "./options.ts";

/** A replica that denies the key may be behind or Byzantine, so the others get this long to connect and admit it. */
const DENIAL_PATIENCE_MS = 1_500;
const PROBE_MS = 500;
const POLL_MS = 100;

/** Takes --key, or else the admin.key in --dir, or else the replica.key there. @throws NarsesError, CommandError. */
export async function loadReaderKey(flags: ClientFlags): Promise<LoadedKey> {
  const candidates = [keyPath(flags), join(flags.dir ?? ".", "replica.key")];
  const path = flags.key ?? candidates.find((candidate) => existsSync(candidate));
  if (path === undefined) {
    const problem = `this cluster answers only known keys, and there is no ${keyPath(flags)}`;
    const advice = "pass a client's key with --key FILE, or the home of a replica with --dir HOME";
    throw new CommandError("KEY_INVALID", EXIT.setup, `${problem}; ${advice}`, { field: "key", path: keyPath(flags) });
  }
  const { loadKey } = await import("@narses/admin");
  return loadKey(path, readPassphrase(flags.passphraseFile));
}

/** Returns the replica's key if --dir is a home, no --key is given, and this user can open that key. */
export async function replicaKeyIn(flags: ClientFlags): Promise<LoadedKey | undefined> {
  if (flags.key !== undefined) return undefined;
  return loadReaderKey({ ...flags, key: peekAtHome(flags.dir ?? ".").key }).catch(() => undefined);
}

/**
 * Leaves every other failure to the command.
 * @throws NarsesError ACCESS_DENIED or READ_DENIED when some replicas deny the key and none admits it.
 */
export async function requireReadAccess(client: AppClient, publicKey: string): Promise<void> {
  const { accessDenied, denialOf, explainReadDenial, READ_DENIED, refusalCodeOf } = await import("@narses/client");
  const isReadDenial = (error: unknown): boolean => refusalCodeOf(error) === READ_DENIED;
  const isDenial = (error: unknown): boolean =>
    denialOf(error) !== undefined || (error instanceof NarsesError && error.code === "ACCESS_DENIED");
  const probe = (replica: number): Promise<unknown> => client.call(replica, "status", {}, { timeoutMs: PROBE_MS });
  const untilMs = Date.now() + DENIAL_PATIENCE_MS;
  let errors: readonly unknown[];
  do {
    errors = await Promise.any(client.status().connected.map(probe)).then(
      () => [],
      (failure: AggregateError) => failure.errors as unknown[],
    );
    if (!errors.some((error) => isDenial(error) || isReadDenial(error))) return;
    await delay(POLL_MS);
  } while (Date.now() < untilMs);
  const { cluster } = client.epochs.current;
  if (errors.some(isReadDenial))
    throw new NarsesError(READ_DENIED, explainReadDenial(cluster, publicKey), { publicKey });
  throw accessDenied(cluster, publicKey);
}
