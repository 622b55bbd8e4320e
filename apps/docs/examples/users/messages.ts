/** The operations and questions, which the rules, the login server and the page share. */
import { z } from "zod";

export const hex32 = z.string().regex(/^[0-9a-f]{64}$/);
const partyName = z.string().regex(/^[a-z0-9-]{1,40}$/);
/** OpenID Connect allows a subject of up to 255 ASCII characters. */
const user = z.string().regex(/^[ -~]{1,255}$/, "must have 1 to 255 ASCII characters");

export const founders = z.record(partyName, z.object({ manager: hex32, login: hex32, gateway: hex32 }));

/** A key's own signature over `consentText`. It is valid before the time `until`. */
export const consent = z.object({ key: hex32, until: z.int(), signature: z.string().regex(/^[0-9a-f]{128}$/) });
export type Consent = z.infer<typeof consent>;

export const operation = z.discriminatedUnion("type", [
  z.object({ type: z.literal("enrol"), user, attempt: hex32, consent }),
  z.object({ type: z.literal("remove"), user }),
  z.object({ type: z.literal("replace"), role: z.enum(["login", "gateway"]), consent }),
  z.object({ type: z.literal("expire"), key: hex32 }),
  z.object({ type: z.literal("write"), text: z.string().min(1).max(200) }),
]);
export type Op = z.infer<typeof operation>;

export const question = z.discriminatedUnion("type", [
  z.object({ type: z.literal("me") }),
  z.object({ type: z.literal("notes") }),
]);

export interface Terms {
  readonly clusterId: string;
  readonly party: string;
  /** The only key that may submit the consent: the login server's or the manager's. */
  readonly sponsor: string;
  /** The id of a login attempt, or the role "login" or "gateway". */
  readonly purpose: string;
  readonly until: number;
}

/** Returns what a key signs to join a party. The first item keeps it apart from everything else that the key signs. */
export function consentText({ clusterId, party, sponsor, purpose, until }: Terms): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(["consent to enrol", clusterId, party, sponsor, purpose, until]));
}

/** What the login server tells its page. */
export interface Settings {
  readonly party: string;
  readonly sponsor: string;
  readonly gateway: string;
  /** The cluster file. */
  readonly cluster: unknown;
  /** The server's clock, because a device's clock may be wrong. */
  readonly time: number;
}
