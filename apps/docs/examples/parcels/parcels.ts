/** The SQL and the routes that read. They are the same before and after the conversion. */
import express, { type Express } from "express";
import type { Sql } from "./database.ts";

export interface Parcel {
  readonly id: string;
  readonly contents: string;
  readonly holder: string;
  readonly grams?: number | undefined;
}

export async function saveParcel(sql: Sql, { id, contents, holder }: Parcel): Promise<void> {
  const upsert = "INSERT INTO parcels VALUES ($1, $2, $3) ON CONFLICT (id) DO UPDATE SET holder = excluded.holder";
  await sql(upsert, id, contents, holder);
  await sql("INSERT INTO history SELECT COALESCE(MAX(number), 0) + 1, $1, $2 FROM history", id, holder);
}

export function createWeb(sql: Sql): Express {
  const web = express().use(express.json());
  web.get("/parcels", async ({ query: { after } }, response) => {
    const page = "SELECT * FROM parcels WHERE id > $1 ORDER BY id LIMIT 100";
    response.json(await sql(page, typeof after === "string" ? after : ""));
  });
  web.get("/parcels/:id/history", async ({ params }, response) => {
    response.json(await sql("SELECT holder FROM history WHERE parcel = $1 ORDER BY number", params.id));
  });
  return web;
}
