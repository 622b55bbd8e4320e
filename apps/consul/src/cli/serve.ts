/** Puts a Consul gateway together: its datacenters, its agent, and its two ports. */
import { formatAddress, isLoopback, type GatewayParts } from "@narses/coordination/gateway";
import { NarsesError } from "narses";
import { usage } from "@narses/cli";
import { Agent } from "../agent/agent.ts";
import { joinDefinitions } from "../agent/definitions.ts";
import { nodeOfGateway, serviceOfGateway } from "../agent/identity.ts";
import { resolve } from "../dns/resolver.ts";
import { serveDns, type DnsServer } from "../dns/server.ts";
import { serveHttp } from "../http/server.ts";
import { ConsulError, refusalIn, translate } from "../protocol/errors.ts";
import { Datacenter, type ConsulMirror } from "../service/datacenter.ts";
import { Datacenters } from "../service/datacenters.ts";
import type { ConsulApp } from "../state-machine/app.ts";
import { nodeOf } from "../state-machine/catalog-records.ts";
import { DNS_ADDRESS_DEFAULT, type ServeFlags } from "./options.ts";

type Flags = Partial<ServeFlags>;

async function startAgent(
  { name, home, listener, logger }: GatewayParts,
  flags: Flags,
  datacenter: Datacenter,
): Promise<Agent> {
  const { node: nodeName = name, advertise = "127.0.0.1", nodeMeta = [], services = [] } = flags;
  const node = nodeOfGateway(datacenter.mirror.client.publicKey, nodeName, advertise, nodeMeta);
  const self = serviceOfGateway(listener.address.port);
  try {
    return await Agent.start({ datacenter, node, self, settings: joinDefinitions(services), home, logger });
  } catch (error) {
    if (error instanceof ConsulError)
      throw new NarsesError("CONFIG_INVALID", `--services: ${error.message}`, { field: "services" });
    if (refusalIn(error) !== "FORBIDDEN") throw error;
    const isTaken = datacenter.read(({ store }) => nodeOf(store, nodeName)) !== undefined;
    const advice = isTaken ? "pass another name to --node. " : "";
    throw new NarsesError("CONFIG_INVALID", `${advice}${translate(error)?.message}`, { field: "node" });
  }
}

async function startDns(
  { logger }: GatewayParts,
  flags: Flags,
  datacenters: Datacenters,
): Promise<DnsServer | undefined> {
  const { dns = true, dnsListen = DNS_ADDRESS_DEFAULT, dnsPublic = false } = flags;
  if (!dns) return undefined;
  if (!isLoopback(dnsListen.host) && !dnsPublic) {
    const problem = "DNS has no tokens, so other machines could read the catalog; pass --dns-public to allow that";
    throw usage(`--dns-listen ${formatAddress(dnsListen)}: ${problem}`, "dns-listen");
  }
  const server = await serveDns(dnsListen, (asked) => resolve(datacenters, asked), logger);
  logger.info({ address: formatAddress(server.address) }, "the gateway serves DNS");
  if (!isLoopback(dnsListen.host))
    logger.warn({}, "DNS has no tokens and no TLS, so whoever reaches it can read the catalog");
  return server;
}

/** Resolves once the catalog lists the gateway's node, with a function that stops serving. */
export async function serve(parts: GatewayParts, flags: Flags): Promise<() => Promise<void>> {
  const { mirror, app, listener, logger } = parts;
  const local = await Datacenter.open(mirror as ConsulMirror, app as ConsulApp, logger);
  // All gateways may then share one list of options, in which their own datacenter also appears.
  const peers = flags.peer?.filter(({ name }) => name !== local.name) ?? [];
  const datacenters = new Datacenters(local, peers, parts);
  const cleanUps: (() => unknown)[] = [() => datacenters.close()];
  const stop = async (): Promise<void> => {
    for (const cleanUp of cleanUps.splice(0)) await cleanUp();
  };
  try {
    const dns = await startDns(parts, flags, datacenters);
    cleanUps.unshift(() => dns?.close());
    const agent = await startAgent(parts, flags, local);
    cleanUps.unshift(() => agent.close());
    const gateway = { datacenters, agent, port: listener.address.port, dnsAddress: dns && formatAddress(dns.address) };
    cleanUps.unshift(serveHttp(listener, gateway, flags.tokens, logger, parts.setPages));
    return stop;
  } catch (error) {
    await stop();
    throw error;
  }
}
