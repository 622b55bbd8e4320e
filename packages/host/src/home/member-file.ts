/**
 * Defines `member.json`, the public description that a party sends to whoever assembles a cluster file or a plan. The
 * replica's key signs it, so an edit on the way is noticed. A file that was replaced whole is noticed by its party,
 * whose key is then missing from the cluster file.
 */
import { fromHex, NarsesError, toHex } from "@narses/core";
import { verifyingKey } from "@narses/crypto";
import { canonicalJson, DOMAIN } from "@narses/wire";
import * as z from "zod";
import { readJson, shapeError } from "./cluster-file.ts";

/** `member.json` is read up to this size. */
export const MEMBER_FILE_BYTES_MAX: number = 64 << 10;

/** The contents of `member.json`. All keys are public keys of 64 hex digits. */
export interface MemberFile {
  readonly version: 1;
  /** The party's name, for people. */
  readonly name: string;
  /** The replica id that the party asks for in a running cluster. A founder has none. */
  readonly id?: number | undefined;
  /** The key that signs the replica's protocol messages. */
  readonly publicKey: string;
  /** The key of the replica's libp2p identity. */
  readonly networkKey: string;
  /** The multiaddrs at which the others reach the replica. */
  readonly addresses: readonly string[];
  /** The key in the party's `admin.key`, with which it submits. */
  readonly adminKey: string;
  /** The party's further client keys, such as that of its gateway. */
  readonly clientKeys: readonly string[];
  /** The signature of `publicKey` over all other fields, in hex. */
  readonly signature: string;
}

const key = z.string().regex(/^[0-9a-f]{64}$/, "must be 64 lower-case hex digits");
/** Names and addresses are shown to reviewers, so they must hold nothing that a terminal would act on or hide. */
const ADDRESS = /^\/(?:ip4|ip6|dns)\/[A-Za-z0-9.:-]{1,253}\/tcp\/[1-9]\d{0,4}(?:\/ws)?$/;
const schema = z.strictObject({
  version: z.literal(1),
  name: z.string().regex(/^[^\p{C}\p{Zl}\p{Zp}]{1,60}$/u, "must have 1 to 60 visible characters"),
  id: z.int().min(0).max(255).optional(),
  publicKey: key,
  networkKey: key,
  addresses: z.array(z.string().regex(ADDRESS, "must be a host and a TCP port, as a multiaddr")).min(1).max(8),
  adminKey: key,
  clientKeys: z.array(key).max(16),
  signature: z.string().regex(/^[0-9a-f]{128}$/, "must be 128 hex digits"),
});

const signingInput = (fields: Omit<MemberFile, "signature">): Uint8Array =>
  Buffer.concat([DOMAIN.member, Buffer.from(canonicalJson(fields))]);

function isSigned({ signature, ...fields }: MemberFile): boolean {
  try {
    return verifyingKey(fromHex(fields.publicKey)).verify(signingInput(fields), fromHex(signature));
  } catch {
    return false; // The text is not a valid public key.
  }
}

/** @throws NarsesError CONFIG_INVALID, naming `source`, unless `json` is a member file as its party has signed it. */
function parseMember(json: unknown, source: string): MemberFile {
  const parsed = schema.safeParse(json);
  if (!parsed.success) throw shapeError(source, parsed.error);
  if (isSigned(parsed.data)) return parsed.data;
  const problem =
    "its signature does not match, so it was changed after `member new` wrote it; ask its party for it again";
  throw new NarsesError("CONFIG_INVALID", `${source}: ${problem}`, { source, field: "signature" });
}

/** @throws NarsesError CONFIG_INVALID for an invalid field. */
export const signMember = (
  fields: Omit<MemberFile, "signature">,
  sign: (message: Uint8Array) => Uint8Array,
): MemberFile => parseMember({ ...fields, signature: toHex(sign(signingInput(fields))) }, "the new member");

/**
 * Reads a `member.json` that `narses member new` has written, and checks its signature.
 * @throws NarsesError CONFIG_INVALID, naming the file and the field.
 * @example
 * const members = await Promise.all(["a.json", "b.json", "c.json", "d.json"].map(loadMember));
 * const { clusterPath } = await createCluster("founding", { members, clients: "listed" });
 */
export async function loadMember(path: string): Promise<MemberFile> {
  return parseMember(await readJson(path, MEMBER_FILE_BYTES_MAX), path);
}

export const clientKeysOf = ({ adminKey, clientKeys }: MemberFile): readonly string[] => [adminKey, ...clientKeys];

/** Returns what no two members may share, each with the word for it. */
const uniqueValuesOf = (member: MemberFile): readonly (readonly [string, string])[] => [
  ...[member.publicKey, member.networkKey, ...clientKeysOf(member)].map((own) => ["key", own] as const),
  ...member.addresses.map((address) => ["address", address.replace(/\/ws$/, "").toLowerCase()] as const),
  ["name", JSON.stringify(member.name.normalize("NFKC").trim().toLowerCase())],
];

/**
 * Checks the founders of a cluster, and returns them.
 * @throws NarsesError CONFIG_INVALID if a signature is wrong, or if two share a key, an address or a name.
 */
export function checkMembers(members: readonly MemberFile[]): readonly [MemberFile, ...MemberFile[]] {
  const invalid = (problem: string): NarsesError => new NarsesError("CONFIG_INVALID", problem, { field: "members" });
  const [first, ...others] = members.map((member, index) => parseMember(member, `member ${index}`));
  if (first === undefined) throw invalid("a cluster needs at least one member");
  const owners = new Map<string, string>();
  for (const [index, member] of members.entries()) {
    const who = `member ${index} (${member.name})`;
    if (member.id !== undefined)
      throw invalid(`${who} was made to join a running cluster; a founder runs \`member new\` without --as`);
    for (const [what, value] of uniqueValuesOf(member)) {
      const owner = owners.get(value);
      if (owner !== undefined) throw invalid(`${owner} and ${who} have the same ${what}, ${value}; each needs its own`);
      owners.set(value, who);
    }
  }
  return [first, ...others];
}
