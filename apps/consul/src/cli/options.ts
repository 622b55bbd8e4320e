/** The options of a Consul gateway. Files are read while the options are parsed, so that a mistake shows at once. */
import { readFileSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";
import { addressOption, formatAddress, requireGatewayHome, type Address } from "@narses/coordination/gateway";
import { InvalidArgumentError, Option, readTokens, type Command, type Tokens } from "@narses/cli";
import type { Definitions } from "../agent/definitions.ts";
import { readSettings } from "../agent/files.ts";
import { checkMeta } from "../protocol/registrations.ts";
import type { Peer } from "../service/datacenters.ts";
import type { ConsulGenesis } from "../state-machine/app.ts";
import type { Pairs } from "../state-machine/operations.ts";
import { splitPair } from "../http/call.ts";

export const DNS_ADDRESS_DEFAULT: Address = { host: "127.0.0.1", port: 8600 };

export interface ServeFlags {
  readonly node: string;
  readonly advertise: string;
  readonly nodeMeta: Pairs;
  readonly services: readonly Definitions[];
  readonly peer: readonly Peer[];
  readonly tokens: Tokens;
  readonly dns: boolean;
  readonly dnsListen: Address;
  readonly dnsPublic: boolean;
}

/** The name of a datacenter is a label in DNS. */
export function datacenterOption(text: string): string {
  if (!/^[a-z0-9][a-z0-9_-]{0,31}$/.test(text) || ["service", "node", "query", "addr"].includes(text))
    throw new InvalidArgumentError(
      "A datacenter's name must have 1 to 32 small letters, digits or dashes, such as dc1.",
    );
  return text;
}

function nodeOption(text: string): string {
  if (!/^[\w.-]{1,128}$/.test(text))
    throw new InvalidArgumentError("It must have 1 to 128 letters, digits, dots or dashes.");
  return text;
}

function advertiseOption(text: string): string {
  if (isIP(text) === 0 || ["0.0.0.0", "::"].includes(text))
    throw new InvalidArgumentError("It must be the IP address under which other hosts reach this one.");
  return text;
}

function nodeMetaOption(text: string, earlier: Pairs = []): Pairs {
  try {
    return checkMeta([...earlier, splitPair(text)]);
  } catch (error) {
    throw new InvalidArgumentError(`${(error as Error).message}.`);
  }
}

/** The file of a restored cluster names no datacenter. The mirror reports a damaged file, and checks the name again. */
function datacenterIn(home: string): string | undefined {
  try {
    return (JSON.parse(readFileSync(join(home, "cluster.json"), "utf8")) as { genesis?: ConsulGenesis }).genesis
      ?.datacenter;
  } catch {
    return undefined;
  }
}

function peerOption(text: string, earlier: readonly Peer[] = []): readonly Peer[] {
  const [, name, home] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  if (name === undefined || home === undefined)
    throw new InvalidArgumentError("It must be NAME=DIR, such as dc2=./dc2/gateway-1.");
  if (earlier.some((peer) => peer.name === name))
    throw new InvalidArgumentError(`The datacenter ${name} is named twice.`);
  requireGatewayHome(home, "peer");
  const own = datacenterIn(home) ?? name;
  if (own !== name) throw new InvalidArgumentError(`${home} belongs to the datacenter ${own}.`);
  return [...earlier, { name: datacenterOption(name), home }];
}

const servicesOption = (path: string, earlier: readonly Definitions[] = []): readonly Definitions[] => [
  ...earlier,
  readSettings(path),
];

export function addServeOptions(command: Command): void {
  const dnsListen = new Option("--dns-listen <HOST:PORT>", "address for DNS over UDP and TCP").argParser(addressOption);
  command
    .option("--node <NAME>", "name of this host in the catalog (default: the name of the gateway's home)", nodeOption)
    .option(
      "--advertise <IP>",
      "address of this host in the catalog; only a cluster on loopback needs none",
      advertiseOption,
    )
    .option("--node-meta <KEY:VALUE>", "metadata of this host; repeat it for more", nodeMetaOption)
    .option(
      "--services <PATH>",
      "register the services and checks in this JSON file or directory; repeat it for more",
      servicesOption,
    )
    .option(
      "--peer <NAME=DIR>",
      "follow the datacenter NAME with DIR, a gateway home of its cluster; repeat it for more",
      peerOption,
    )
    .option(
      "--tokens <FILE>",
      'admit only clients with a token; each line is "reader TOKEN" or "writer TOKEN"',
      (path) => readTokens(path),
    )
    .addOption(dnsListen.default(DNS_ADDRESS_DEFAULT, formatAddress(DNS_ADDRESS_DEFAULT)))
    .option("--dns-public", "allow --dns-listen beyond loopback, although DNS has no tokens and no TLS")
    .option("--no-dns", "serve no DNS");
}
