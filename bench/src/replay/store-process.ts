/** A child process that holds the state store of one checkout, with the page size of a new cluster. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { seqNum, TODAYS_PARAMETERS } from "@narses/core";
import type * as Crypto from "@narses/crypto";
import type * as Storage from "@narses/storage";
import { serve } from "../load/ipc.ts";
import { sampleProcess, writtenBytes } from "../load/sample.ts";
import type { Probed } from "./probe.ts";

const [checkout = "", directory = ""] = process.argv.slice(2);
const load = <Module>(path: string): Promise<Module> =>
  import(pathToFileURL(join(checkout, "packages", path)).href) as Promise<Module>;
const { hasher } = await load<typeof Crypto>("crypto/src/index.ts");
const { bucketOf, openStateStore } = await load<typeof Storage>("storage/src/index.ts");
const { pageSplitBytes = 0 } = TODAYS_PARAMETERS;

/** With its key and its header, an entry has 130 bytes. */
const VALUE_BYTES = 110;
const SLOTS_PER_CHECKPOINT = 128;
const FILLED_PER_SLOT = 2_000;

const state = await openStateStore({ directory, hasher });
const value = Buffer.alloc(VALUE_BYTES, 1);
const keyOf = (index: number): string => `a/${String(index).padStart(12, "0")}`;
let seq = 0;

async function slot(indexes: Iterable<number>): Promise<void> {
  if (pageSplitBytes > 0) state.splitPages?.(pageSplitBytes);
  value.writeUInt32BE(++seq);
  for (const index of indexes) state.put(keyOf(index), value);
  state.root();
  await (seq % SLOTS_PER_CHECKPOINT === 0 ? state.checkpoint(seqNum(seq)) : state.writeEarly?.());
}

/** Writes the keys in the order of their pages, so that each page is written about once. */
async function fill(keys: number): Promise<void> {
  const sorted = new Float64Array(keys).map(
    (_, index) => bucketOf(hasher, keyOf(index), state.bucketBits) * keys + index,
  );
  const indexes = sorted.sort().map((each) => each % keys);
  for (let at = 0; at < keys; at += FILLED_PER_SLOT) await slot(indexes.subarray(at, at + FILLED_PER_SLOT));
}

serve({ fill, slot, sample: (): Partial<Probed> => ({ ...sampleProcess(), writtenBytes: writtenBytes() }) });
