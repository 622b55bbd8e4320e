/**
 * A snapshot that etcd 3.4.23 saved, and its answer to a range of all keys just before. The store has several levels of
 * pages, a compaction, deleted and rewritten keys, leases, a user and a role. Its last revision is a deletion.
 */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";

const unpack = (name: string): Buffer => gunzipSync(readFileSync(new URL(name, import.meta.url)));

export const SNAPSHOT: Buffer = unpack("etcd-3.4.db.gz");
export const RANGE = JSON.parse(unpack("etcd-3.4-range.json.gz").toString()) as {
  readonly header: { readonly revision: string };
  readonly kvs: readonly object[];
};
