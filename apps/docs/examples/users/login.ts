/**
 * A company's login server. It serves the page, checks a login with the company's OpenID provider, and enrols the
 * browser's key. It also opens sealed notes for the company's users. It keeps no table and sets no cookie, so a stranger
 * can neither fill it nor ride on a session.
 */
import { createHmac, randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import express, { type ErrorRequestHandler, type Express } from "express";
import { connectGateway, fromHex, NarsesError, toHex, verifyingKey, type ClusterConfig, type SigningKey } from "narses";
import * as openid from "openid-client";
import { z } from "zod";
import { app } from "./app.ts";
import { hex32, openingText, row, type Settings } from "./messages.ts";
import { open } from "./seal.ts";

export interface LoginOptions {
  readonly party: string;
  /** The origin at which browsers reach this server. The provider sends them back there. */
  readonly origin: string;
  readonly gateway: string;
  readonly cluster: ClusterConfig;
  readonly key: SigningKey;
  /** The company's age identities, old and new. */
  readonly identities: readonly string[];
  readonly provider: {
    readonly issuer: string;
    readonly clientId: string;
    readonly secret: string;
    readonly sendsSecretInBody?: boolean;
  };
}

const beginning = z.object({ key: hex32 });
const signed = { until: z.int(), signature: z.string().regex(/^[0-9a-f]{128}$/) };
const ending = z.object({ attempt: hex32, search: z.string(), consent: z.object({ key: hex32, ...signed }) });
const opening = z.object({ row, reader: hex32, ...signed });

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
  // The library checks the signature of an ID token only on request, and would otherwise accept an unsigned one.
  const execute = [openid.enableNonRepudiationChecks];
  if (url.hostname === "127.0.0.1") execute.push(openid.allowInsecureRequests);
  const provider = await openid.discovery(url, options.clientId, {}, authentication(options), { execute, timeout: 10 });
  const metadata = provider.serverMetadata();
  // The library lets some addresses stand for many issuers, whose users would all become this company's.
  if (URL.parse(metadata.issuer)?.href !== url.href)
    throw new RangeError(`the provider calls itself ${metadata.issuer}; pass the issuer of your own company exactly`);
  const methods = metadata.token_endpoint_auth_methods_supported ?? ["client_secret_basic"];
  if (!methods.includes("client_secret_basic") && !methods.includes("client_secret_post"))
    throw new RangeError("the provider takes no client secret; enable client_secret_basic or client_secret_post there");
  // A provider need not list its methods. If it ignores PKCE, the nonce still ties each login to its key.
  if (metadata.code_challenge_methods_supported?.includes("S256") === false)
    throw new RangeError("the provider offers PKCE only without S256; enable that method there");
  return provider;
}

/** Redeems the code in the address to which the browser has returned, and returns the user's name. */
export async function subjectOf(
  provider: openid.Configuration,
  returnedTo: URL,
  checks: openid.AuthorizationCodeGrantChecks,
): Promise<string> {
  const claims = (await openid.authorizationCodeGrant(provider, returnedTo, checks)).claims();
  // OpenID Connect demands that a token with an untrusted audience is refused. The library leaves that to us.
  if (claims === undefined || [claims.aud].flat().some((audience) => audience !== provider.clientMetadata().client_id))
    throw new RangeError("the ID token is not for this client alone");
  // The provider never gives a subject to another person, as it may an e-mail address.
  return claims.sub;
}

export async function createLogin(options: LoginOptions): Promise<{ web: Express; close(): void }> {
  const { party, origin, gateway, cluster, key, identities } = options;
  const sponsor = toHex(key.publicKey);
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
    const name = await subjectOf(provider, returnedTo, checks);
    await client.submit({ type: "enrolUser", name, role: "user", attempt, consent });
    response.json({});
  });

  web.post("/open", async (request, response) => {
    const { row, reader, until, signature } = opening.parse(request.body);
    const isFresh = until > Date.now() && until <= Date.now() + 60_000;
    if (!isFresh || !verifyingKey(fromHex(reader)).verify(openingText(sponsor, row, until), fromHex(signature))) {
      response.status(403).json({ message: "the request has expired, or its signature is wrong" });
      return;
    }
    // The rules check that the reader is one of our users. The writer comes from them too, and never from the request.
    const { writer, sealed } = (await client.query({ type: "sealed", row, reader })).result;
    const text = await open(sealed, { writer, id: row }, identities).catch(() => undefined);
    if (text === undefined) response.status(422).json({ message: "its writer has not sealed it to us for this row" });
    else response.json({ text });
  });

  const fail: ErrorRequestHandler = (error: Error, request, response, _next) => {
    const reason = error.cause instanceof Error ? `${error.message}: ${error.cause.message}` : error.message;
    console.error(`${request.path} failed: ${JSON.stringify(reason.slice(0, 300))}`);
    const refusal = client.refusalOf(error);
    if (refusal !== undefined) response.status(403).json({ message: refusal.message });
    else if (error instanceof NarsesError) response.status(503).json({ message: `the cluster reports ${error.code}` });
    else if (error instanceof z.ZodError) response.status(400).json({ message: "the request is malformed" });
    else response.status(400).json({ message: "the provider has not confirmed it" });
  };
  return { web: web.use(fail), close: () => client.close() };
}
