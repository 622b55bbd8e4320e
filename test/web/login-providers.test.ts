/** The example's login server accepts the providers and ID tokens that OpenID Connect Core allows, and no others. */
import { generateKeyPairSync, sign } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { authentication, discover, subjectOf } from "../../apps/docs/examples/users/login.ts";

const { publicKey, privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });

interface Token {
  readonly claims?: object;
  readonly alg?: string;
  readonly signature?: string;
}

function idToken(iss: string, { claims, alg = "RS256", signature }: Token): string {
  const iat = Math.floor(Date.now() / 1000);
  const parts = [{ alg }, { iss, sub: "alice", aud: "notes", nonce: "nonce", iat, exp: iat + 600, ...claims }];
  const text = parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${text}.${signature ?? sign("sha256", Buffer.from(text), privateKey).toString("base64url")}`;
}

async function providerWith(metadata: object, token: Token = {}): Promise<string> {
  const server = createServer((request, response) => {
    const answers: Record<string, object> = {
      "/keys": { keys: [publicKey.export({ format: "jwk" })] },
      "/token": { access_token: "unused", token_type: "Bearer", id_token: idToken(issuer, token) },
    };
    const own = { issuer, jwks_uri: `${issuer}/keys`, token_endpoint: `${issuer}/token`, ...metadata };
    response.setHeader("content-type", "application/json").end(JSON.stringify(answers[request.url ?? ""] ?? own));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return issuer;
}

const CLIENT = { clientId: "notes", secret: "secret" };

test("a provider need not advertise PKCE, but one that lists its methods must have S256", async () => {
  await expect(discover({ ...CLIENT, issuer: await providerWith({}) })).resolves.toBeDefined();
  const issuer = await providerWith({ code_challenge_methods_supported: ["plain"] });
  await expect(discover({ ...CLIENT, issuer })).rejects.toThrow("S256");
});

test("a provider must have the issuer that was asked for, and take a client secret", async () => {
  const shared = await providerWith({ issuer: "https://id.example/{tenantid}" });
  await expect(discover({ ...CLIENT, issuer: `${shared}/.well-known/openid-configuration` })).rejects.toThrow(
    "exactly",
  );
  const issuer = await providerWith({ token_endpoint_auth_methods_supported: ["private_key_jwt"] });
  await expect(discover({ ...CLIENT, issuer })).rejects.toThrow("takes no client secret");
});

async function logIn(token: Token): Promise<string> {
  const issuer = await providerWith({ id_token_signing_alg_values_supported: ["RS256", "none"] }, token);
  const returnedTo = new URL("https://notes.example/?code=code&state=state");
  return subjectOf(await discover({ ...CLIENT, issuer }), returnedTo, {
    expectedState: "state",
    expectedNonce: "nonce",
  });
}

test("a correct ID token gives its subject", async () => {
  expect([await logIn({}), await logIn({ claims: { aud: ["notes"] } })]).toEqual(["alice", "alice"]);
});

test.for<Token>([
  { claims: { iss: "https://other.example" } },
  { claims: { aud: "other" } },
  { claims: { aud: ["notes", "other"], azp: "notes" } },
  { claims: { nonce: "other" } },
  { claims: { nonce: undefined } },
  { claims: { exp: 1 } },
  { alg: "none", signature: "" },
  { signature: "AAAA" },
])("an ID token with %j is refused", async (token) => {
  await expect(logIn(token)).rejects.toThrow();
});

test.for([
  [undefined, false, "header"],
  [["client_secret_post", "client_secret_basic"], false, "header"],
  [["client_secret_post", "client_secret_basic"], true, "body"],
  [["client_secret_post"], false, "body"],
] as const)("with the methods %j and --secret-in-body %s, the secret goes into the %s", ([methods, inBody, place]) => {
  const [body, headers] = [new URLSearchParams(), new Headers()];
  const server = {
    issuer: "https://id.example",
    ...(methods && { token_endpoint_auth_methods_supported: [...methods] }),
  };
  authentication({ ...CLIENT, issuer: server.issuer, sendsSecretInBody: inBody })(
    server,
    { client_id: "notes" },
    body,
    headers,
  );
  expect({ header: headers.has("authorization"), body: body.has("client_secret") }).toEqual({
    header: false,
    body: false,
    [place]: true,
  });
});
