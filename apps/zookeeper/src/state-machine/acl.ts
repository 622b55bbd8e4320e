/** Access control lists with the schemes world, digest, auth and ip. */
import { PERMISSION, type Acl, type AclEntry, type Identity } from "./vocabulary.ts";

/** The most characters in the entries of one list. A longer list is invalid. All replicas must use the same value. */
const ACL_LENGTH_MAX = 32_768;

export const OPEN_ACL: Acl = [[PERMISSION.ALL, "world", "anyone"]];

const NETWORK = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})(?:\/(\d{1,2}))?$/;
const DIGEST = /^[^:]*:[^:]+:*$/;

/** Parses an IPv4 address with an optional number of leading bits. */
function networkOf(id: string): { readonly address: number; readonly bits: number } | undefined {
  const match = NETWORK.exec(id);
  if (match === null) return undefined;
  const octets = match.slice(1, 5).map(Number);
  const bits = Number(match[5] ?? 32);
  if (bits > 32 || octets.some((octet) => octet > 255)) return undefined;
  return { address: octets.reduce((sum, octet) => sum * 256 + octet, 0), bits };
}

function isInNetwork(address: string, id: string): boolean {
  const [own, network] = [networkOf(address), networkOf(id)];
  if (own === undefined || network === undefined) return false;
  const size = 2 ** (32 - network.bits);
  return Math.floor(own.address / size) === Math.floor(network.address / size);
}

function matches([, scheme, id]: AclEntry, identities: readonly Identity[]): boolean {
  if (scheme === "world") return true;
  return identities.some(([own, ownId]) => own === scheme && (scheme === "ip" ? isInNetwork(ownId, id) : ownId === id));
}

/** Returns whether the identities have at least one of the permissions. */
export const allows = (acl: Acl, identities: readonly Identity[], permissions: number): boolean =>
  acl.some((entry) => (entry[0] & permissions) !== 0 && matches(entry, identities));

export const isSuper = (superDigest: string | undefined, identities: readonly Identity[]): boolean =>
  identities.some(([scheme, id]) => scheme === "digest" && id === superDigest);

/** Returns what an entry stands for. The scheme auth stands for every user that the connection has logged in as. */
function expand(entry: AclEntry, identities: readonly Identity[]): Acl {
  const [permissions, scheme, id] = entry;
  if (scheme === "auth")
    return identities.filter(([own]) => own === "digest").map(([own, ownId]) => [permissions, own, ownId]);
  const isValid =
    (scheme === "world" && id === "anyone") ||
    (scheme === "digest" && DIGEST.test(id)) ||
    (scheme === "ip" && networkOf(id) !== undefined);
  return isValid ? [entry] : [];
}

/** Returns the list that is stored for a requested one, or undefined if that is invalid. */
export function storedAcl(requested: Acl, identities: readonly Identity[]): Acl | undefined {
  const acl: AclEntry[] = [];
  let length = 0;
  for (const entry of new Map(requested.map((own) => [JSON.stringify(own), own])).values()) {
    const entries = expand(entry, identities);
    for (const [, scheme, id] of entries) length += scheme.length + id.length;
    if (entries.length === 0 || length > ACL_LENGTH_MAX) return undefined;
    acl.push(...entries);
  }
  return acl.length === 0 ? undefined : acl;
}
