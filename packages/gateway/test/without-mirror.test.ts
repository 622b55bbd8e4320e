/** Tests what a gateway without a mirror serves in a cluster that admits by party. */
import { Epochs } from "@narses/client";
import { expect, onTestFinished, test } from "vitest";
import { PBFT } from "../../../test/proof-formats/generator/signers.ts";
import { parseCluster } from "../../host/src/index.ts";
import type { GatewayConnection } from "../src/http/options.ts";
import { startGateway } from "../src/http/server.ts";

const TOKEN = "a-token-of-a-known-reader";

test.each([
  { routesShareOwnKey: false, ownRoute: 503 },
  { routesShareOwnKey: true, ownRoute: 200 },
])(
  "with routesShareOwnKey $routesShareOwnKey, a token gets $ownRoute from the program's route, and no other data",
  async ({ routesShareOwnKey, ownRoute }) => {
    const { cluster } = new Epochs(parseCluster(JSON.parse(PBFT.text))).current;
    const byParty = { ...cluster, reads: "application", parameters: { ...cluster.parameters, admitsByParty: true } };
    const connection = { epochs: { current: { cluster: byParty } } } as GatewayConnection;
    const gateway = await startGateway({
      host: "127.0.0.1",
      port: 0,
      note: () => undefined,
      connection: () => connection,
      tokens: { roleOf: (token) => (token === TOKEN ? "reader" : undefined) },
      routesShareOwnKey,
      routes: (guard) => ({
        fetch(raw, env) {
          guard.allow({ req: { raw }, env }, "reader", 1);
          return new Response("data");
        },
      }),
    });
    onTestFinished(() => gateway.close());
    const statusOf = async (path: string, token: string) =>
      (await fetch(gateway.url + path, { headers: { authorization: `Bearer ${token}` } })).status;

    expect(await statusOf("/own", TOKEN)).toBe(ownRoute);
    expect(await statusOf("/own", "another")).toBe(401);
    for (const path of ["/events?limit=1", "/receipts/1:0"]) expect(await statusOf(path, TOKEN), path).toBe(503);
  },
);
