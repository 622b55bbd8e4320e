/**
 * Reads the files that are dropped on the page, which are cluster files, their link files, or receipts. They are
 * recognised by content, never by name.
 */
import { bareProofIn, documentsIn } from "@narses/client";
import { clusterIdOf, type ClusterConfig } from "narses/client";

/** The maximum size of one file in bytes. The page holds the whole file in memory. */
export const FILE_BYTES_MAX: number = 64 << 20;

export interface ReceiptLine {
  readonly file: string;
  readonly line: number;
  /** Whether the receipt proves an operation or the value of a state key. */
  readonly about: "operation" | "state";
  readonly bytes: Uint8Array;
  /** Maps each payment id to the index of its operation in the bundle. Absent for a single receipt. */
  readonly payments: Readonly<Record<string, number>> | undefined;
}

/** A file such as `cluster.json.links.1`. Its first link ends the epoch `after`. */
export interface LinkFile {
  readonly clusterId: string;
  readonly after: number;
  readonly links: readonly string[];
}

export type Dropped =
  | { readonly kind: "links"; readonly file: string; readonly linkFile: LinkFile }
  | { readonly kind: "cluster"; readonly file: string; readonly text: string }
  /** `problem` is set when the last line is truncated. The earlier lines are not affected. */
  | {
      readonly kind: "receipts";
      readonly file: string;
      readonly lines: readonly ReceiptLine[];
      readonly problem?: string;
    }
  | { readonly kind: "unknown"; readonly file: string; readonly problem: string };

function readPayments(value: unknown): ReceiptLine["payments"] {
  if (value === undefined) return undefined;
  if (
    typeof value !== "object" ||
    value === null ||
    !Object.values(value).every((index) => Number.isSafeInteger(index) && index >= 0)
  ) {
    throw new TypeError('"payments" must map each payment to its index in the bundle');
  }
  return value as Record<string, number>;
}

function readLine(file: string, line: number, text: string): ReceiptLine {
  const { type, version, receipt, payments } = JSON.parse(text) as {
    type?: unknown;
    version?: unknown;
    receipt?: unknown;
    payments?: unknown;
  };
  if ((type !== "narses-receipt" && type !== "narses-state-receipt") || version !== 1 || typeof receipt !== "string")
    throw new TypeError("it is not a version 1 receipt");
  return {
    file,
    line,
    about: type === "narses-receipt" ? "operation" : "state",
    bytes: Uint8Array.fromBase64(receipt),
    payments: readPayments(payments),
  };
}

/** Returns the fields of a file that is one JSON object. */
function fieldsIn(text: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" ? { ...value } : {};
  } catch {
    return {};
  }
}

/** Returns the cluster file with the links of those link files that continue it. The links are not verified yet. */
export function withLinkFiles(cluster: ClusterConfig, linkFiles: readonly LinkFile[]): ClusterConfig {
  const id = clusterIdOf(cluster);
  let { links = [] } = cluster;
  for (const linkFile of linkFiles.toSorted((a, b) => a.after - b.after)) {
    const known = cluster.epoch + links.length - linkFile.after;
    if (linkFile.clusterId === id && known >= 0) links = [...links, ...linkFile.links.slice(known)];
  }
  return { ...cluster, links };
}

/** The second byte of a proof names its kind. */
const STATE_PROOF_TAG = 99;

/** `bytes` is needed only for a file that is no text. */
export function readDropped(file: string, text: string, bytes: Uint8Array = new Uint8Array()): Dropped {
  const bare = bareProofIn(bytes, text);
  if (bare !== undefined) {
    const about = bare[1] === STATE_PROOF_TAG ? "state" : "operation";
    return { kind: "receipts", file, lines: [{ file, line: 1, about, bytes: bare, payments: undefined }] };
  }
  const { replicas, clusterId, after, links } = fieldsIn(text);
  if (replicas !== undefined) return { kind: "cluster", file, text };
  if (typeof clusterId === "string" && typeof after === "number" && Array.isArray(links))
    return { kind: "links", file, linkFile: { clusterId, after, links: links.map(String) } };
  const lines: ReceiptLine[] = [];
  const documents = documentsIn(text);
  for (const { line, text: document } of documents) {
    try {
      lines.push(readLine(file, line, document));
    } catch (error) {
      if (error instanceof SyntaxError && lines.length > 0 && documents.next().done === true)
        return {
          kind: "receipts",
          file,
          lines,
          problem: `line ${line} is cut off, so this file does not prove the payments on that line`,
        };
      return {
        kind: "unknown",
        file,
        problem:
          `line ${line} is neither a receipt nor a cluster file: ` +
          (error instanceof Error ? error.message : String(error)),
      };
    }
  }
  return lines.length === 0 ? { kind: "unknown", file, problem: "it is empty" } : { kind: "receipts", file, lines };
}
