/** Checks the addresses of a plan before anybody signs it. Replicas look at them only when they dial. */
import { AdminError, type ClusterConfig } from "@narses/core";
import { checkAddresses } from "@narses/network";
import { visible } from "../text.ts";

/** @throws NarsesError CONFIG_INVALID, naming an address at which no replica can be reached. */
export function refuseBadAddresses(next: ClusterConfig): void {
  checkAddresses(next);
  const owners = new Map<string, number>();
  for (const { id, addresses } of next.replicas) {
    for (const address of addresses) {
      const invalid = (problem: string): AdminError =>
        new AdminError("CONFIG_INVALID", "invalid", `the address ${visible(address)} of replica ${id} ${problem}`, {
          field: "address",
        });
      if (/\/tcp\/0+(\/|$)/.test(address)) throw invalid("has port 0, which nobody can dial; name its real port");
      const owner = owners.get(address) ?? id;
      if (owner !== id) throw invalid(`is also that of replica ${owner}; give each its own host or port`);
      owners.set(address, id);
    }
  }
}
