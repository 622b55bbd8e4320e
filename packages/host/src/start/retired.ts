/** Keeps the process of a removed replica alive, for supervisors that restart whatever exits. */
import { once } from "node:events";
import type { Logger } from "@narses/core";
import { ProcessAdmin } from "../admin/process-admin.ts";
import { readHomeFiles } from "../home/home.ts";
import type { ReplicaOptions } from "./replica-options.ts";

/** The timer only keeps the process alive when it has no admin endpoint. */
const IDLE_MS = 2 ** 30;

/** Answers probes as a retired replica until the signal is aborted. It opens neither the key nor the data. */
export async function idleAsRetired(
  options: Pick<ReplicaOptions, "home" | "admin" | "adminTls" | "adminTokenFile">,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  const admin = new ProcessAdmin(await readHomeFiles(options.home, { mayBeRetired: true }), options, logger);
  admin.replica = "retired";
  await admin.open();
  logger.info({}, "this replica was removed from the cluster: its process idles until it is stopped");
  const timer = setInterval(() => undefined, IDLE_MS);
  if (!signal.aborted) await once(signal, "abort");
  clearInterval(timer);
  await admin.close();
}
