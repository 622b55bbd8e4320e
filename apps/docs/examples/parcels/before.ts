/** The application before its conversion. One organisation runs it, and the others must believe its database. */
import { z } from "zod";
import { openDatabase } from "./database.ts";
import { createWeb, saveParcel, type Parcel } from "./parcels.ts";

const database = await openDatabase("before.sqlite");
const web = createWeb(database.sql);
const find = async (id: string): Promise<Parcel | undefined> =>
  (await database.sql<Parcel>("SELECT * FROM parcels WHERE id = $1", id))[0];

web.post("/parcels", async (request, response) => {
  const { label, contents } = z.object({ label: z.string(), contents: z.string() }).parse(request.body);
  if ((await find(label)) !== undefined) return response.status(422).json({ code: "PARCEL_EXISTS" });
  const parcel = { id: label, contents, holder: "acme" };
  await database.transaction((sql) => saveParcel(sql, parcel));
  return response.json(parcel);
});

web.post("/parcels/:id/handovers", async (request, response) => {
  const { to } = z.object({ to: z.string() }).parse(request.body);
  const held = await find(request.params.id);
  if (held?.holder !== "acme") return response.status(422).json({ code: "NOT_HOLDER" });
  const parcel = { ...held, holder: to };
  await database.transaction((sql) => saveParcel(sql, parcel));
  return response.json(parcel);
});

web.listen(3000, "127.0.0.1");
