/** The parts of `crash` that only the two engines use. They may change in any release. */
export { batchBytes, hasRoom, messageBytes, newWindow, noteAcknowledged, noteSent, type SendWindow } from "./window.ts";
