import { toHex } from "narses";
import { hasher } from "narses/protocol";
import { z } from "zod";

export const COMPANIES = ["acme", "birch", "cobalt", "delta"] as const;

const lot = z.string().regex(/^[a-z0-9-]{1,40}$/);
const hex32 = z.string().regex(/^[0-9a-f]{64}$/);

export const operation = z.discriminatedUnion("type", [
  z.object({ type: z.literal("join"), company: z.enum(COMPANIES) }),
  z.object({ type: z.literal("open"), lot, phaseMs: z.int().min(1).max(86_400_000) }),
  z.object({ type: z.literal("commit"), lot, seal: hex32 }),
  z.object({ type: z.literal("reveal"), lot, amount: z.int().min(1), salt: hex32 }),
  z.object({ type: z.literal("advance"), lot }),
]);
export type Op = z.infer<typeof operation>;

export const question = z.object({ type: z.literal("standing"), lot });
export type Question = z.infer<typeof question>;

export type Refusal =
  | "ALREADY_JOINED"
  | "NOT_JOINED"
  | "LOT_EXISTS"
  | "NO_SUCH_LOT"
  | "WRONG_PHASE"
  | "ALREADY_COMMITTED"
  | "WRONG_SEAL"
  | "TIMER_ONLY";

export interface Bid {
  readonly lot: string;
  readonly company: string;
  readonly amount: number;
}

export interface Standing {
  phase: "bidding" | "revealing" | "closed";
  winner: { company: string; amount: number } | null;
}

export interface AuctionEvent {
  readonly lot: string;
  readonly type: "committed" | "revealed" | Standing["phase"];
}

/** Hashes a bid. The random salt stops rivals from finding the amount by trying all amounts. */
export function sealOf({ lot, company, amount }: Bid, salt: string): string {
  return toHex(hasher.sha256(new TextEncoder().encode(JSON.stringify([lot, company, amount, salt]))));
}
