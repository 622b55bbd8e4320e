/** `serve` runs the HTTP gateway of any application until it receives a signal. */
import { once } from "node:events";
import { join } from "node:path";
import { Epochs, type AppClient } from "@narses/client";
import { toHex, type Application, type SigningKey } from "@narses/core";
import type { ClosingSigner, KeyedTokens, KeyJournal, MirrorGatewayOptions } from "@narses/gateway";
import type { Command } from "commander";
import { loadClientKey, openWithKey, withConnection, type Connection, type Opening } from "../connection.ts";
import type { CommandContext, Runner } from "../context.ts";
import { usage } from "../failure.ts";
import type { KeptMirror } from "../gateway-mirror.ts";
import { addListenOptions, readListenOptions, type ListenFlags } from "../listen-options.ts";
import { readCluster } from "../locations.ts";
import { addClusterOptions, examples, integerOption, originList, type ClientFlags } from "../options.ts";
import { addAppOption, appExample, appOf, type AppFlags, type Product } from "../product.ts";

interface ServeFlags extends ClientFlags, AppFlags, ListenFlags {
  readonly behindProxy?: boolean;
  readonly allowOrigin?: readonly string[];
  readonly rate?: number;
  readonly state?: string;
  readonly forwardOnly?: boolean;
  readonly mirror?: boolean;
}

/** Each connection of the gateway may wait for a forwarded bundle, or for a call to every replica. */
const CALLS_MAX = 4_096;

/** Returns the key of a token, unless the gateway signs for it with its own. */
type KeyOf = (token: string) => SigningKey | undefined;

interface Signing {
  readonly flags: ServeFlags;
  readonly opening: Opening;
  readonly journal: KeyJournal | undefined;
  readonly keyOf: KeyOf;
  readonly tokens: KeyedTokens | undefined;
}

/** Loads the keys of all tokens now, so that a bad key file stops the start. */
async function keysOf(connection: Connection, flags: ServeFlags, tokens: KeyedTokens | undefined): Promise<KeyOf> {
  const keys = new Map<string | undefined, SigningKey>();
  for (const file of tokens?.keyFiles ?? []) {
    const key = await loadClientKey({ ...flags, key: file });
    if (toHex(key.publicKey) !== connection.publicKey) keys.set(file, key);
  }
  const { requireUsers } = await import("@narses/gateway");
  if (tokens !== undefined) requireUsers(tokens, (file) => toHex((keys.get(file) ?? connection.key).publicKey));
  return (token) => keys.get(tokens?.keyFileOf(token));
}

async function mirrorOf({ epochs }: Connection, flags: ServeFlags, opening: Opening, dir: string): Promise<KeptMirror> {
  const { keepMirror } = await import("../gateway-mirror.ts");
  const connect = async (signal: AbortSignal): Promise<AppClient> =>
    (await openWithKey(flags, { ...opening, signal, cluster: epochs.file }, undefined)).client as AppClient;
  return keepMirror({ app: opening.app as Application, dir, connect, note: (text) => opening.note?.(text) });
}

async function signerOf(connection: Connection, signing: Signing): Promise<ClosingSigner> {
  const { flags, opening, journal, keyOf, tokens } = signing;
  const parts = { app: opening.app, journal, userOf: (token = "") => tokens?.userOf(token) };
  const { awaitQuorum, createSigner, createSignerPool } = await import("@narses/gateway");
  return createSignerPool({
    shared: createSigner(connection, parts),
    keyOf,
    async open(key) {
      await awaitQuorum(connection);
      const own = await openWithKey(flags, { ...opening, cluster: connection.epochs.file }, key);
      return { ...createSigner(own, { ...parts, isOfToken: true }), close: () => own.close() };
    },
  });
}

const NO_TOKENS: KeyedTokens = {
  roleOf: () => undefined,
  keyFiles: new Set(),
  keyFileOf: () => undefined,
  userOf: () => undefined,
  writers: [],
};

/** Opening the connection reports a cluster file that cannot be read. */
const admitsByParty = (flags: ServeFlags): Promise<boolean> =>
  readCluster(flags)
    .then((file) => new Epochs(file).current.cluster.parameters.admitsByParty === true)
    .catch(() => false);

