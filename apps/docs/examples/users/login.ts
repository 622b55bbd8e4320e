/**
 * A company's login server. It serves the page, checks a login with the company's OpenID provider, and enrols the
 * browser's key. It keeps no table and sets no cookie, so a stranger can neither fill it nor ride on a session.
 */
import { createHmac, randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import express, { type ErrorRequestHandler, type Express } from "express";
import { connectGateway, NarsesError, toHex, type ClusterConfig, type SigningKey } from "narses";
import * as openid from "openid-client";
import { z } from "zod";
import { app } from "./app.ts";
import { consent, hex32, type Settings } from "./messages.ts";

export interface LoginOptions {
  readonly party: string;
  /** The origin at which browsers reach this server. The provider sends them back there. */
  readonly origin: string;
  readonly gateway: string;
  readonly cluster: ClusterConfig;
  readonly key: SigningKey;
  readonly provider: {
    readonly issuer: string;
    readonly clientId: string;
    readonly secret: string;
    readonly sendsSecretInBody?: boolean;
  };
}

const beginning = z.object({ key: hex32 });
const ending = z.object({ attempt: hex32, search: z.string(), consent });

const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

/** OpenID Connect sends the secret in a header by default. Some providers take it only in the request's body. */
export function authentication({ secret, sendsSecretInBody = false }: LoginOptions["provider"]): openid.ClientAuth {
  return (server, ...request) => {
    const takesHeader = server.token_endpoint_auth_methods_supported?.includes("client_secret_basic") ?? true;
    const method = takesHeader && !sendsSecretInBody ? openid.ClientSecretBasic : openid.ClientSecretPost;
    method(secret)(server, ...request);
  };
}

export async function discover(options: LoginOptions["provider"]): Promise<openid.Configuration> {
  const url = new URL(options.issuer);
  const execute = url.hostname === "127.0.0.1" ? [openid.allowInsecureRequests] : [];
  const provider = await openid.discovery(url, options.clientId, {}, authentication(options), { execute, timeout: 10 });
  // A provider need not list its methods. If it ignores PKCE, the nonce still ties each login to its key.
  if (provider.serverMetadata().code_challenge_methods_supported?.includes("S256") === false)
    throw new RangeError("the provider offers PKCE only without S256; enable that method there");
  return provider;
}

export async function createLogin(options: LoginOptions): Promise<{ web: Express; close(): void }> {
  const { party, origin, gateway, cluster, key } = options;
  const provider = await discover(options.provider);
  const redirect = new URL("/", origin).href;
  const client = await connectGateway({ url: gateway, cluster, key, app });
  const { result: own } = await client.query({ type: "me" });
  if (own?.role !== "login" || own.party !== party) throw new RangeError(`this is not the login key of ${party}`);
  const page = await build({ entryPoints: [pathOf("page.ts")], bundle: true, format: "esm", write: false });
  const html = readFileSync(pathOf("index.html"), "utf8");

  // The provider accepts a code only with its PKCE verifier, so a code can enrol only the key that began the login.
  const secret = randomBytes(32);
  const verifierOf = (browserKey: string, attempt: string): string =>
    createHmac("sha256", secret).update(`${browserKey} ${attempt}`).digest("base64url");
  const nonceOf = (browserKey: string, attempt: string): string => verifierOf(browserKey, `${attempt} nonce`);

  const policy = [
    "default-src 'self'",
    "style-src 'unsafe-inline'",
    `connect-src 'self' ${gateway} ${gateway.replace(/^http/, "ws")}`,
    "frame-ancestors 'none'",
  ].join("; ");
  const web = express();
  web.use((_request, response, next) => {
    response.set({ "content-security-policy": policy, "referrer-policy": "no-referrer", "cache-control": "no-store" });
    next();
  });
  web.use(express.json({ limit: "8kb" }));
  web.get("/", (_request, response) => response.type("html").send(html));
  web.get("/page.js", (_request, response) => response.type("js").send(page.outputFiles[0]?.text));
  web.get("/settings", (_request, response) => {
    const sponsor = toHex(key.publicKey);
    response.json({ party, sponsor, gateway, cluster: client.epochs.file, time: Date.now() } satisfies Settings);
  });

  web.post("/login", async (request, response) => {
    const attempt = randomBytes(32).toString("hex");
    const browserKey = beginning.parse(request.body).key;
    const url = openid.buildAuthorizationUrl(provider, {
      redirect_uri: redirect,
      scope: "openid",
      state: attempt,
      nonce: nonceOf(browserKey, attempt),
      code_challenge: await openid.calculatePKCECodeChallenge(verifierOf(browserKey, attempt)),
      code_challenge_method: "S256",
    });
    response.json({ attempt, url });
  });

  web.post("/enrol", async (request, response) => {
    const { attempt, search, consent } = ending.parse(request.body);
    const returnedTo = Object.assign(new URL(redirect), { search });
    const checks = {
      expectedState: attempt,
      pkceCodeVerifier: verifierOf(consent.key, attempt),
      expectedNonce: nonceOf(consent.key, attempt),
    };
    const tokens = await openid.authorizationCodeGrant(provider, returnedTo, checks);
    // The provider never gives a subject to another person, as it may an e-mail address.
    await client.submit({ type: "enrol", user: tokens.claims()?.sub ?? "", attempt, consent });
    response.json({});
  });

  const fail: ErrorRequestHandler = (error: Error, _request, response, _next) => {
    const reason = error.cause instanceof Error ? `${error.message}: ${error.cause.message}` : error.message;
    console.error(`a login failed: ${JSON.stringify(reason.slice(0, 300))}`);
    const refusal = client.refusalOf(error);
    if (refusal !== undefined) response.status(403).json({ message: refusal.message });
    else if (error instanceof NarsesError) response.status(503).json({ message: `the cluster reports ${error.code}` });
    else if (error instanceof z.ZodError) response.status(400).json({ message: "the request is malformed" });
    else response.status(400).json({ message: "the provider has not confirmed it" });
  };
  return { web: web.use(fail), close: () => client.close() };
}
