import { connect } from "narses";
import { app } from "./app.ts";
import type { Sql } from "./database.ts";
import type { Parcel } from "./parcels.ts";

/** Registers the parcels that an organisation holds according to its old database. */
export async function load(old: Sql, holder: string, files: { cluster: string; key: string }): Promise<void> {
  await using client = await connect({ ...files, app });
  const page = "SELECT * FROM parcels WHERE holder = $1 AND id > $2 ORDER BY id LIMIT 200";
  for (let after: string | undefined = ""; after !== undefined;) {
    const rows: Parcel[] = await old(page, holder, after);
    const outcomes = await client.submitMany(
      rows.map(({ id, contents }) => ({ type: "register", label: id, contents })),
    );
    for (const [index, outcome] of outcomes.entries()) {
      if (outcome.status === "fulfilled" || client.refusalOf(outcome.reason)?.code === "PARCEL_EXISTS") continue;
      throw new RangeError(`parcel ${rows[index]?.id} was not loaded`, { cause: outcome.reason });
    }
    after = rows.at(-1)?.id;
  }
}
