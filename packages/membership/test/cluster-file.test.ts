/** Tests the bounds of a cluster file's fields. Replicas parse the text of every reconfiguration in the same way. */
import { expect, test } from "vitest";
import { clusterOf, member } from "../../execution/test/support/members.ts";
import { parseClusterFile } from "../src/index.ts";

const cluster = clusterOf(1);
const textWith = (fields: object): string => JSON.stringify({ ...cluster, ...fields });
const WEAK_KEY = "00".repeat(32);

test.each([
  ["null as its parameters", { parameters: null }, "parameters"],
  ["a list as its parameters", { parameters: [] }, "parameters"],
  ["an empty name", { name: "" }, "name"],
  ["a name of 201 characters", { name: "n".repeat(201) }, "name"],
  ["a negative epoch", { epoch: -1 }, "epoch"],
  ["an epoch beyond 32 bits", { epoch: 2 ** 32 }, "epoch"],
  ["an empty address", { replicas: [{ ...member(0), addresses: [""] }] }, "replicas[0].addresses[0]"],
])("a file with %s is refused, and the error names the field", (_, fields, field) => {
  expect(() => parseClusterFile(textWith(fields), "c.json")).toThrow(
    expect.objectContaining({ code: "CONFIG_INVALID", data: { source: "c.json", field } }),
  );
});

test("a value that overflows to infinity is not a number", () => {
  const text = textWith({}).replace('"logWindow":16', '"logWindow":1e999');
  expect(() => parseClusterFile(text)).toThrow("parameters.logWindow must be a number");
});

test("a file has at most 2^24 characters", () => {
  const longest = textWith({}).padEnd(2 ** 24);
  expect(parseClusterFile(longest)).toEqual(cluster);
  expect(() => parseClusterFile(`${longest} `)).toThrow("at most 16777216 are allowed");
});

test.each([
  ["a client", { clientKeys: [WEAK_KEY] }],
  ["an administrator", { admins: { threshold: 1, keys: [WEAK_KEY] } }],
])("the signature suite must accept the key of %s", (_, fields) => {
  expect(() => parseClusterFile(textWith(fields))).toThrow(expect.objectContaining({ code: "KEY_INVALID" }));
});
