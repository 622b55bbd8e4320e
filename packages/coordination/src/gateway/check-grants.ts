/** The check of `doctor` that fails while several parties run a service without grants. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { collectReports, confirmedNotices, readCluster, withConnection, type Product } from "@narses/cli";
import { NarsesError } from "@narses/core";
import { foundersIn, type GrantTerms } from "../machine/grants.ts";
import { NO_GRANTS, SHARED_BY_PARTIES } from "../machine/notices.ts";

type Check = NonNullable<Product["checkHome"]>;

/** Returns undefined if too few replicas answer. A replica's key may only read, so this asks for their notices. */
async function hasGrants(...[flags, signal]: Parameters<Check>): Promise<boolean | undefined> {
  try {
    return await withConnection(flags, { anonymous: true, signal }, async (connection) => {
      const { f } = connection.epochs.current.cluster;
      const lists = (await collectReports(connection)).map(({ status }) => status?.notices ?? []);
      const notices = confirmedNotices(lists, f);
      return notices.length === 0 ? undefined : notices.some(({ text }) => text === SHARED_BY_PARTIES);
    });
  } catch (error) {
    if (!(error instanceof NarsesError)) throw error;
    return undefined;
  }
}

export function grantsCheckOf(terms: GrantTerms): Check {
  return async (flags, signal) => {
    // Only the home of a party has a member file. A cluster with one owner needs no grants.
    if (!existsSync(join(flags.dir, "member.json"))) return [];
    const check = "grants";
    // Grants cannot be switched off, so those of the founding settle the question.
    const { genesis } = await readCluster(flags);
    const isGranted = foundersIn(genesis, terms).length > 0 || (await hasGrants(flags, signal));
    if (isGranted === undefined) {
      const text = "the cluster file has none, and too few replicas answer; run this again when the cluster runs";
      return [{ check, level: "warning", text }];
    }
    if (!isGranted) return [{ check, level: "failure", text: NO_GRANTS }];
    return [{ check, level: "ok", text: "each party writes only under its prefixes" }];
  };
}
