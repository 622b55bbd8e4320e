import { lookup } from "node:dns/promises";
import { hostname } from "node:os";
import { expect, test } from "vitest";
import { startGateway, startInProcess, startLoneReplica } from "../support/in-process.ts";

const WARNING = { field: "advertise" };
const ownAddress = await lookup(hostname()).catch(() => undefined);

test.skipIf(!ownAddress)("a missing --advertise gets a warning unless the cluster is on loopback", async () => {
  expect((await startInProcess()).warnings).not.toContainEqual(WARNING);
  const { homes } = await startLoneReplica({}, hostname());
  expect((await startGateway(homes[0])).warnings).toContainEqual(WARNING);
  expect((await startGateway(homes[1], { advertise: "127.0.0.1" })).warnings).not.toContainEqual(WARNING);
});
