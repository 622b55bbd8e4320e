/** Opens a client or a mirror in a Node process. */
export { connect, type ConnectOptions } from "./connect.ts";
export { copyState, type StateCopy } from "./copy-state.ts";
export { follow, type FollowOptions } from "./follow.ts";
