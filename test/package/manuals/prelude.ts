/** Supplies the names that fragments use without declaring them. */

/** Every fragment may use these names. They belong to the counter of its release's `narses new`. */
export const PRELUDE = `import * as narses from "narses";
import { app } from "./new/app.ts";

export const given = {
  app,
  cluster: await narses.loadCluster("cluster.json"),
  client: await narses.connect({ cluster: "cluster.json", key: "cluster/admin.key", app }),
  mirror: await narses.follow({ cluster: "cluster.json", app }),
};
Object.assign(globalThis, given);

declare global {
  const app: typeof given.app;
  const cluster: typeof given.cluster;
  const client: typeof given.client;
  const mirror: typeof given.mirror;
  const context: narses.OperationContext;
  const signatures: readonly Uint8Array[];
}`;
