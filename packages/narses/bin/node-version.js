/** Ends a program on an older Node before anything is written. Such a Node must be able to parse this file. */
import { nodeRefusal } from "./node-refusal.js";

const refusal = nodeRefusal();
if (refusal !== undefined) {
  process.stderr.write(`error: ${refusal}\n`);
  process.exit(3);
}
