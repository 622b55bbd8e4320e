/** Decodes a block only if a listener looks into it. Many listeners only want to know that the state has changed. */
import type { DecodedBlock } from "@narses/client";
import { decodeAgreedBlock, type AgreedBlock } from "@narses/client/internal";

const INSPECT = Symbol.for("nodejs.util.inspect.custom");

/** Returns an object that compares, copies and prints like the result of `decodeAgreedBlock`. */
export function lazyBlock(agreed: AgreedBlock): DecodedBlock {
  let content: AgreedBlock | DecodedBlock = agreed;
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
