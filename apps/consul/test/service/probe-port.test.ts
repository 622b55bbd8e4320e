import { expect, test } from "vitest";
import { probePort } from "../../../../test/support/services/operator.ts";
import { startGateway, startLoneReplica } from "../support/in-process.ts";

test("the port for probes counts requests and shows the quota, but serves no data", async () => {
  const probes = await probePort();
  const { homes } = await startLoneReplica({ quotaBytes: 70_000 });
  const { address } = await startGateway(homes[0], { dns: false, ...probes.flags });
  await fetch(`http://${address}/v1/kv/missing`);
  expect(await probes.statuses("/live", "/ready", "/v1/catalog/nodes")).toEqual([200, 200, 404]);
  expect(await probes.metrics()).toMatchObject({
    'narses_gateway_requests_total{code="404",method="GET",blocking="false"}': 1,
    narses_gateway_quota_bytes: 70_000,
  });
});
