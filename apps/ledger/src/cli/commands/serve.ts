/** `serve` runs the HTTP gateway and the explorer page until it receives a signal. */
import { clusterIdOf } from "narses";
import {
  addClusterOptions,
  addTlsOptions,
  examples,
  integerOption,
  readTokens,
  tlsFilesOf,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Runner,
  type TlsFlags,
} from "narses/cli";
import { BLOCKS_REMEMBERED_MAX } from "../../gateway/history.ts";
import { startGateway } from "../../gateway/server.ts";
import { readSite } from "../../gateway/site.ts";
import { withConnection } from "../connection.ts";

interface ServeFlags extends ClientFlags, TlsFlags {
  readonly port: number;
  readonly host: string;
  readonly tokens?: string;
  readonly blocks: number;
}

const PORT_DEFAULT = 7_180;
const BLOCKS_DEFAULT = 5_000;

const stopped = (signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener("abort", () => resolve(), { once: true });
  });

async function serve(
  context: CommandContext,
  _args: readonly (string | undefined)[],
  flags: ServeFlags,
): Promise<undefined> {
  const { note } = context.output;
  const tokens = flags.tokens === undefined ? undefined : readTokens(flags.tokens);
  const tlsFiles = tlsFilesOf(flags);
  const site = await readSite();
  await withConnection(
    flags,
    { anonymous: true, replicasNeeded: 1, signal: context.signal, note },
    async (connection) => {
      const gateway = await startGateway(connection, { ...flags, tokens, tlsFiles, site, note });
      // The page checks the gateway's cluster file against the id in this URL. The terminal is a trusted source for it.
      const page = `${gateway.url}/#cluster=${clusterIdOf(connection.cluster)}`;
      context.output.result({ ready: true, url: gateway.url, page }, `ready ${page}`);
      try {
        await stopped(context.signal);
      } finally {
        await gateway.close();
      }
    },
  );
  return undefined;
}

export function addServe(command: Command, runner: Runner): void {
  addClusterOptions(command, { signs: true })
    .option("--port <PORT>", "port to listen on; 0 picks a free port", integerOption(0, 65_535), PORT_DEFAULT)
    .option("--host <HOST>", "address to listen on; any address other than loopback needs --tokens", "127.0.0.1")
    .option("--tokens <FILE>", "file of access tokens; each line has a role (reader or payer) and a token")
    .option(
      "--blocks <N>",
      "number of past blocks to load at start-up for lists, statements and search",
      integerOption(1, BLOCKS_REMEMBERED_MAX),
      BLOCKS_DEFAULT,
    );
  addTlsOptions(command);
  runner.run(
    examples(command, [
      "narses-ledger serve",
      "narses-ledger serve --port 8080 --host 0.0.0.0 --tokens gateway.tokens --tls-cert web.crt --tls-key web.key",
    ]),
    serve,
  );
}
