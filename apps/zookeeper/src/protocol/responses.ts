/** Encodes greetings, events and the answers to writes. */
import { ERROR, type EventType } from "../state-machine/vocabulary.ts";
import type { Answer } from "../state-machine/work.ts";
import { JuteWriter } from "./jute.ts";
import { OP, type Greeting, type WriteBody } from "./requests.ts";

export const PASSWORD_BYTES = 16;
const EVENT_XID = -1;
const STATE_CONNECTED = 3;
/** The type of a failed part of a multi, and of the header that ends the list. */
const NO_TYPE = -1;

/** Begins an answer. A body follows only if there is no error. */
export const reply = (xid: number, zxid: number, error: number = ERROR.OK): JuteWriter =>
  new JuteWriter().int(xid).long(zxid).int(error);

/** Returns the error of a finished answer, which follows the length, the xid and the zxid. */
export const errorIn = (frame: Buffer): number => frame.readInt32BE(16);

export interface Granted {
  readonly timeoutMs: number;
  readonly session: string;
  readonly password: Uint8Array;
}

/** Clients take this answer to mean that their session has expired. */
export const NO_SESSION: Granted = { timeoutMs: 0, session: "", password: new Uint8Array(PASSWORD_BYTES) };

export function greetingFrame({ hasReadOnlyFlag }: Greeting, { timeoutMs, session, password }: Granted): Buffer {
  const writer = new JuteWriter().int(0).int(timeoutMs).session(session).buffer(password);
  return (hasReadOnlyFlag ? writer.boolean(false) : writer).finish();
}

export const eventFrame = (event: EventType, path: string): Buffer =>
  reply(EVENT_XID, -1).int(event).int(STATE_CONNECTED).string(path).finish();

export const beginPart = (writer: JuteWriter, op: number): JuteWriter => writer.int(op).boolean(false).int(ERROR.OK);
export const failedPart = (writer: JuteWriter, error: number): JuteWriter =>
  writer.int(NO_TYPE).boolean(false).int(error).int(error);
export const endParts = (writer: JuteWriter): JuteWriter => writer.int(NO_TYPE).boolean(true).int(-1);

function writeAnswer(writer: JuteWriter, op: number, { path, stat }: Answer): JuteWriter {
  if (path !== undefined) writer.string(path);
  return stat === undefined || op === OP.CREATE ? writer : writer.stat(stat);
}

export function answerFrame(xid: number, zxid: number, { op, partOps = [] }: WriteBody, answer: Answer): Buffer {
  const { error, parts } = answer;
  if (parts === undefined) return writeAnswer(reply(xid, zxid, error), op, answer).finish();
  // A multi that fails has no error in its own header.
  const writer = reply(xid, zxid);
  for (const [index, part] of parts.entries()) {
    const own = partOps[index] ?? NO_TYPE;
    if (error === ERROR.OK) writeAnswer(beginPart(writer, own), own, part);
    else failedPart(writer, part.error);
  }
  return endParts(writer).finish();
}
