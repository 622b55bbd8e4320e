/** Tests the client's parser of cluster files. The tests in `test/browser` compare it with the replica's parser. */
import { NarsesError, type ClusterConfig } from "@narses/core";
import { clusterId } from "@narses/wire";
import { hasher } from "@narses/crypto";
import { describe, expect, it } from "vitest";
import { parseClusterFile } from "../src/index.ts";
import { clusterConfig } from "./support/fake-cluster.ts";
import { parametersOf } from "../../../test/support/old-parameters.ts";

const cluster = clusterConfig({});
const idOf = (config: ClusterConfig): string => clusterId(hasher, config);

const problem = (value: unknown): unknown => {
  try {
    parseClusterFile(typeof value === "string" ? value : JSON.stringify(value), "c.json");
    return undefined;
  } catch (error) {
    if (!(error instanceof NarsesError)) throw error;
    return { code: error.code, field: error.data["field"], message: error.message };
  }
};

describe("parseClusterFile", () => {
  it("returns the configuration that the text describes", () => {
    expect(parseClusterFile(JSON.stringify(cluster, undefined, 2))).toEqual(cluster);
  });

  it("fills in omitted fields, so that a short file has the cluster id of release 0.1", () => {
    const { version, name, f, replicas } = cluster;
    const short = parseClusterFile(JSON.stringify({ version, name, f, replicas }));
    expect(idOf(short)).toBe(
      idOf({ ...cluster, clients: "open", clientKeys: [], genesis: null, parameters: parametersOf("0.1") }),
    );
  });

  it("keeps the cluster id when replicas have moved", () => {
    const moved = { 2: ["/dns4/new.example/tcp/7100"] };
    const read = parseClusterFile(JSON.stringify({ ...cluster, moved }));
    expect(read).toEqual({ ...cluster, moved });
    expect(idOf(read)).toBe(idOf(cluster));
  });

  it.each([
    ["not JSON", "{", undefined],
    ["a value that is not an object", [], undefined],
    ["an unknown field", { ...cluster, colour: "red" }, "colour"],
    ["a name that is not a string", { ...cluster, name: 7 }, "name"],
    ["another version", { ...cluster, version: 2 }, "version"],
    ["no replicas", { ...cluster, f: 0, replicas: [] }, "replicas (count)"],
    ["a replica that is not an object", { ...cluster, replicas: [1, ...cluster.replicas.slice(1)] }, "replicas[0]"],
    [
      "an address that is not a string",
      { ...cluster, replicas: cluster.replicas.map((r) => ({ ...r, addresses: [4] })) },
      "replicas[0].addresses[0]",
    ],
    ["a parameter that is not a number", { ...cluster, parameters: { logWindow: "256" } }, "parameters.logWindow"],
    ["an unknown parameter", { ...cluster, parameters: { logwindow: 256 } }, "parameters.logwindow"],
    ["f that does not fit n", { ...cluster, f: 2 }, "f"],
    ["an invalid value of clients", { ...cluster, clients: "all" }, "clients"],
    ["an epoch that is not an integer", { ...cluster, epoch: 0.5 }, "epoch"],
    ["a list field that is not a list", { ...cluster, clientKeys: {} }, "clientKeys"],
    ["a moved address for an unknown replica", { ...cluster, moved: { 4: ["/ip4/127.0.0.1/tcp/1"] } }, "moved.4"],
    ["moved addresses that are not a list", { ...cluster, moved: { 1: "/ip4/127.0.0.1/tcp/1" } }, "moved.1"],
  ])("refuses %s, naming the field", (_what, value, field) => {
    expect(problem(value)).toMatchObject({ code: "CONFIG_INVALID", ...(field !== undefined && { field }) });
  });

  it("refuses an invalid public key", () => {
    const replicas = cluster.replicas.map((r, i) => (i === 1 ? { ...r, publicKey: "00".repeat(32) } : r));
    expect(problem({ ...cluster, replicas })).toMatchObject({ code: "KEY_INVALID" });
  });
});
