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
const [stored] = await database.sql<{ seq: unknown; position: string | null }>("SELECT * FROM progress");
if (stored?.position === null && Number(stored.seq) !== 0) throw new RangeError("the table progress has no position");

const sync = await syncDatabase(client, {
  // After you have rebuilt the tables, set position to "copied", and seq to the last block that they hold.
  ...(stored?.position === "copied" ? { from: Number(stored.seq) + 1 } : { after: stored?.position }),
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

function fail(response: Response, error: unknown): undefined {
  const { message } = error as Error;
  const refusal = client.refusalOf(error);
  if (refusal !== undefined) response.status(422).json(refusal);
  else if (error instanceof TypeError || error instanceof RangeError) response.status(400).json({ message });
  else if (error instanceof NarsesError) {
    const code = error.data["code"] ?? error.code;
    response.status(code === "IDEMPOTENCY_CONFLICT" || code === "ALREADY_EXECUTED" ? 409 : 503).json({ code, message });
  } else throw error;
}

async function write(request: Request, response: Response, fields: Partial<Operation>): Promise<void> {
  const operation = { ...request.body, ...fields } as Operation; // The client checks it against the schema.
  const idempotencyKey = request.get("idempotency-key");
  const done = await client.submit(operation, { idempotencyKey }).catch((error: unknown) => fail(response, error));
  if (done === undefined) return;
  await sync.reached(done.seq); // The user's next SELECT sees this write.
  response.json(done.result);
}

const web = createWeb(database.sql);
web.post("/parcels", (request, response) => write(request, response, { type: "register" }));
web.post("/parcels/:id/handovers", (request, response) =>
  write(request, response, { type: "handOver", id: request.params.id }),
);
await once(web.listen(Number(port), "127.0.0.1"), "listening");
console.log(`ready http://127.0.0.1:${port}`);
await sync.done; // If delivery stops, the process ends, and its supervisor starts it again.
