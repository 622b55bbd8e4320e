/** `serve` runs the HTTP gateway of any application until it receives a signal. */
import { once } from "node:events";
import { join } from "node:path";
import { Epochs, type AppClient } from "@narses/client";
import type { Application, ClusterConfig } from "@narses/core";
import {
  checkExposure,
  isLoopback,
  OwnToken,
  readTokenFile,
  strangersMayRead,
  strangersMaySubmit,
  tokenAdvice,
  type Gateway,
  type KeyedTokens,
  type MirrorGatewayOptions,
  type Tokens,
} from "@narses/gateway";
import type { Command } from "commander";
import { openWithKey, withConnection, type Connection, type Opening } from "../connection.ts";
import type { CommandContext, Runner } from "../context.ts";
import { usage } from "../failure.ts";
import type { KeptMirror } from "../gateway-mirror.ts";
import type { ServeSigner } from "../gateway-signer.ts";
import { addListenOptions, readListenOptions, type ListenFlags } from "../listen-options.ts";
import { readCluster } from "../locations.ts";
import { addClusterOptions, examples, integerOption, originList, type ClientFlags } from "../options.ts";
import { addAppOption, appExample, appOf, type AppFlags, type Product } from "../product.ts";
import { untilStopped } from "../until-stopped.ts";

interface ServeFlags extends ClientFlags, AppFlags, ListenFlags {
  readonly behindProxy?: boolean;
  readonly allowOrigin?: readonly string[];
  readonly rate?: number;
  readonly state?: string;
  readonly forwardOnly?: boolean;
  readonly mirror?: boolean;
  readonly inspect?: boolean;
}

/** Each connection of the gateway may wait for a forwarded bundle, or for a call to every replica. */
const CALLS_MAX = 4_096;

const NO_TOKENS: Tokens = { roleOf: () => undefined };

async function mirrorOf({ epochs }: Connection, flags: ServeFlags, opening: Opening, dir: string): Promise<KeptMirror> {
  const { keepMirror } = await import("../gateway-mirror.ts");
  const connect = async (signal: AbortSignal): Promise<AppClient> =>
    (await openWithKey(flags, { ...opening, signal, cluster: epochs.file }, undefined)).client as AppClient;
  const inspects = flags.inspect === true;
  return keepMirror({ app: opening.app as Application, dir, inspects, connect, note: (text) => opening.note?.(text) });
}

const isByParty = ({ parameters }: ClusterConfig): boolean => parameters.admitsByParty === true;

/** Opening the connection reports a cluster file that cannot be read. */
const admitsByParty = (flags: ServeFlags): Promise<boolean> =>
  readCluster(flags)
    .then((file) => isByParty(new Epochs(file).current.cluster))
    .catch(() => false);

const stateOf = (flags: ServeFlags): string => flags.state ?? join(flags.dir ?? ".", "gateway");

type Listening = Omit<MirrorGatewayOptions, "connection" | "note"> & {
  readonly given: KeyedTokens | undefined;
  readonly ownTokens: OwnToken | undefined;
};

async function listeningOf(flags: ServeFlags): Promise<Listening> {
  const { behindProxy = false, rate } = flags;
  const { tokens: tokenFile, ...address } = flags;
  const given = tokenFile === undefined ? undefined : readTokenFile(tokenFile, { withKeys: true });
  const hasParties = await admitsByParty(flags);
  if (hasParties && flags.mirror !== true)
    throw usage("this cluster admits by party, and only a mirror can check the keys; add --mirror and --app", "mirror");
  const place = readListenOptions(address);
  // The gateway prints its own token, so that token must not be of use from other machines.
  const isLocal = isLoopback(place.host) && !behindProxy;
  const ownTokens = given === undefined && isLocal ? new OwnToken(stateOf(flags)) : undefined;
  const listening = {
    ...place,
    // Pages need no token among parties. This list keeps the gateway closed if the cluster gives that choice up.
    tokens: given ?? (hasParties ? (ownTokens ?? NO_TOKENS) : undefined),
    behindProxy,
    allowedOrigins: flags.allowOrigin ?? [],
    rate: rate === undefined ? undefined : { perSecond: rate, burst: 4 * rate },
  };
  checkExposure(listening);
  return { ...listening, given, ownTokens };
}

