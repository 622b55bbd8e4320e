import { once } from "node:events";
import express, { type Request, type Response } from "express";
import { connect, NarsesError, syncDatabase } from "narses";
import { app, type Operation } from "./app.ts";
import { openDatabase } from "./database.ts";
import { keepDocument } from "./documents.ts";
import { createWeb, saveParcel } from "./parcels.ts";

const [cluster = "cluster.json", key = "client.key", address = "parcels.sqlite", port = "3000"] = process.argv.slice(2);
const documents = process.argv[6] ?? "documents";
const client = await connect({ cluster, key, app });
const database = await openDatabase(address);
const [stored] = await database.sql<{ seq: unknown; position: string | null }>("SELECT * FROM progress");
if (stored?.position === null && Number(stored.seq) !== 0) throw new RangeError("the table progress has no position");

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

async function write(request: Request, response: Response, operation: Operation): Promise<void> {
  const idempotencyKey = request.get("idempotency-key");
  const done = await client.submit(operation, { idempotencyKey }).catch((error: unknown) => fail(response, error));
  if (done === undefined) return;
  await sync.reached(done.seq); // The user's next SELECT sees this write.
  response.json(done.result);
}

// The client checks each body against the schema.
const web = createWeb(database.sql);
web.post("/parcels", (request, response) => write(request, response, { ...request.body, type: "register" }));
web.post("/parcels/:id/handovers", (request, response) =>
  write(request, response, { ...request.body, type: "handOver", id: request.params.id }),
);
web.post("/parcels/:id/policy", (request, response) =>
  write(request, response, { ...request.body, type: "insure", id: request.params.id }),
);
web.put("/parcels/:id/waybill", express.raw({ limit: 2 ** 24 }), async (request, response) => {
  if (!(request.body instanceof Uint8Array))
    return void response.status(415).json({ message: "send application/octet-stream" });
  const fingerprint = await keepDocument(documents, request.body);
  await write(request, response, { type: "attach", id: request.params.id, ...fingerprint });
});
web.use("/documents", express.static(documents));
await once(web.listen(Number(port), "127.0.0.1"), "listening");
console.log(`ready http://127.0.0.1:${port}`);
await sync.done; // If delivery stops, the process ends, and its supervisor starts it again.
