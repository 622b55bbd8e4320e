/** Opens a stored cluster file whose links continue in two link files. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { Epochs, parseClusterFile } from "@narses/client";
import { loadCluster } from "@narses/host";
import { expect, test } from "vitest";
import { readDropped, withLinkFiles } from "../../apps/ledger/verify-page/documents.ts";

test("the links in the files beside a cluster file lead to its third epoch", async () => {
  const cluster = await loadCluster(fileURLToPath(new URL("link-files-1/cluster.json", import.meta.url)));
  expect(new Epochs(cluster).current).toMatchObject({ cluster: { epoch: 3 }, start: { seq: 24 } });
});

test("the ledger's verification page takes the link files in any order", () => {
  const read = (name: string): string => readFileSync(new URL(`link-files-1/${name}`, import.meta.url), "utf8");
  const dropped = ["cluster.json.links.2", "cluster.json.links.1"].map((name) => readDropped(name, read(name)));
  const linkFiles = dropped.flatMap((each) => (each.kind === "links" ? [each.linkFile] : []));
  expect(new Epochs(withLinkFiles(parseClusterFile(read("cluster.json")), linkFiles)).count).toBe(4);
});
