/** Formats the trace lines of Raft and Multi-Paxos clusters, using the marks of `LEGEND`. */
import type { AnyProtocol, Effect, Input } from "@narses/core";
import { shortDigest } from "./format.ts";
import { REMARK } from "../base/trace.ts";

/** Formats any value compactly. It omits byte arrays, and writes batches, bundles and digests as short digests. */
function words(value: object): string {
  return JSON.stringify(value, (key, inner: unknown) => {
    if (inner === undefined || inner instanceof Uint8Array || key === "type") return undefined;
    if (typeof inner === "string" && /^[0-9a-f]{64}$/.test(inner)) return inner.slice(0, 6);
    if (key === "batch" || key === "bundle") return (inner as { readonly digest: string }).digest.slice(0, 6);
    return inner;
  }).replaceAll('"', "");
}

const messageText = (message: { readonly type: string }): string => `${message.type} ${words(message)}`;

export function formatCrashInput(input: Input<AnyProtocol>): string {
  if (input.type === "message") return `r${input.from}: ${messageText(input.message)}`;
  if (input.type === "request") return `request ${shortDigest(input.bundle.digest)}`;
  return `${input.type} ${words(input)}`;
}

export function formatCrashEffect(effect: Effect<AnyProtocol>): string {
  switch (effect.type) {
    case "persist":
      return `! ${effect.record.type} ${words(effect.record)}`;
    case "send":
      return `> r${effect.to}: ${messageText(effect.message)}`;
    case "execute":
      return `= execute n${effect.seq} ${shortDigest(effect.certificate.digest)}${effect.checkpoint ? " and checkpoint" : ""}`;
    case "view-entered":
      return `* r${effect.primary} leads, v${effect.view}`;
    case "view-left":
      return `* no leader: ${effect.code ?? "OTHER"}${REMARK}${effect.reason}`;
    default:
      return `# ${effect.type} ${words(effect)}`;
  }
}
