/** Runs a gateway in front of a stage's replicas, and the process of its users. Both come from the stage's checkout. */
import { join } from "node:path";
import { freePorts } from "@narses/cli";
import type { Homes } from "./homes.ts";
import { Child } from "./ipc.ts";
import type { UsersRequest } from "./load-spec.ts";
import { profiling } from "./program.ts";
import { ROOT, scriptOf, type Variant } from "./variant.ts";

/** Half of the users wait for an answer at any time. */
export const USERS_PER_CLIENT = 2;

export interface WebUsers {
  readonly gateway: Child;
  readonly users: Child;
}

export async function startWebUsers(homes: Homes, clients: number, variant: Variant = {}): Promise<WebUsers> {
  const { directory, cluster } = homes;
  const program = join(directory, "users.mjs");
  const { bundleWith } = await import("./bundle.ts");
  await bundleWith(variant.checkout ?? ROOT, new URL("./users-process.ts", import.meta.url), program);
  const port = await freePorts(1);
  const serve = ["serve", "--dir", directory, "--forward-only", "--port", String(port)];
  const gateway = new Child({ name: "gateway", args: [...profiling(), scriptOf("narses", variant), ...serve] });
  const users = new Child({ name: "users", args: [...profiling(), program] });
  try {
    await Promise.all([gateway.printed(/^ready/m), users.ready]);
    const url = `http://127.0.0.1:${port}`;
    await users.call("open", { url, cluster, clients, usersPerClient: USERS_PER_CLIENT } satisfies UsersRequest);
    return { gateway, users };
  } catch (error) {
    await stopWebUsers({ gateway, users });
    throw error;
  }
}

export async function stopWebUsers({ gateway, users }: WebUsers): Promise<void> {
  await users.end();
  await gateway.kill("SIGTERM");
}
