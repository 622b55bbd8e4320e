import { once } from "node:events";
import type { Request, Response } from "express";
import { connect, NarsesError, syncDatabase } from "narses";
import { app, type Operation } from "./app.ts";
import { openDatabase } from "./database.ts";
import { createWeb, saveParcel } from "./parcels.ts";

const [cluster = "cluster.json", key = "client.key", address = "parcels.sqlite", port = "3000"] = process.argv.slice(2);
const client = await connect({ cluster, key, app });
const database = await openDatabase(address);
await database.sql("CREATE TABLE IF NOT EXISTS progress (id INTEGER PRIMARY KEY, seq BIGINT, position TEXT)");
await database.sql("INSERT INTO progress VALUES (1, 0, NULL) ON CONFLICT DO NOTHING");
const [stored] = await database.sql<{ position: string | null }>("SELECT position FROM progress");

const sync = await syncDatabase(client, {
  after: stored?.position,
  onBlock: ({ seq, events }, position) =>
    database.transaction(async (sql) => {
      // No row changes if another process has already stored this block.
      const advance = "UPDATE progress SET seq = $1, position = $2 WHERE seq = $3 RETURNING id";
      if ((await sql(advance, seq, position, seq - 1)).length === 1) {
        for (const parcel of events) await saveParcel(sql, parcel);
      } else if ((await sql("SELECT id FROM progress WHERE seq >= $1", seq)).length === 0) {
        throw new RangeError(`the database has lost blocks before ${seq}; restart the server to fetch them again`);
      }
    }),
});

async function write(request: Request, response: Response, fields: Partial<Operation>): Promise<void> {
  try {
    const operation = { ...request.body, ...fields } as Operation; // The client checks it against the schema.
    const { result, seq } = await client.submit(operation, { idempotencyKey: request.get("idempotency-key") });
    await sync.reached(seq); // The user's next SELECT sees this write.
    response.json(result);
  } catch (error) {
    const refusal = client.refusalOf(error);
    if (refusal !== undefined) return void response.status(422).json(refusal);
    if (!(error instanceof NarsesError)) throw error;
    const isFinal = error.code === "IDEMPOTENCY_CONFLICT" || error.code === "NOT_EXECUTED";
    response.status(isFinal ? 409 : 503).json({ code: error.code, message: error.message });
  }
}

const web = createWeb(database.sql);
web.post("/parcels", (request, response) => write(request, response, { type: "register" }));
web.post("/parcels/:id/handovers", (request, response) =>
  write(request, response, { type: "handOver", id: request.params.id }),
);
await once(web.listen(Number(port), "127.0.0.1"), "listening");
console.log(`ready http://127.0.0.1:${port}`);
await sync.done; // If delivery stops, the process ends, and its supervisor starts it again.
