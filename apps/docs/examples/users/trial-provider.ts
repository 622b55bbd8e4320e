/** An OpenID provider for trials, on this machine only. It asks for a name, and for no password. */
import { generateKeyPairSync, randomBytes } from "node:crypto";
import { once } from "node:events";
import express from "express";
import Provider from "oidc-provider";
import type { LoginOptions } from "./login.ts";

interface TrialOptions {
  readonly port: number;
  /** The origin of the login server. */
  readonly origin: string;
  readonly secret: string;
  readonly hasAccount: (name: string) => boolean;
}

const FORM = `<!doctype html><html lang="en"><title>Trial provider</title><h1>Trial provider</h1>
<form method="post"><label>Name <input name="name" required autofocus></label> <button>Continue</button></form>`;

export async function startProvider(options: TrialOptions): Promise<LoginOptions["provider"]> {
  const { port, origin, secret, hasAccount } = options;
  const [issuer, clientId] = [`http://127.0.0.1:${port}`, "notes"];
  const provider = new Provider(issuer, {
    clients: [{ client_id: clientId, client_secret: secret, redirect_uris: [new URL("/", origin).href] }],
    jwks: { keys: [generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" })] },
    cookies: { keys: [randomBytes(32)] },
    features: { devInteractions: { enabled: false } },
    pkce: { required: () => true },
    ttl: { AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
    findAccount: (_context, sub) => (hasAccount(sub) ? { accountId: sub, claims: () => ({ sub }) } : undefined),
    renderError: (context, problem) => void (context.body = problem),
  });

  const web = express();
  web.get("/interaction/:id", (_request, response) => response.send(FORM));
  web.post("/interaction/:id", express.urlencoded(), async (request, response) => {
    const accountId = String(request.body.name);
    if (!hasAccount(accountId)) return provider.interactionFinished(request, response, { error: "access_denied" });
    const grant = new provider.Grant({ accountId, clientId });
    grant.addOIDCScope("openid");
    const result = { login: { accountId }, consent: { grantId: await grant.save() } };
    return provider.interactionFinished(request, response, result);
  });
  // The provider forgets each login at once, so that one browser can try several names.
  web.use((request, _response, next) => {
    request.headers.cookie = request.headers.cookie?.replace(/\b_session[^;]*;?/g, "");
    next();
  });
  web.use(provider.callback());
  await once(web.listen(port, "127.0.0.1"), "listening");
  return { issuer, clientId, secret };
}
