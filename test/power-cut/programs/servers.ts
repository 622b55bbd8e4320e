/** Opens the mirror and the ledger's gateway in the same way before and after a cut. */
import { join } from "node:path";
import { follow, type Mirror } from "narses";
import { withConnection } from "../../../apps/ledger/src/cli/connection.ts";
import { startGateway } from "../../../apps/ledger/src/gateway/server.ts";
import { app } from "./app.ts";

export function openMirror(cluster: string, dir: string, onSeq?: (seq: number) => void): Promise<Mirror> {
  const report = ({ seq }: { readonly seq: number }): void => onSeq?.(seq);
  const files = { cluster: join(cluster, "cluster.json"), key: join(cluster, "admin.key") };
  return follow({ ...files, app, dir, onBlock: report, onReset: report });
}

export const LEDGER_TOKEN = "the-token-of-the-test";
const tokens = { roleOf: (token: string) => (token === LEDGER_TOKEN ? ("reader" as const) : undefined) };

/** Does what `narses-ledger serve` does, without building the explorer's page. */
export function withLedgerGateway(cluster: string, state: string, use: (url: string) => Promise<void>): Promise<void> {
  return withConnection({ dir: cluster, timeout: 120 }, { anonymous: true }, async (connection) => {
    const options = { host: "127.0.0.1", port: 0, tokens, state, blocks: 5, site: new Map(), note: () => undefined };
    const gateway = await startGateway(connection, options);
    await use(gateway.url).finally(() => gateway.close());
  });
}
