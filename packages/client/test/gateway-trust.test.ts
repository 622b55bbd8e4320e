/** `connectGateway` takes a bare cluster id only from a gateway on this machine. */
import { clusterIdOf } from "@narses/membership";
import { namedTestKey } from "@narses/crypto";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { connectGateway } from "../src/index.ts";
import { FakeCluster } from "./support/fake-cluster.ts";

const { config: cluster } = new FakeCluster();
const [clusterId, key] = [clusterIdOf(cluster), namedTestKey("page")];
const fetched = vi.fn(async () => Response.json(cluster));

beforeEach(() => void vi.stubGlobal("fetch", fetched.mockClear()));
afterEach(() => void vi.unstubAllGlobals());

test.each(["http://127.0.0.1:7070", "http://localhost:7070/", "https://[::1]", "http://127.1.2.3/ledger"])(
  "%s may name the newest epoch",
  async (url) => {
    const client = await connectGateway({ url, clusterId, key });
    client.close();
    expect(client.epochs.clusterId).toBe(clusterId);
  },
);

test.each([
  ["https://gateway.example"],
  ["http://127.0.0.1.example"],
  ["http://localhost@gateway.example"],
  [["http://127.0.0.1:7070", "https://gateway.example"]],
])("%j needs the cluster file, and is not asked without it", async (url) => {
  const refusal = { code: "CONFIG_INVALID", data: { field: "cluster" } };
  await expect(connectGateway({ url, clusterId, key })).rejects.toMatchObject(refusal);
  expect(fetched).not.toHaveBeenCalled();
  (await connectGateway({ url, cluster, key })).close();
  expect(fetched).toHaveBeenCalled();
});

test("a relative address has the host of the page", async () => {
  vi.stubGlobal("location", new URL("http://localhost:5173/"));
  (await connectGateway({ url: "/gateway", clusterId, key })).close();
  vi.stubGlobal("location", new URL("https://shop.example/"));
  await expect(connectGateway({ url: "/gateway", clusterId, key })).rejects.toMatchObject({ code: "CONFIG_INVALID" });
});

test.each(["payer.key", undefined])("the key %s is refused before any request, with the remedy", async (wrong) => {
  const options = { url: "http://127.0.0.1:7070", cluster, key: wrong as never };
  await expect(connectGateway(options)).rejects.toThrow(/`key` must be a signing key, such as signingKeyFromSeed/);
  expect(fetched).not.toHaveBeenCalled();
});
