/**
 * The process of one demo replica. It is equivalent to `start --trace`, with a `Saboteur` on its transport that the
 * demo controls.
 */
import { join } from "node:path";
import { createFileLogger, loadHome } from "@narses/host";
import { createTransport } from "@narses/network";
import { codecOf, startReplica, tuneProcess } from "narses";
import { PRODUCT } from "../cli/product.ts";
import { LIES } from "../gateway/api.ts";
import { Saboteur } from "./saboteur.ts";

const [home = ""] = process.argv.slice(2);
const rejoin = process.argv.includes("--rejoin");
const { self, cluster, signingKey } = await loadHome(home);
const saboteur = new Saboteur({ self, cluster, key: signingKey, codec: codecOf(cluster) });
const [app] = await Promise.all([PRODUCT.loadApp?.()]);
if (app === undefined) throw new TypeError("the ledger program defines no state machine");
tuneProcess();
const replica = await startReplica({
  home,
  app: app(),
  rejoin,
  trace: true,
  logger: createFileLogger(join(home, "replica.log")),
  transport: (context) => saboteur.tap(createTransport(context)),
});

process.on("message", (order: { readonly lie?: unknown; readonly cutOff?: unknown }) => {
  saboteur.lie = LIES.find((lie) => lie === order.lie);
  saboteur.cutOff = order.cutOff === true;
});
const end = (): void => void replica.stop().then(() => process.exit(0));
for (const event of ["SIGTERM", "SIGINT", "disconnect"] as const) process.once(event, end);
void replica.stopped.then((error) => {
  if (error !== undefined) process.stderr.write(`${error.message}\n`);
  process.exit(error === undefined ? 0 : 1);
});
process.stdout.write(`ready replica ${self} pid ${process.pid}\n`);
