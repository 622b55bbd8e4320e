/** Runs the gateway of Narses with the ledger's own routes and the explorer page. */
import type { OpenAPIHono } from "@hono/zod-openapi";
import {
  startGateway as startWith,
  type Connection,
  type Gateway as CommonGateway,
  type GatewayGuard,
  type MirrorGatewayOptions as CommonOptions,
} from "@narses/cli";
import { openHistory, type FolderOptions } from "./history-folder.ts";
import { PAGE_HEADER } from "./page-header.ts";
import { BODY_BYTES_MAX, createApi, describeApi } from "./routes.ts";
import type { Site } from "./site.ts";
import { Source, type SourceOptions } from "./source.ts";

/** The rate limit per address. The burst allows for the few hundred requests of a page that loads and verifies. */
const RATE = { perSecond: 100, burst: 400 };

/** The HTTP status for each refusal code of the ledger. All other refusals are 422. */
const REFUSED: Readonly<Record<string, number>> = {
  ACCOUNT_UNKNOWN: 404,
  ASSET_UNKNOWN: 404,
  ACCOUNT_EXISTS: 409,
  ASSET_EXISTS: 409,
  IDEMPOTENCY_CONFLICT: 409,
  NOT_ALLOWED: 403,
  NOT_A_MEMBER: 403,
  OPERATION_INVALID: 400,
};

export interface GatewayOptions
  extends Pick<CommonOptions, "host" | "port" | "tokens" | "ownTokens" | "tlsFiles" | "behindProxy">,
    FolderOptions,
    Pick<SourceOptions, "otherClients"> {
  /** The number of latest blocks that an empty history reads first. */
  readonly blocks: number;
  readonly site: Site;
  /** Adds further routes. */
  readonly extend?: (app: OpenAPIHono, guard: GatewayGuard, source: Source) => void;
}

export interface Gateway extends CommonGateway {
  readonly source: Source;
  readonly historyDirectory: string;
}

/** The page's content security policy. The page may only run its own script and contact this gateway. */
const POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; " +
  "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

function addSite(app: OpenAPIHono, site: Site): void {
  for (const [path, { type, bytes }] of site) {
    app.get(path, (context) => {
      context.header("content-type", type);
      context.header("content-security-policy", POLICY);
      // Asset names contain a hash of their content, so assets can be cached indefinitely.
      context.header("cache-control", path.startsWith("/assets/") ? "max-age=31536000, immutable" : "no-cache");
      return context.body(bytes);
    });
  }
}

/** The page's script and style are public, and a browser names an origin when it loads them. */
const isOwnPage = ({ url, headers }: Request): boolean =>
  new URL(url).pathname.startsWith("/assets/") || headers.has(PAGE_HEADER);

/**
 * @throws CommandError PORT_IN_USE, ADDRESS_INVALID, TOKENS_NEEDED or TLS_NEEDED, and the errors of `openHistory`.
 */
export async function startGateway(connection: Connection, options: GatewayOptions): Promise<Gateway> {
  const { site, extend } = options;
  const { history, close } = await openHistory(connection.epochs.clusterId, options);
  const source = new Source(connection, { ...options, history });
  const common: CommonOptions = {
    ...options,
    isOwnPage,
    connection: () => connection,
    rate: RATE,
    bodyBytesMax: BODY_BYTES_MAX,
    refusalStatus: REFUSED,
    trustsTokens: true,
    routes(guard) {
      const app = createApi(source, guard);
      addSite(app, site);
      extend?.(app, guard, source);
      const fetch = async (request: Request, env: object): Promise<Response | undefined> => {
        const response = await app.fetch(request, env);
        // The ledger's routes throw their errors, so this status means that none of them matches.
        return response.status === 404 ? undefined : response;
      };
      return { fetch, openApi: () => describeApi(app) };
    },
  };
  const gateway = await startWith(common).catch(async (error: unknown) => {
    await source.close().finally(close);
    throw error;
  });
  return {
    url: gateway.url,
    source,
    historyDirectory: history.directory,
    close: async () => void (await Promise.all([source.close(), gateway.close()]).finally(close)),
  };
}
