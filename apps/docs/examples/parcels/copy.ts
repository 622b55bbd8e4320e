import { copyState, loadRules } from "narses";
import { app, history, parcels } from "./app.ts";
import { openDatabase } from "./database.ts";

const [cluster = "cluster.json", key = "client.key", address = "parcels.sqlite", rules] = process.argv.slice(2);
const database = await openDatabase(address);
const options = { cluster, key, app: rules === undefined ? app : await loadRules(rules) };

await copyState(options, ({ seq, position, pages }) =>
  database.transaction(async (sql) => {
    await sql("UPDATE progress SET seq = $1, position = $2", seq, position);
    await sql("DELETE FROM parcels");
    await sql("DELETE FROM history");
    for await (const rows of pages(parcels))
      for (const { id, value } of rows)
        await sql("INSERT INTO parcels VALUES ($1, $2, $3)", id, value.contents, value.holder);
    let number = 0;
    for await (const rows of pages(history.table))
      for (const { value } of rows)
        await sql("INSERT INTO history VALUES ($1, $2, $3)", ++number, value.row.id, value.row.holder);
  }),
);
console.log("The database holds the current rows. Start the server.");
