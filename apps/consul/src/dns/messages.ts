/** Turns the bytes of a DNS question into those of its answer, within the size that the client can take. */
import dns, { type Answer, type OptAnswer, type Packet } from "dns-packet";
import { startOfAuthority, type Asked, type Item } from "./records.ts";
import type { Resolution } from "./resolver.ts";

const HEADER_BYTES = 12;
/** The largest answer over UDP for a client without EDNS. A larger one is truncated. */
const PLAIN_UDP_BYTES_MAX = 512;
/** The largest answer over UDP for a client with EDNS. A larger one is truncated. */
const UDP_BYTES_MAX = 4_096;
/** The largest message that DNS over TCP can carry. A larger answer is truncated. */
const TCP_BYTES_MAX = 65_535;

const RCODES = { NOERROR: 0, FORMERR: 1, SERVFAIL: 2, NXDOMAIN: 3, NOTIMP: 4, REFUSED: 5 } as const;
const OPCODE_BITS = 0x7800;
const RESPONSE_BIT = 0x8000;

export type Resolve = (asked: Asked) => Resolution | Promise<Resolution>;

const EDNS = { type: "OPT", name: ".", udpPayloadSize: UDP_BYTES_MAX } as OptAnswer;

const sizeOf = (answers: readonly Answer[]): number => dns.encodingLength({ answers: [...answers] }) - HEADER_BYTES;

/** Adds records while they fit. Additional records are optional, so only a missing answer counts as truncation. */
function fill(packet: Record<"answers" | "additionals", Answer[]>, items: Iterable<Item>, room: number): boolean {
  const additionals: Answer[] = [];
  let left = room;
  let isTruncated = false;
  for (const item of items) {
    const size = sizeOf([item.answer]);
    isTruncated = size > left;
    if (isTruncated) break;
    left -= size;
    packet.answers.push(item.answer);
    additionals.push(...item.additionals);
  }
  const seen = new Set<string>();
  // The addresses of SRV targets matter more than the metadata of their nodes.
  for (const record of additionals.sort((a, b) => Number(a.type === "TXT") - Number(b.type === "TXT"))) {
    const id = `${record.name} ${String((record as { data: unknown }).data)}`;
    if (seen.has(id)) continue;
    seen.add(id);
    left -= sizeOf([record]);
    if (left < 0) break;
    packet.additionals.push(record);
  }
  return isTruncated;
}

/** Returns undefined unless the message holds one question whose name the answer can repeat unchanged. */
function decodeQuestion(message: Buffer): Packet | undefined {
  // The counts are checked first, so that a forged one costs no time.
  if (message.readUInt16BE(4) !== 1 || message.readUInt32BE(6) !== 0 || message.readUInt16BE(10) > 2) return undefined;
  try {
    const packet = dns.decode(message);
    const repeated = dns.encode({ questions: packet.questions }).subarray(HEADER_BYTES);
    return repeated.equals(message.subarray(HEADER_BYTES, HEADER_BYTES + repeated.length)) ? packet : undefined;
  } catch {
    return undefined;
  }
}

/** Returns undefined if the message deserves no answer. Answering an answer could start an endless exchange. */
export async function answerMessage(message: Buffer, isTcp: boolean, resolve: Resolve): Promise<Buffer | undefined> {
  if (message.length < HEADER_BYTES || (message.readUInt16BE(2) & RESPONSE_BIT) !== 0) return undefined;
  const header = { type: "response", id: message.readUInt16BE(0) } as const;
  const echoed = message.readUInt16BE(2) & (OPCODE_BITS | dns.RECURSION_DESIRED);
  if ((echoed & OPCODE_BITS) !== 0) return dns.encode({ ...header, flags: echoed | RCODES.NOTIMP });
  const query = decodeQuestion(message);
  const question = query?.questions?.[0];
  if (question === undefined) return dns.encode({ ...header, flags: echoed | RCODES.FORMERR });

  const offer = query?.additionals?.find((record) => record.type === "OPT")?.udpPayloadSize;
  const packet = {
    ...header,
    questions: [question],
    answers: [] as Answer[],
    additionals: offer === undefined ? [] : [EDNS as Answer],
  };
  const resolution = await resolve({ name: question.name, type: question.type, ttl: 0 });
  if (resolution === "REFUSED" || resolution === "SERVFAIL")
    return dns.encode({ ...packet, flags: echoed | RCODES[resolution] });
  const limit = isTcp ? TCP_BYTES_MAX : Math.min(UDP_BYTES_MAX, Math.max(PLAIN_UDP_BYTES_MAX, offer ?? 0));
  const isTruncated = resolution !== "NXDOMAIN" && fill(packet, resolution, limit - dns.encodingLength(packet));
  const code = RCODES[resolution === "NXDOMAIN" ? resolution : "NOERROR"];
  const flags = echoed | dns.AUTHORITATIVE_ANSWER | (isTruncated ? dns.TRUNCATED_RESPONSE : 0) | code;
  return dns.encode({
    ...packet,
    flags,
    authorities: packet.answers.length === 0 && !isTruncated ? [startOfAuthority()] : [],
  });
}
