/** The mirror without files or sockets, for a simulator. */
export { RunningMirror } from "./follow/mirror.ts";
