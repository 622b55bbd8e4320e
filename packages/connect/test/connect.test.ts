import { expect, test } from "vitest";
import { connect, type ConnectOptions } from "../src/connect.ts";

test.each<[unknown, RegExp]>([
  ["./c/cluster.json", /takes an options object: connect\({ cluster: "\.\/c\/cluster\.json" }\)/],
  [undefined, /takes an options object/],
  [{}, /`cluster` must be the path/],
  [{ cluster: { clusterPath: "c/cluster.json", cluster: {} } }, /`cluster` of the result of createCluster/],
])("connect(%j) explains which argument it needs", async (options, message) => {
  await expect(connect(options as ConnectOptions)).rejects.toThrow(message);
});
