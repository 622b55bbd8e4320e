/** Decodes a block only if a listener looks into it. Many listeners only want to know that the state has changed. */
import { decodeAgreedBlock, withoutCertificate, type AgreedBlock, type DecodedBlock } from "@narses/client";

const INSPECT = Symbol.for("nodejs.util.inspect.custom");
/** What a queued call of a listener counts, apart from the content of its block. */
export const CALL_BYTES = 3_072;
/** The memory of the objects that describe a bundle or a result. */
const BUNDLE_BYTES = 768;
const RESULT_BYTES = 112;

/** Returns the memory that a block takes while it waits for a listener. */
export function bytesOfBlock({ block }: AgreedBlock): number {
  // Bundles and results are views of one encoded block, and each bundle has a result.
  const encoded = block.results.find(({ length }) => length > 0)?.[0]?.buffer;
  let bytes = CALL_BYTES + (encoded?.byteLength ?? 0);
  for (const { length } of block.results) bytes += BUNDLE_BYTES + RESULT_BYTES * length;
  return bytes;
}

/** Returns an object that compares, copies and prints like the result of `decodeAgreedBlock`. */
export function lazyBlock(agreed: AgreedBlock): DecodedBlock {
  // No listener sees the certificate, whose decoded votes can outweigh the rest of the block.
  let content: AgreedBlock | DecodedBlock = withoutCertificate(agreed);
  const decoded = (): DecodedBlock => {
    if ("block" in content) content = decodeAgreedBlock(content);
    return content;
  };
  const block = {
    seq: agreed.block.header.seq,
    hash: agreed.hash,
    time: agreed.block.header.timestampMs,
    get operations() {
      return decoded().operations;
    },
    set operations(operations) {
      content = { ...decoded(), operations };
    },
    get events() {
      return decoded().events;
    },
    set events(events) {
      content = { ...decoded(), events };
    },
  };
  return Object.defineProperty(block, INSPECT, { value: () => ({ ...block }) });
}
