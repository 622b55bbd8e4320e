/**
 * Refuses revoked certificates by their serial numbers, as etcd does. OpenSSL's own check needs a current list from every
 * authority of a chain, so a list that has expired would lock out all clients.
 */
import type { TLSSocket } from "node:tls";
import type { Logger } from "@narses/core";
import { readInputFile } from "@narses/storage/input-file";
import { checked } from "./certificates.ts";

/** A larger list of revoked certificates is refused. */
const REVOCATION_FILE_BYTES_MAX = 64 << 20;

const INTEGER = 0x02;
const SEQUENCE = 0x30;
const TIMES = [0x17, 0x18];

interface Element {
  readonly tag: number;
  readonly contents: Buffer;
}

/** Splits one level of DER. */
function elementsOf(bytes: Buffer): Element[] {
  const elements: Element[] = [];
  for (let at = 0; at < bytes.length;) {
    const size = bytes.readUInt8(at + 1);
    const start = at + 2 + Math.max(0, size - 0x80);
    const end = start + (size < 0x80 ? size : bytes.readUIntBE(at + 2, size - 0x80));
    if (end > bytes.length) throw new RangeError("the list is cut off");
    elements.push({ tag: bytes.readUInt8(at), contents: bytes.subarray(start, end) });
    at = end;
  }
  return elements;
}

function contentsOf(element: Element | undefined, ...tags: number[]): Buffer {
  if (element === undefined || !tags.includes(element.tag)) throw new RangeError("the file holds something else");
  return element.contents;
}

const fieldsOf = (element: Element | undefined): Element[] => elementsOf(contentsOf(element, SEQUENCE));
const serialOf = (hex: string): string => hex.toLowerCase().replace(/^0+/, "");

/** A list has an optional version, an algorithm, an issuer, one or two times, and then any entries (RFC 5280). */
function serialsOf(list: Element | undefined): string[] {
  const fields = fieldsOf(fieldsOf(list)[0]);
  const [, , time, ...rest] = fields.slice(fields[0]?.tag === INTEGER ? 1 : 0);
  contentsOf(time, ...TIMES);
  const entries = rest.filter(({ tag }) => tag === SEQUENCE).flatMap(fieldsOf);
  return entries.map((entry) => serialOf(contentsOf(fieldsOf(entry)[0], INTEGER).toString("hex")));
}

function serialsIn(file: Buffer): Set<string> {
  const [, ...texts] = file.toString("latin1").split("-----BEGIN X509 CRL-----");
  const decoded = texts.map((text) => Buffer.from(text.slice(0, text.indexOf("-")), "base64"));
  const [first, ...others] = elementsOf(texts.length === 0 ? file : Buffer.concat(decoded));
  return new Set([first, ...others].flatMap(serialsOf));
}

export class Revocations {
  readonly #file: string;
  #contents: Buffer | undefined;
  #serials = new Set<string>();
  #problem: string | undefined;

  /** @throws NarsesError CONFIG_INVALID if the file holds no revocation list. */
  constructor(file: string) {
    this.#file = file;
    this.#read();
  }

  reload(logger: Logger): void {
    try {
      if (this.#read()) logger.info({ revoked: this.#serials.size }, `${this.#file} was reloaded`);
      this.#problem = undefined;
    } catch (error) {
      const { message } = error as Error;
      if (message !== this.#problem) logger.warn({}, `${message}. The server keeps the list that it has`);
      this.#problem = message;
    }
  }

  /** Checks every certificate that the client has sent. Node shows that chain only to its first reader. */
  refuses(socket: TLSSocket): boolean {
    for (let sent = socket.getPeerX509Certificate(); sent !== undefined; sent = sent.issuerCertificate)
      if (this.#serials.has(serialOf(sent.serialNumber))) return true;
    return false;
  }

  #read(): boolean {
    return checked(this.#file, "pass a certificate revocation list in PEM or DER", () => {
      const contents = readInputFile(this.#file, REVOCATION_FILE_BYTES_MAX);
      if (this.#contents?.equals(contents) === true) return false;
      this.#serials = serialsIn(contents);
      this.#contents = contents;
      return true;
    });
  }
}
