/** Keeps the mirror of a gateway open. While it has none, the gateway orders its reads and refuses live questions. */
import { setTimeout as delay } from "node:timers/promises";
import type { AppClient, Epochs, Inspect } from "@narses/client";
import { NarsesError, toHex, type Application, type Logger } from "@narses/core";
import type { GatewayMirror } from "@narses/gateway";
import { within } from "@narses/host";
import { Inspector, startMirror } from "@narses/mirror";

const RETRY_MS = 5_000;
const DENIALS: readonly string[] = ["ACCESS_DENIED", "READ_DENIED"];
/** The failures that concern a reader. Any other one has stopped the mirror. */
const READERS_CODES: readonly string[] = [...DENIALS, "OVERLOADED", "TIMEOUT", "UNAVAILABLE"];

interface Parts {
  readonly app: Application;
  readonly dir?: string;
  /** Whether the mirror answers the page `/inspect`. */
  readonly inspects: boolean;
  /** Opens a client, which the mirror closes. */
  readonly connect: (signal: AbortSignal) => Promise<AppClient>;
  readonly note: (text: string) => void;
}

export interface KeptMirror
  extends Required<Omit<GatewayMirror, "callerOf" | "inspect">>,
    Pick<GatewayMirror, "inspect"> {
  /** Resolves when the first attempt to open the mirror has succeeded or failed. */
  readonly tried: Promise<void>;
  close(): Promise<void>;
}

/** A failing handler or a missing file would otherwise repeat its line for ever. */
function loggerOf(note: Parts["note"]): Logger {
  let last = "";
  const ignore = (): void => undefined;
  const warn: Logger["warn"] = ({ stack }, message) => {
    const text = typeof stack === "string" ? `${message}\n${stack}` : message;
    if (text !== last) note(`warning: ${text}`);
    last = text;
  };
  return { debug: ignore, info: ignore, warn, error: warn };
}

export function keepMirror({ app, dir, inspects, connect, note }: Parts): KeptMirror {
  const closing = new AbortController();
  const { signal } = closing;
  const inspector = new Inspector();
  const options = {
    logger: loggerOf(note),
    signal,
    onExecuted: inspects ? inspector.onExecuted : undefined,
    ...(dir !== undefined && { dir }),
  };
  let mirror: Awaited<ReturnType<typeof startMirror>> | undefined;
  let problem: string | undefined;
  let ownKey: string | undefined;
  let epochs: Epochs | undefined;
  const { promise: tried, resolve: onTried } = Promise.withResolvers<void>();

  async function runOnce(): Promise<Error | undefined> {
    const client = await connect(signal);
    ownKey = toHex(client.publicKey);
    epochs = client.epochs;
    mirror = await startMirror(client, app, options, within);
    if (signal.aborted) await mirror.close();
    else if (problem !== undefined) note("the mirror answers again");
    problem = undefined;
    onTried();
    return mirror.stopped;
  }

  async function keep(): Promise<void> {
    while (!signal.aborted) {
      const failure = await runOnce().catch((error: Error) => error);
      mirror = undefined;
      const isByParty = epochs?.current.cluster.parameters.admitsByParty === true;
      const meanwhile = isByParty ? "is not ready meanwhile" : "orders its reads meanwhile";
      if (!signal.aborted && failure?.message !== problem)
        note(`warning: the gateway keeps trying to open its mirror, and ${meanwhile}: ${failure?.message}`);
      problem = failure?.message;
      onTried();
      await delay(RETRY_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  // The reason may name a path, so only the operator gets it.
  const missing = (): Promise<never> =>
    Promise.reject(
      new NarsesError("UNAVAILABLE", "the gateway's mirror is not open; its standard error output tells why"),
    );
  // A page must not take the denial of the gateway's own key for the end of its login.
  const isOwnDenial = ({ code, data }: NarsesError): boolean => DENIALS.includes(code) && data["publicKey"] === ownKey;
  const unlessOfReader = (error: unknown): Promise<never> =>
    error instanceof NarsesError && READERS_CODES.includes(error.code) && !isOwnDenial(error)
      ? Promise.reject(error)
      : missing();
  // A cluster without ordered keys cannot list its rows.
  const unlessOfList = (error: unknown): Promise<never> =>
    error instanceof NarsesError && error.code === "CONFIG_INVALID"
      ? Promise.reject(new NarsesError("UNAVAILABLE", error.message))
      : unlessOfReader(error);
  const inspect: Inspect = (request) =>
    mirror === undefined ? missing() : inspector.answer(mirror, request).catch(unlessOfList);
  const kept = keep();
  return {
    tried,
    isOpen: () => mirror !== undefined,
    ask: (...args) => mirror?.readers.ask(...args) ?? missing(),
    stream: (...args) => mirror?.readers.stream(...args).catch(unlessOfReader) ?? missing(),
    admit: (...args) => mirror?.readers.admit(...args).catch(unlessOfReader) ?? missing(),
    ...(inspects && { inspect }),
    async close() {
      closing.abort();
      await mirror?.close();
      await kept;
    },
  };
}
