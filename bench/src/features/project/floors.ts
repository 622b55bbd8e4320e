/** Does the jobs of the features without Narses. */
import { createHash, generateKeyPairSync, sign, verify } from "node:crypto";
import { once } from "node:events";
import { createReadStream, createWriteStream, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { json } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { scattered } from "./app.ts";

const database = new DatabaseSync(":memory:");
database.exec("CREATE TABLE post (id TEXT PRIMARY KEY, score INTEGER, title TEXT); CREATE INDEX score ON post (score)");

export function insertIntoSqlite(rows: number, seed: number): void {
  const insert = database.prepare("INSERT INTO post VALUES (?, ?, ?)");
  database.exec("BEGIN");
  for (let i = 0; i < rows; i++) insert.run(String(i), scattered(seed, i), `post ${i}`);
  database.exec("COMMIT");
}

export function pageThroughSqlite(pages: number, limit: number): void {
  const page = database.prepare("SELECT * FROM post WHERE score < ? ORDER BY score DESC LIMIT ?");
  for (let i = 0, below = 2 ** 32; i < pages; i++) below = Number(page.all(below, limit).at(-1)?.["score"] ?? 2 ** 32);
}

/** Reads a file or the files of a folder, hashes them, and writes durable copies. */
export async function hashAndCopy(path: string): Promise<void> {
  const paths = statSync(path).isDirectory() ? readdirSync(path).map((name) => join(path, name)) : [path];
  for (const file of paths.filter((each) => statSync(each).isFile())) {
    const hash = createHash("sha256");
    const source = createReadStream(file, { highWaterMark: 1 << 20 }).on("data", (chunk) => hash.update(chunk));
    await pipeline(source, createWriteStream("copy", { flush: true }));
    rmSync("copy");
  }
}

export function splitCells(file: string): number {
  const lines = readFileSync(file, "utf8").split("\n");
  return lines.map((line) => line.split(",")).length;
}

export function checkSignatures(count: number): void {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const message = Buffer.alloc(100);
  const signature = sign(null, message, privateKey);
  for (let i = 0; i < count; i++) verify(null, message, publicKey, signature);
}

/** Starts a server that answers JSON with the same JSON, and returns its URL. */
export async function serveBare(port: number): Promise<string> {
  const server = createServer((request, response) => {
    void json(request).then((body) => response.end(JSON.stringify(body)));
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${port}`;
}
