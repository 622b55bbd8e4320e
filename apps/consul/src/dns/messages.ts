/** Turns the bytes of a DNS question into those of its answer, within the size that the client can take. */
import dns, { type Answer, type OptAnswer, type Packet } from "dns-packet";
import { startOfAuthority, type Items, type Resolve } from "./records.ts";
import { HEADER_BYTES, MessageWriter } from "./writer.ts";

/** The largest answer over UDP for a client without EDNS. Further records are left out. */
const PLAIN_UDP_BYTES_MAX = 512;
/** The largest answer over UDP, whatever a client offers with EDNS, as in Consul. Further records are left out. */
const UDP_BYTES_MAX = 65_467;
/** The largest message that DNS over TCP can carry. Further records are left out. */
const TCP_BYTES_MAX = 65_535;

const RCODES = { NOERROR: 0, FORMERR: 1, SERVFAIL: 2, NXDOMAIN: 3, NOTIMP: 4, REFUSED: 5 } as const;
const OPCODE_BITS = 0x7800;
const RESPONSE_BIT = 0x8000;

/** Adds the metadata of each node once, while it fits. */
function addMetadata(writer: MessageWriter, lists: Iterable<readonly Answer[]>, limit: number): void {
  for (const records of lists) {
    for (const record of records) {
      if (writer.length + writer.sizeOf(record) > limit) return;
      writer.add("additionals", record);
    }
  }
}

/**
 * Adds answers while they fit together with their addresses, and returns whether the message counts as truncated. As in
 * Consul, a part of the instances does not, because clients such as HAProxy discard such a message and never try TCP.
 */
async function fill(writer: MessageWriter, items: Items, limit: number): Promise<boolean> {
  const addresses: Answer[] = [];
  const hosts = new Set<string>();
  const metadata = new Map<string, readonly Answer[]>();
  let reserved = 0;
  let isEmpty = true;
  for await (const { answer, additionals } of items) {
    writer.add("answers", answer);
    const own = additionals.filter(({ type, name }) => type !== "TXT" && !hosts.has(name));
    for (const record of own) reserved += writer.sizeOf(record);
    if (writer.length + reserved > limit) {
      writer.removeLast("answers");
      if (isEmpty || answer.type === "TXT") return true;
      break;
    }
    isEmpty = false;
    addresses.push(...own);
    for (const { name } of own) hosts.add(name);
    const texts = additionals.filter(({ type }) => type === "TXT");
    if (texts[0] !== undefined) metadata.set(texts[0].name, texts);
  }
  if (isEmpty) writer.add("authorities", startOfAuthority());
  for (const record of addresses) writer.add("additionals", record);
  addMetadata(writer, metadata.values(), limit);
  return false;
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
  const udpPayloadSize = Math.min(UDP_BYTES_MAX, Math.max(PLAIN_UDP_BYTES_MAX, offer ?? 0));
  const edns = offer === undefined ? undefined : ({ type: "OPT", name: ".", udpPayloadSize } as OptAnswer);
  const writer = new MessageWriter({ ...header, flags: echoed, questions: [question] });
  const found = await resolve({ name: question.name, type: question.type, ttl: 0 });
  let flags: number = RCODES[typeof found === "string" ? found : "NOERROR"];
  if (found !== "REFUSED" && found !== "SERVFAIL") {
    const limit = (isTcp ? TCP_BYTES_MAX : udpPayloadSize) - (edns === undefined ? 0 : writer.sizeOf(edns));
    const isTruncated = await fill(writer, found === "NXDOMAIN" ? [] : found, limit);
    flags |= dns.AUTHORITATIVE_ANSWER | (isTruncated ? dns.TRUNCATED_RESPONSE : 0);
  }
  if (edns !== undefined) writer.add("additionals", edns);
  return writer.finish(flags);
}
