/** The endpoints that describe the gateway, the other gateways and the state of the cluster. */
import { formatAddress } from "@narses/coordination/gateway";
import { toHex } from "narses";
import { MEMBER } from "../filter/selectors.ts";
import { ConsulError } from "../protocol/errors.ts";
import type { Datacenter } from "../service/datacenter.ts";
import { checkOf, GATEWAY_SERVICE, HEARTBEAT_CHECK, nodeOf } from "../state-machine/catalog-records.ts";
import type { NodeSpec } from "../state-machine/operations.ts";
import {
  datacenterOf,
  EMPTY,
  filterOf,
  json,
  jsonText,
  subjectOf,
  type Call,
  type Reply,
  type Routes,
} from "./call.ts";
import { listOf } from "./json-steps.ts";

/** The release of Consul whose answers the gateway gives. Some clients choose their calls by it. */
const CONSUL_VERSION = "1.14.11";
const MEMBER_STATUS = { alive: 1, failed: 4 } as const;

function memberShape({ id, name, address }: NodeSpec, port: number, datacenter: string, isAlive: boolean): object {
  const Tags = { build: `${CONSUL_VERSION}:narses`, dc: datacenter, id, role: "node", segment: "", vsn: "2" };
  return { Name: name, Addr: address, Port: port, Tags, Status: MEMBER_STATUS[isAlive ? "alive" : "failed"] };
}

function self(call: Call): Reply {
  const { agent, datacenters, port, dnsAddress } = call.gateway;
  const { local } = datacenters;
  const { node } = agent;
  const { index, bytes, quotaBytes } = local.read(({ meta }) => meta);
  const figures = {
    index,
    bytes,
    quota_bytes: quotaBytes,
    waiting_queries: local.waiting.size,
    has_quorum: local.quorum.hasQuorum,
  };
  const narses = { ...figures, public_key: toHex(local.mirror.client.publicKey) };
  return json({
    Config: {
      Datacenter: local.name,
      NodeName: node.name,
      NodeID: node.id,
      Revision: "narses",
      Server: false,
      Version: CONSUL_VERSION,
    },
    DebugConfig: { DNSAddrs: dnsAddress === undefined ? [] : [`tcp://${dnsAddress}`, `udp://${dnsAddress}`] },
    Member: memberShape(node, port, local.name, true),
    Stats: {
      consul: { leader_addr: leaderOf(call, local) },
      narses: Object.fromEntries(Object.entries(narses).map(([name, value]) => [name, String(value)])),
    },
    Meta: Object.fromEntries(node.meta),
  });
}

async function members(call: Call): Promise<Reply> {
  const { gateway, answer } = call;
  const { local } = gateway.datacenters;
  const filter = filterOf(call, MEMBER);
  const instances = await local.readInTurns((view) => local.instancesOf(view, GATEWAY_SERVICE), answer);
  const shapes = listOf(instances, ({ node, service, checks }) => {
    const isAlive = checks.some(({ spec }) => spec.id === HEARTBEAT_CHECK && spec.status === "passing");
    return filter.select(memberShape(node.spec, service.spec.port, local.name, isAlive));
  });
  return jsonText(await answer.run(shapes));
}

/** Removes the node of a dead gateway. */
async function forceLeave(call: Call): Promise<Reply> {
  const { local } = call.gateway.datacenters;
  const node = subjectOf(call, "node name");
  await local.sync();
  local.read(({ store }) => {
    if (nodeOf(store, node) === undefined) throw new ConsulError(500, `agent: No node found with name '${node}'`);
    if (checkOf(store, node, HEARTBEAT_CHECK)?.spec.status === "passing")
      throw new ConsulError(500, `the gateway of node '${node}' is alive; stop it, and wait ten seconds`);
  });
  await local.deregister({ node, service: "", check: "" });
  return EMPTY;
}

/** No client may talk to a replica, so the gateway names itself as the leader while it reaches a quorum. */
function leaderOf(call: Call, { quorum }: Datacenter = datacenterOf(call)): string {
  const { agent, port } = call.gateway;
  return quorum.hasQuorum ? formatAddress({ host: agent.node.address, port }) : "";
}

export const MEMBER_ROUTES: Routes = {
  "/v1/agent/self": { GET: self },
  "/v1/agent/members": { GET: members, hasFilter: true },
  "/v1/agent/force-leave/": { PUT: forceLeave },
  "/v1/status/leader": { GET: (call) => json(leaderOf(call)) },
  "/v1/status/peers": { GET: (call) => json([leaderOf(call)].filter(Boolean)) },
};
