/** Describes the plans that wait for approvals, as `status` shows them to one party. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { approversOf } from "@narses/client";
import type { ClusterConfig } from "@narses/core";
import type { ClusterHealth } from "@narses/admin";
import { peekAtHome, publicKeyIn } from "../locations.ts";
import type { ClientFlags } from "../options.ts";
import type { Product } from "../product.ts";
import { quoted } from "./quoted.ts";

/** Returns the approver's key that the flags name, and the options with which it signs. */
function approverIn(
  { dir, key, cluster: file }: ClientFlags,
  cluster: ClusterConfig,
): { key: unknown; options: string } {
  if (cluster.admins === undefined) {
    const home = dir ?? ".";
    if (!existsSync(join(home, "replica.json")))
      return { key: undefined, options: `--home HOME --dir ${quoted(home)}` };
    return { key: publicKeyIn(peekAtHome(home).key), options: `--home ${quoted(home)}` };
  }
  const path = key ?? join(dir ?? ".", "admin.key");
  const own = cluster.admins.keys.find((admin) => admin === publicKeyIn(path));
  const where = file === undefined ? `--dir ${quoted(dir ?? ".")}` : `--cluster ${quoted(file)}`;
  return { key: own, options: `--key ${own === undefined ? "FILE" : quoted(path)} ${where}` };
}

export function planLines(
  plans: ClusterHealth["plans"],
  cluster: ClusterConfig,
  flags: ClientFlags,
  { name }: Product,
): readonly string[] {
  const { keys, needed } = approversOf(cluster);
  const own = approverIn(flags, cluster);
  const nameOf = (key: string): string =>
    cluster.admins === undefined ? `replica ${keys.indexOf(key)}` : `administrator ${key.slice(0, 8)}…`;
  return (plans ?? []).map(({ id, signed, expiresAtMs }) => {
    const who = signed.length === 0 ? "" : ` (${signed.map(nameOf).join(", ")})`;
    const until = expiresAtMs === undefined ? "" : `, and expires at ${new Date(expiresAtMs).toISOString()}`;
    const state = `a plan for epoch ${cluster.epoch + 1} has ${signed.length} of ${needed} approvals${who}${until}`;
    const hasSigned = signed.some((key) => key === own.key);
    const advice = !hasSigned
      ? "To review and approve it"
      : signed.length < needed
        ? "You have approved it. To take that back"
        : "You have approved it. To see what it waits for, or to apply it";
    const verb = hasSigned && signed.length < needed ? "withdraw" : "approve";
    return `${state}. ${advice}:\n  ${name} cluster ${verb} ${id} ${own.options}`;
  });
}
