/** The example's login server works with providers that leave out optional metadata, or take the secret in the body. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { authentication, discover } from "../../apps/docs/examples/users/login.ts";

async function providerWith(metadata: object): Promise<string> {
  const server = createServer((_request, response) => {
    response.setHeader("content-type", "application/json").end(JSON.stringify({ issuer, ...metadata }));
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
