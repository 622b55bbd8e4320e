/** The operations and questions, which the rules, the login server and the page share. */
import { z } from "zod";

export const hex32 = z.string().regex(/^[0-9a-f]{64}$/);
const id = z.string().regex(/^[0-9a-f-]{36}$/);
/** A sealed note's row is its writer's party and its id, so no party can take another's row. */
export const row = z.string().max(80);
const parties = z
  .array(z.string().regex(/^[a-z0-9-]{1,40}$/))
  .min(1)
  .max(8);
/** Each recipient adds about 1,600 bytes. */
const sealed = z.instanceof(Uint8Array).refine(({ length }) => length <= 16_384, "must have at most 16384 bytes");

export const operation = z.discriminatedUnion("type", [
  z.object({ type: z.literal("write"), text: z.string().min(1).max(200) }),
  z.object({ type: z.literal("writeSealed"), id, to: parties, sealed }),
]);

export const question = z.discriminatedUnion("type", [
  z.object({ type: z.literal("me") }),
  z.object({ type: z.literal("notes") }),
  z.object({ type: z.literal("parties") }),
  z.object({ type: z.literal("encryptionKeys"), parties }),
  z.object({ type: z.literal("sealed"), row, reader: hex32 }),
]);

export const writerOf = (party: string, user: string): string => `${party}/${user}`;

/** Returns what a user's key signs to have a note opened by the login server with the key `server`. */
export const openingText = (server: string, row: string, until: number): Uint8Array =>
  new TextEncoder().encode(JSON.stringify(["open a sealed note", server, row, until]));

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
