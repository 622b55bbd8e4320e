/** Tests what an operator does to a running service. */
import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { decide, probePort, succeed } from "../../../../test/support/services/operator.ts";
import { runCommandLine } from "../../src/cli/program.ts";
import { OP } from "../../src/protocol/requests.ts";
import { OPEN_ACL } from "../../src/state-machine/acl.ts";
import { ERROR, PERMISSION, type Acl } from "../../src/state-machine/vocabulary.ts";
import { call, create, getData, logIn, SYNC } from "../support/calls.ts";
import { Client } from "../support/client.ts";
import { startGateway, startLoneReplica } from "../support/in-process.ts";

test("an approved super user unlocks the root, and loses its power with the next repair", async () => {
  const directory = await startLoneReplica();
  const { port } = await startGateway(directory);
  const [user, operator] = [await Client.connect(port), await Client.connect(port)];
  const lost: Acl = [[PERMISSION.ALL, "digest", "lost:password"]];
  const setRoot = (acl: Acl) => call(OP.SET_ACL, "/", { acl }, -1);
  const denied = { error: ERROR.NO_AUTH };
  await user.must(create("/private", "", 0, lost), setRoot(lost), logIn("super:guess"));
  await operator.must(logIn("super:secret"));
  expect(await operator.send(setRoot(OPEN_ACL))).toMatchObject(denied);

  const hash = createHash("sha1").update("super:secret").digest("base64");
  await decide(runCommandLine, directory, "--super-digest", `super:${hash}`);
  expect(await user.send(setRoot(OPEN_ACL))).toMatchObject(denied);
  await operator.must(setRoot(OPEN_ACL), getData("/private"));
  await user.must(create("/kafka"));

  await decide(runCommandLine, directory, "--quota-bytes", "3000000000");
  for (const command of [["status"], ["grants", "show"]])
    expect(await succeed(runCommandLine, ...command, "--dir", directory)).toContain("--super-digest none");

  await decide(runCommandLine, directory, "--super-digest", "none");
  await operator.must(SYNC);
  expect(await operator.send(getData("/private"))).toMatchObject(denied);
});

test("the port for probes counts requests, errors, watches and sessions", async () => {
  const probes = await probePort();
  const client = await Client.connect((await startGateway(await startLoneReplica(), {}, probes.flags)).port);
  await client.pipeline([create("/a"), getData("/a", true), getData("/missing")]);
  expect(await probes.statuses("/live", "/ready")).toEqual([200, 200]);
  expect(await probes.metrics()).toMatchObject({
    'narses_gateway_requests_total{code="0",kind="write"}': 1,
    'narses_gateway_requests_total{code="-101",kind="read"}': 1,
    'narses_gateway_request_seconds_count{kind="read"}': 2,
    narses_gateway_leases: 1,
    watch_count: 1,
    znode_count: 5,
  });
});
