/**
 * `scan-program.ts DIRECTORY` scans a state's database, and prints how much the heap's old generation grew for each
 * page. A young collection falls into the first batch, so V8 sees nearly all entries survive it.
 */
import { getHeapSpaceStatistics } from "node:v8";
import { LevelBackend, openStateDatabase } from "../../packages/storage/src/state/level-backend.ts";

const PAGES = 50_000;
const collect = globalThis.gc!;
const oldBytes = () => getHeapSpaceStatistics().find((space) => space.space_name === "old_space")!.space_used_size;

const backend = new LevelBackend(await openStateDatabase({ directory: process.argv[2]! }));
await backend.write({ staged: new Map(Array.from({ length: PAGES }, (_, bucket) => [bucket, new Uint8Array(13)])) });
collect();
collect();

const before = oldBytes();
let most = before;
let pages = 0;
for await (const [bucket] of backend.staged()) {
  if (bucket === 0) collect({ type: "minor" });
  if (++pages % 1_000 === 0) most = Math.max(most, oldBytes());
}
await backend.close();
process.stdout.write(JSON.stringify({ pages, bytesPerPage: (most - before) / pages }));