async function serve({ output, signal }: CommandContext, flags: ServeFlags, product: Product): Promise<undefined> {
  const { checkExposure, KeyJournal, readTokenFile } = await import("@narses/gateway");
  const { startGateway } = await import("@narses/gateway");
  const { behindProxy, rate, forwardOnly = false } = flags;
  const { note } = output;
  const { tokens: tokenFile, ...address } = flags;
  const given = tokenFile === undefined ? undefined : readTokenFile(tokenFile, { withKeys: true });
  const isByParty = await admitsByParty(flags);
  if (isByParty && flags.mirror !== true)
    throw usage("this cluster admits by party, and only a mirror can check the keys; add --mirror and --app", "mirror");
  if (!isByParty && given === undefined && !forwardOnly && flags.allowOrigin !== undefined)
    note(
      "warning: every page of the allowed origins can submit with the gateway's key; add --forward-only or --tokens",
    );
  // Pages need no token among parties. The empty list keeps the gateway closed if the cluster gives that choice up.
  const tokens = given ?? (isByParty ? NO_TOKENS : undefined);
  const listening = {
    ...readListenOptions(address),
    tokens,
    behindProxy,
    allowedOrigins: flags.allowOrigin ?? [],
    rate: rate === undefined ? undefined : { perSecond: rate, burst: 4 * rate },
  };
  checkExposure(listening);
  const app = await appOf(product, flags);
  if (flags.mirror === true && app === undefined)
    throw usage("a mirror runs the application's rules; add --app with their folder", "mirror");
  const opening = { signal, note, app, anonymous: forwardOnly, isLasting: true, limits: { calls: CALLS_MAX } };
  await withConnection(flags, opening, async (connection) => {
    const { clusterId } = connection.epochs;
    const state = flags.state ?? join(flags.dir ?? ".", "gateway");
    const journal = forwardOnly ? undefined : await KeyJournal.open(state, clusterId, note);
    let mirror: KeptMirror | undefined;
    try {
      const keyOf = await keysOf(connection, flags, forwardOnly ? undefined : tokens);
      const signer = forwardOnly ? undefined : await signerOf(connection, { flags, opening, journal, keyOf, tokens });
      // A restored cluster has another id, and must not find the state of the lost one.
      const directory = join(state, `mirror-${clusterId.slice(0, 16)}`);
      mirror = flags.mirror === true ? await mirrorOf(connection, flags, opening, directory) : undefined;
      const callerOf = (token = ""): Promise<Uint8Array | undefined> =>
        Promise.resolve(signer && (keyOf(token) ?? connection.key).publicKey);
      const ownMirror = mirror && { ...mirror, callerOf };
      const options: MirrorGatewayOptions = { ...listening, note, signer, ownMirror, connection: () => connection };
      const gateway = await startGateway(options);
      const aborted = signal.aborted ? Promise.resolve() : once(signal, "abort");
      await Promise.race([mirror?.tried, aborted]);
      const { url } = gateway;
      output.result(
        { ready: true, url, clusterId },
        `ready ${url} (cluster ${clusterId}); ${url}/openapi.json lists the routes`,
      );
      await aborted;
      await gateway.close();
      await signer?.close();
    } finally {
      await mirror?.close();
      await journal?.close();
    }
  });
  return undefined;
}

export function registerServe(program: Command, runner: Runner, product: Product): void {
  const { name, directory } = product;
  const command = program
    .command("serve")
    .description("run an HTTP gateway, through which programs in any language submit, query and follow events");
  addListenOptions(addClusterOptions(command, { signs: true }), 7_070)
    .option("--behind-proxy", "declare that a proxy in front of the gateway terminates TLS")
    .option("--allow-origin <ORIGIN>", "let the pages of this origin use the gateway; may be repeated", originList)
    .option("--rate <N>", "requests a second for each address; an ordered one counts five", integerOption(5, 1_000_000))
    .option("--mirror", "keep a copy of the state, and answer reads and live questions from it without writing blocks")
    .option("--state <DIR>", "directory for the mirror and the gateway's other files (default: DIR/gateway)")
    .option("--forward-only", "sign nothing: leave out /submit and /query, and forward only what clients have signed");
  addAppOption(command, product, false);
  runner.run(
    examples(command, [
      `${name} serve --dir ${directory}${appExample(product)} --mirror`,
      `curl -H 'content-type: application/json' -H 'idempotency-key: 1' -d '{"type": "add", "amount": 5}' http://127.0.0.1:7070/submit`,
      "curl -N 'http://127.0.0.1:7070/events?from=1'",
    ]),
    (context, _args, flags: ServeFlags) => serve(context, flags, product),
    { isServer: true },
  );
}
