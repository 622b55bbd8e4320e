/**
 * Converts the blocks of whole replicas to the form that oracles read. Results become text, which also shows whether a
 * request took effect in this block.
 */
import type { Block, Bundle, Digest } from "@narses/core";
import { decodeResult } from "@narses/wire";
import type { SimBlock } from "../engine/app.ts";

/** Formats a value as JSON without whitespace, because spaces separate the results of a bundle. */
const valueText = (value: unknown): string => (JSON.stringify(value) ?? "null").replaceAll(/\s/g, "_");

/** The result of an operation for which its block had no work left. It uses up the request id, and changes nothing. */
export const DEFERRED = "deferred";

/** Returns the text by which clients and oracles compare a result. "duplicate" means that nothing was executed. */
export function resultText(result: Uint8Array): string {
  const decoded = decodeResult(result);
  if (!decoded.ok) return `undecodable-${result.length}`;
  const { value } = decoded;
  switch (value.status) {
    case "ok":
      return value.events === undefined
        ? valueText(value.value)
        : `${valueText(value.value)}+${valueText(value.events)}`;
    case "rejected":
      return `!${value.code}`;
    case "not-executed":
      return value.code === "WORK_DEFERRED" ? DEFERRED : "duplicate";
  }
}

export const resultLine = (ridFirst: number, results: readonly Uint8Array[]): string =>
  results.map((result, i) => `${ridFirst + i}:${resultText(result)}`).join(" ");

/**
 * Decodes each block of the correct replicas once, however many execute it. Blocks arrive in order, because some correct
 * replica executes slot n before any executes slot n + 1.
 */
export class BlockReader {
  private readonly known = new Map<Digest, SimBlock>();
  /** The slot at which each request first took effect, and its result. */
  private readonly effects = new Map<string, { readonly seq: number; readonly text: string }>();

  read(block: Block, hash: Digest): SimBlock {
    const held = this.known.get(hash);
    if (held !== undefined) return held;
    const results = (block.batch?.bundles ?? []).map((bundle, i) =>
      this.line(block.header.seq, bundle, block.results[i] ?? []),
    );
    const read: SimBlock = { header: block.header, hash, batch: block.batch, results, certificate: block.certificate };
    this.known.set(hash, read);
    return read;
  }

  private line(seq: number, bundle: Bundle, results: readonly Uint8Array[]): string {
    return results
      .map((result, i) => {
        const rid = bundle.ridFirst + i;
        const text = resultText(result);
        const key = `${bundle.client} ${bundle.session} ${rid}`;
        const first = this.effects.get(key);
        if (first === undefined && text !== "duplicate") this.effects.set(key, { seq, text });
        // A repeated bundle gets the cached result, and nothing is executed.
        return `${rid}:${first !== undefined && first.seq < seq && first.text === text ? "duplicate" : text}`;
      })
      .join(" ");
  }
}