/** A gateway that signs nothing can only show events and receipts for a token, and among parties not even those. */
const needsToken = (cluster: ClusterConfig, { forwardOnly }: ServeFlags): boolean =>
  forwardOnly === true ? !strangersMayRead(cluster) && !isByParty(cluster) : !strangersMaySubmit(cluster);

interface Running {
  readonly url: string;
  readonly connection: Connection;
  readonly ownTokens: OwnToken | undefined;
}

/** Prints the address, and a token as soon as callers need one. It resolves when the gateway must stop. */
async function announce({ output, signal }: CommandContext, flags: ServeFlags, running: Running): Promise<void> {
  const { url, connection, ownTokens } = running;
  const { epochs } = connection;
  const { clusterId } = epochs;
  const tokenIfNeeded = (): string | undefined =>
    needsToken(epochs.current.cluster, flags) ? ownTokens?.make(output.note) : undefined;
  const adviceOn = (token: string): string => tokenAdvice(token, `${url}/events?limit=10`);
  let token = tokenIfNeeded();
  const ready = `ready ${url} (cluster ${clusterId}); ${url}/openapi.json lists the routes`;
  output.result({ ready: true, url, clusterId, token }, token === undefined ? ready : `${ready}\n${adviceOn(token)}`);
  // A plan may close the cluster to strangers while the gateway runs.
  await untilStopped(connection, signal, () => {
    if (token !== undefined) return;
    token = tokenIfNeeded();
    if (token !== undefined) output.note(adviceOn(token));
  });
}

async function serve(context: CommandContext, flags: ServeFlags, product: Product): Promise<undefined> {
  const { KeyJournal, startGateway } = await import("@narses/gateway");
  const { signerOf } = await import("../gateway-signer.ts");
  const { signal } = context;
  const { note } = context.output;
  const { forwardOnly = false } = flags;
  const { given: tokens, ...listening } = await listeningOf(flags);
  const { ownTokens } = listening;
  const app = await appOf(product, flags);
  if (flags.mirror === true && app === undefined)
    throw usage("a mirror runs the application's rules; add --app with their folder", "mirror");
  if (flags.inspect === true && flags.mirror !== true)
    throw usage("the page /inspect shows what a mirror holds; add --mirror and --app", "inspect");
  const opening = { signal, note, app, anonymous: forwardOnly, isLasting: true, limits: { calls: CALLS_MAX } };
  await withConnection(flags, opening, async (connection) => {
    const { epochs } = connection;
    const state = stateOf(flags);
    const journal = forwardOnly ? undefined : await KeyJournal.open(state, epochs.clusterId, note);
    let mirror: KeptMirror | undefined;
    let signer: ServeSigner | undefined;
    let gateway: Gateway | undefined;
    try {
      signer = forwardOnly ? undefined : await signerOf(connection, { flags, opening, journal, tokens, ownTokens });
      // A restored cluster has another id, and must not find the state of the lost one.
      const directory = join(state, `mirror-${epochs.clusterId.slice(0, 16)}`);
      mirror = flags.mirror === true ? await mirrorOf(connection, flags, opening, directory) : undefined;
      const callerOf = (token?: string): Promise<Uint8Array | undefined> => Promise.resolve(signer?.publicKeyOf(token));
      const ownMirror = mirror && { ...mirror, callerOf };
      const options: MirrorGatewayOptions = { ...listening, note, signer, ownMirror, connection: () => connection };
      gateway = await startGateway(options);
      await Promise.race([mirror?.tried, signal.aborted || once(signal, "abort")]);
      await announce(context, flags, { url: gateway.url, connection, ownTokens });
    } finally {
      await gateway?.close();
      await signer?.close();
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
    .option("--inspect", "with --mirror, show all rows, operations and timers at /inspect to whoever may read events")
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
