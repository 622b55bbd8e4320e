/** Counts the answers that clients have rejected because no correct replica would send them. */
import { verdict, type RejectionCode } from "@narses/core";
import type { Client } from "narses";
import type { Distrust } from "./api.ts";

export function distrustOf(clients: readonly Client[]): readonly Distrust[] {
  const found = new Map<string, Distrust>();
  for (const [replica, codes] of clients.flatMap((client) => Object.entries(client.status().rejected))) {
    for (const [code, count] of Object.entries(codes)) {
      if (verdict({ code: code as RejectionCode, detail: "" }) !== "misbehaviour") continue;
      const key = `${replica} ${code}`;
      found.set(key, { replica: Number(replica), code, count: count + (found.get(key)?.count ?? 0) });
    }
  }
  return [...found.values()];
}
