/** The page on which an auditor verifies receipt files. Text is always inserted as text, never as markup. */
import { Epochs, parseClusterFile, type ClusterConfig } from "narses/client";
import {
  FILE_BYTES_MAX,
  readDropped,
  withLinkFiles,
  type Dropped,
  type LinkFile,
  type ReceiptLine,
} from "./documents.ts";
import { judge, MARKS, type Row, type Verdict } from "./verdict.ts";

/** The maximum number of valid or replayed receipts that are shown in full. Every refused or invalid one is shown. */
const VALID_SHOWN_MAX = 200;

interface Page {
  cluster: ClusterConfig | undefined;
  readonly lines: ReceiptLine[];
  /** The verdicts for files that could not be read as a cluster file or as receipts. */
  readonly linkFiles: LinkFile[];
  readonly problems: Verdict[];
}

const page: Page = { cluster: undefined, lines: [], linkFiles: [], problems: [] };

function byId(id: string): HTMLElement {
  const found = document.getElementById(id);
  if (found === null) throw new TypeError(`the page has no element ${id}`);
  return found;
}

function element(tag: string, className: string, content: string | readonly Node[]): HTMLElement {
  const made = document.createElement(tag);
  if (className !== "") made.className = className;
  if (typeof content === "string") made.textContent = content;
  else made.append(...content);
  return made;
}

const rowNodes = (rows: readonly Row[]): readonly Node[] =>
  rows.flatMap(({ name, value, hex }) => [element("dt", "", name), element("dd", hex ? "hex" : "", value)]);

function card({ is, title, from, rows }: Verdict): HTMLElement {
  const mark = element("span", "mark", MARKS[is]);
  const heading = element("h2", "", [mark, element("span", "", title), element("span", "from", from)]);
  return element("article", `card ${is}`, [heading, element("dl", "", rowNodes(rows))]);
}

function showCluster(file: ClusterConfig): void {
  const { clusterId, current } = new Epochs(file);
  const {
    cluster,
    quorums: { n, f, weak },
    start,
  } = current;
  const since = start.root === undefined ? "since the cluster was founded" : `since block ${start.seq + 1}`;
  const rows: readonly Row[] = [
    { name: "cluster id", value: clusterId, hex: true },
    { name: "replicas", value: `${n}, of which f = ${f} may be faulty; a receipt needs ${weak} signatures` },
    { name: "epoch", value: `${cluster.epoch}, ${since}; this file does not know of keys that were retired later` },
  ];
  byId("cluster").replaceChildren(
    element("article", "card", [
      element("h2", "", [element("span", "", `Cluster “${cluster.name}”`)]),
      element("dl", "", rowNodes(rows)),
    ]),
  );
  byId("cluster").hidden = false;
}

function fill(slot: string, hint: string, value: string): void {
  byId(slot).classList.add("filled");
  byId(hint).textContent = value;
}

function show(): void {
  const { cluster, lines, problems } = page;
  if (cluster !== undefined) showCluster(cluster);
  const verdicts = [...problems, ...(cluster === undefined ? [] : lines.flatMap((line) => judge(line, cluster)))];
  const { valid = [], replayed = [], refused = [], invalid = [] } = Object.groupBy(verdicts, ({ is }) => is);
  const good = [...replayed, ...valid];
  byId("verdicts").replaceChildren(...[...invalid, ...refused, ...good.slice(0, VALID_SHOWN_MAX)].map(card));
  const counts = [
    ...(refused.length === 0 ? [] : [`${refused.length} refused`]),
    ...(replayed.length === 0 ? [] : [`${replayed.length} replayed`]),
    `${valid.length} valid`,
    `${invalid.length} not valid`,
  ];
  const waiting =
    cluster === undefined && lines.length > 0 ? "The receipts are loaded, but the cluster file is missing." : "";
  const hidden = good.length > VALID_SHOWN_MAX ? ` (the first ${VALID_SHOWN_MAX} are shown)` : "";
  byId("summary").textContent = verdicts.length === 0 ? waiting : `${counts.join(", ")}${hidden}. ${waiting}`;
}

/** A wrong link throws here. */
const verified = (cluster: ClusterConfig, linkFiles: readonly LinkFile[]): ClusterConfig =>
  new Epochs(withLinkFiles(cluster, linkFiles)).file;

function take(dropped: Dropped): void {
  switch (dropped.kind) {
    case "cluster":
      page.cluster = verified(parseClusterFile(dropped.text, dropped.file), page.linkFiles);
      fill("cluster-slot", "cluster-hint", dropped.file);
      break;
    case "links":
      page.cluster &&= verified(page.cluster, [...page.linkFiles, dropped.linkFile]);
      page.linkFiles.push(dropped.linkFile);
      break;
    case "receipts":
      page.lines.push(...dropped.lines);
      fill("receipt-slot", "receipt-hint", `${page.lines.length} receipt${page.lines.length === 1 ? "" : "s"}`);
      if (dropped.problem !== undefined) throw new TypeError(dropped.problem);
      break;
    case "unknown":
      throw new TypeError(dropped.problem);
  }
}

async function takeFiles(files: Iterable<File>): Promise<void> {
  for (const file of files) {
    try {
      if (file.size > FILE_BYTES_MAX)
        throw new RangeError(`has ${file.size} bytes, more than the limit of ${FILE_BYTES_MAX}; split it by lines`);
      const bytes = await file.bytes();
      take(readDropped(file.name, new TextDecoder().decode(bytes), bytes));
    } catch (error) {
      page.problems.push({
        is: "invalid",
        title: "file",
        from: file.name,
        rows: [{ name: "reason", value: error instanceof Error ? error.message : String(error) }],
      });
    }
  }
  show();
}

function listen(): void {
  for (const id of ["cluster-input", "receipt-input"]) {
    const input = byId(id) as HTMLInputElement;
    input.addEventListener("change", () => {
      const files = [...(input.files ?? [])];
      input.value = ""; // This allows the same file to be chosen again.
      void takeFiles(files);
    });
  }
  const { body } = document;
  body.addEventListener("dragover", (event) => {
    event.preventDefault();
    body.classList.add("dropping");
  });
  body.addEventListener("dragleave", () => body.classList.remove("dropping"));
  body.addEventListener("drop", (event) => {
    event.preventDefault();
    body.classList.remove("dropping");
    void takeFiles([...(event.dataTransfer?.files ?? [])]);
  });
}

listen();
