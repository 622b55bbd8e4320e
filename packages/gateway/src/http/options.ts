/** What a program passes to `startGateway`. */
import type { Application, SigningKey } from "@narses/core";
import type { Asker, Client, Epochs, Inspect, KeyCheck, LiveStream } from "@narses/client";
import type { NetworkClientTransport } from "@narses/network";
import type { Rate } from "./rate-limit.ts";
import type { TokenRole, Tokens } from "../listen/tokens.ts";
import type { CertificateFiles } from "../listen/certificates.ts";

/** The part of a connection that a gateway uses. */
export interface GatewayConnection {
  readonly client: Client;
  readonly epochs: Epochs;
  readonly transport: NetworkClientTransport;
}

export type SigningConnection = GatewayConnection & { readonly key: SigningKey };

/** The answer to `POST /submit` or `POST /query`. */
export interface SignedAnswer {
  readonly result: unknown;
  readonly seq: number;
  /** Returns the encoded receipt in base64. It is called only if the request asks for the receipt. */
  readonly receipt: () => string;
  /** How a question was answered. The default is "ordered". */
  readonly consistency?: "ordered" | "fast";
  /** Why a fast read was ordered instead. */
  readonly fallback?: string;
}

/** What a signer learns about the HTTP request. */
interface SignerRequest {
  /** The bearer token. The gateway has checked it only if it has `tokens`. */
  readonly token: string | undefined;
  /** How a question should be answered. */
  readonly consistency?: "ordered" | "fast";
  /** Is aborted when nobody waits for the answer to a question any more. */
  readonly signal?: AbortSignal;
}

/** Signs requests on behalf of the gateway's users. */
export interface GatewaySigner {
  /** The application, whose schemas go into the OpenAPI document. */
  readonly app?: () => Promise<Pick<Application, "operation" | "question"> | undefined>;
  /** With an idempotency key, a repeated call must return the first answer and execute nothing. */
  submit(operation: unknown, idempotencyKey: string | undefined, request?: SignerRequest): Promise<SignedAnswer>;
  query(question: unknown, request?: SignerRequest): Promise<SignedAnswer>;
}

/** Checks the requests of further routes. */
export interface GatewayGuard {
  /**
   * Charges `cost` against the rate limit, and checks that the request's token has the role. Pass Hono's context.
   * @throws HttpError if the request is refused.
   */
  allow(
    context: { readonly req: { readonly raw: Request }; readonly env: unknown },
    role: TokenRole,
    cost: number,
  ): void;
}

/** Further routes, such as a Hono application. */
export interface GatewayRoutes {
  /** Answers a request that is for none of the gateway's own routes. It throws an `HttpError` to refuse. */
  fetch(request: Request, env: object): Response | undefined | Promise<Response | undefined>;
  /** Returns the OpenAPI document of these routes, which is merged into that of the gateway. */
  openApi?(): { readonly info?: object; readonly paths?: object; readonly components?: { readonly schemas?: object } };
}

/** The options of `startGateway`. */
export interface GatewayOptions {
  readonly host: string;
  /** The port to listen on. 0 picks any free port. */
  readonly port: number;
  /** Returns the connection to the cluster. It is called for each request, and the caller closes the connection. */
  readonly connection: () => GatewayConnection | Promise<GatewayConnection>;
  /** Logs a line for the operator. */
  readonly note: (text: string) => void;
  /** Without a signer, the gateway has no `/submit` and no `/query`, and only forwards what others have signed. */
  readonly signer?: GatewaySigner | undefined;
  /**
   * The access tokens, from `readTokens`. Any address other than loopback needs them. Without them, a caller gets only
   * what the replicas would give to it, so a cluster that admits only known keys needs them too.
   */
  readonly tokens?: Tokens | undefined;
  /** The certificate chain and its private key in PEM format. The gateway then serves HTTPS. */
  readonly tls?: { readonly cert: string; readonly key: string } | undefined;
  /** The paths of those two files, in place of `tls`. They are reloaded. With `ca`, clients need a certificate. */
  readonly tlsFiles?: CertificateFiles | undefined;
  /** Further URLs, with commas between them, that serve only probes and metrics and ask for no token. */
  readonly metricsUrls?: string | undefined;
  /** Declares that a proxy in front of the gateway terminates TLS. */
  readonly behindProxy?: boolean | undefined;
  /** The origins whose pages may use the gateway, such as "http://localhost:5173". */
  readonly allowedOrigins?: readonly string[] | undefined;
  /** Returns whether a request comes from a page that the gateway itself serves. */
  readonly isOwnPage?: (request: Request) => boolean;
  /** The rate limit for each address. By default there is none. */
  readonly rate?: Rate | undefined;
  /** The largest request body. The default is 1 MiB. The bundles of a page need 96 KiB. */
  readonly bodyBytesMax?: number;
  /** The HTTP status for refusal codes of the application. All other refusals are 422. */
  readonly refusalStatus?: Readonly<Record<string, number>>;
  /** Replaces the answer to `GET /status`. It must have the fields `clusterId` and `head`. */
  readonly status?: () => Promise<object>;
  /** Creates further routes. */
  readonly routes?: (guard: GatewayGuard) => GatewayRoutes;
  /**
   * If the cluster admits by party, the further routes refuse every request. With this option they serve the holders of
   * `tokens` instead, who then see whatever those routes have read with the gateway's own key.
   */
  readonly routesShareOwnKey?: boolean;
}

/** The mirror from which a gateway answers. */
export interface GatewayMirror {
  /** Returns the public key with which the gateway signs for a token, or undefined if it signs nothing. */
  callerOf(token: string | undefined): Promise<Uint8Array | undefined>;
  /** Returns the encoded result of a linearizable read. Without this method, `/query` orders every read. */
  readonly ask?: (
    question: Uint8Array,
    asker: Asker,
    signal: AbortSignal,
  ) => Promise<{ readonly seq: number; readonly bytes: Uint8Array }>;
  readonly stream: LiveStream;
  /** Without this method, the gateway has no page `/inspect`. */
  readonly inspect?: Inspect;
  /** Returns false while the mirror is being opened again. */
  readonly isOpen?: () => boolean;
  /**
   * Rejects with ACCESS_DENIED unless the key has a party, and with READ_DENIED if it wants to read and may not. Without
   * this method, a cluster of parties gets no data.
   */
  readonly admit?: (publicKey: Uint8Array, check: KeyCheck) => Promise<void>;
}

/** The options with which the commands of Narses start a gateway. No release promises them. */
export interface MirrorGatewayOptions extends GatewayOptions {
  readonly ownMirror?: GatewayMirror | undefined;
  /** A gateway without `tokens` does not take the holders of these for strangers. Their roles do not count. */
  readonly ownTokens?: Tokens | undefined;
  /**
   * Lets a token do among parties what it does in any other closed cluster, so that no mirror is needed. That suits the
   * ledger's gateway, whose own routes show everything to the same callers.
   */
  readonly trustsTokens?: boolean;
  /** Shows `/inspect` to every caller. That suits `narses dev`, whose keys anybody can compute. */
  readonly inspectsOpenly?: boolean;
}
