/** The parsers that read bytes from outside, each with valid inputs and with the errors that it may throw. */
import { answerMessage } from "../../apps/consul/src/dns/messages.ts";
import { Filter } from "../../apps/consul/src/filter/filter.ts";
import { SERVICE } from "../../apps/consul/src/filter/selectors.ts";
import { parseDuration } from "../../apps/consul/src/protocol/durations.ts";
import { ConsulError } from "../../apps/consul/src/protocol/errors.ts";
import { Fields, parseJson } from "../../apps/consul/src/protocol/fields.ts";
import { readService } from "../../apps/consul/src/protocol/registrations.ts";
import { decode, encode } from "../../apps/etcd/src/protocol/binary-codec.ts";
import { fromJson, splitObjects } from "../../apps/etcd/src/protocol/json-codec.ts";
import { schemaOf } from "../../apps/etcd/src/protocol/schema.ts";
import { EtcdError } from "../../apps/etcd/src/protocol/service.ts";
import { HeaderRewriter } from "../../apps/etcd/src/protocol/plain-headers.ts";
import { readPaymentFile } from "../../apps/ledger/src/files/payment-file.ts";
import { FrameSplitter } from "../../apps/zookeeper/src/protocol/frames.ts";
import { JuteWriter } from "../../apps/zookeeper/src/protocol/jute.ts";
import { OP, readGreeting, readRequest } from "../../apps/zookeeper/src/protocol/requests.ts";
import { parseExactJson } from "../../packages/gateway/src/http/exact-json.ts";
import { FrameReader } from "../../packages/network/src/framing/frame-reader.ts";
import { NoiseReader } from "../../packages/network/src/libp2p/noise-reader.ts";
import { LinkError, readLink } from "../../packages/lab/src/playground/model/link.ts";
import { decodePayload, encodePayload } from "../../packages/wire/src/index.ts";
import { frames } from "../../packages/wire/test/support/samples.ts";

export interface Target {
  readonly samples: readonly (string | Uint8Array)[];
  /** Returns false if the parser refuses the input without an error. */
  readonly parse: (bytes: Buffer) => unknown;
  readonly stepsPerByte?: number;
  readonly errors?: readonly (new (...args: never[]) => Error)[];
}

const ignore = (): void => undefined;
const hex = (text: string): Buffer => Buffer.from(text.replaceAll(" ", ""), "hex");

/** A client chooses how its bytes arrive, and small pieces are the most expensive. */
function* piecesOf(bytes: Buffer): Generator<Buffer> {
  for (let at = 0; at < bytes.length; at += 7) yield bytes.subarray(at, at + 7);
}

async function* streamOf(bytes: Buffer): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += 64) yield bytes.subarray(at, at + 64);
}

function openHttp2(bytes: Buffer): void {
  const rewriter = new HeaderRewriter("1");
  for (const piece of piecesOf(bytes)) rewriter.rewrite(piece);
}

const paymentFile = (...samples: string[]): Target => ({
  samples,
  // The reader tries each format and each separator on the whole file.
  stepsPerByte: 150,
  parse: (bytes) => readPaymentFile(bytes, { asset: "EUR", decimals: new Map([["EUR", 2]]) }).payments.length > 0,
});

const WIRE_DECODERS = [...new Set(frames.map((frame) => frame.decode))];
const TXN = schemaOf("etcdserverpb.TxnRequest");
const TXN_JSON =
  '{"compare":[{"key":"aw=="}],"success":[{},{"request_txn":{"failure":[{"request_put":{"lease":10}}]}}]}';
const VALUE = '{"a":[1.05,-20e3,"x\\"y",{},[[null]]],"b":1000}';
const request = (op: number): JuteWriter => new JuteWriter().int(1).int(op);
const JUTE_FRAMES = [
  request(OP.CREATE)
    .string("/a")
    .buffer(null)
    .acl([[31, "world", "anyone"]])
    .int(0),
  request(OP.MULTI).int(OP.DELETE).boolean(false).int(-1).string("/a").int(0).int(-1).boolean(true).int(-1),
  request(OP.SET_WATCHES).long(1).strings(["/a", ""]).strings([]).strings(["/b"]),
].map((writer) => writer.finish());

export const TARGETS: Readonly<Record<string, Target>> = {
  "playground link": {
    samples: ["pbft-4/lie-0,12,send,drop-31,3/7"],
    parse: (bytes) => readLink(String(bytes)),
    errors: [LinkError],
  },
  "exact JSON": {
    samples: [VALUE],
    parse: (bytes) => parseExactJson(String(bytes)),
    errors: [SyntaxError, RangeError],
  },
  msgpack: { samples: [encodePayload(JSON.parse(VALUE))], parse: (bytes) => decodePayload(bytes).ok },
  "replica and client messages": {
    samples: frames.map(({ bytes }) => bytes),
    parse: (bytes) => WIRE_DECODERS.some((read) => read(bytes).ok),
  },
  "network frames": {
    samples: JUTE_FRAMES,
    parse(bytes) {
      const reader = new FrameReader(1 << 20);
      for (const piece of piecesOf(bytes)) reader.push(piece, 0, ignore);
    },
  },
  "noise frames": {
    samples: [hex("0002 6162 0000 ff00 61")],
    parse(bytes) {
      const reader = new NoiseReader();
      for (const piece of piecesOf(bytes)) reader.push(piece, ignore);
    },
  },
  "etcd's protobuf": {
    samples: [encode(TXN, fromJson(TXN, TXN_JSON))],
    parse: (bytes) => decode(TXN, bytes),
    errors: [EtcdError],
  },
  "etcd's JSON": {
    samples: [TXN_JSON, VALUE],
    async parse(bytes) {
      for await (const text of splitObjects(streamOf(bytes), 1 << 20)) fromJson(TXN, text);
    },
    errors: [EtcdError],
  },
  "the headers of HTTP/2": {
    samples: [
      hex(`${"00".repeat(24)} 000000 04 00 00000000 000000 04 01 00000000 000008 01 04 00000001 41869d29aee30c00`),
    ],
    parse: openHttp2,
    errors: [RangeError],
  },
  "ZooKeeper's frames": {
    samples: JUTE_FRAMES,
    parse(bytes) {
      const splitter = new FrameSplitter(1 << 20);
      for (const piece of piecesOf(bytes)) splitter.push(piece, ignore);
    },
    errors: [RangeError],
  },
  "ZooKeeper's greeting": { samples: [Buffer.alloc(29)], parse: readGreeting, errors: [RangeError] },
  "ZooKeeper's requests": {
    samples: JUTE_FRAMES.map((frame) => frame.subarray(4)),
    parse: (bytes) => readRequest(bytes).body.kind !== "refused",
    errors: [RangeError],
  },
  DNS: {
    samples: [hex("0001 0100 0001 0000 0000 0001 0161 06636f6e73756c 00 0001 0001 00 0029 1000 00000000 0000")],
    parse: async (bytes) => (await answerMessage(bytes, true, () => "NXDOMAIN"))?.readUInt16BE(4) === 1,
  },
  "Consul's durations": { samples: ["1h30m10.50s"], parse: (bytes) => parseDuration(String(bytes)) !== undefined },
  "Consul's filters": {
    samples: ['not (Port == 80 or "a" in Tags) and Meta["k"] matches `^(v|w){1,2}$` and Tags is not empty'],
    parse: (bytes) => new Filter(String(bytes), SERVICE).select({ Tags: ["b"], Meta: { k: "v" } }),
    errors: [ConsulError],
  },
  "Consul's registrations": {
    samples: ['{"Name":"web","Tags":["a","b"],"Port":80,"Meta":{"k":"v"},"Proxy":{"a":[]}}'],
    parse: (bytes) => Fields.read(parseJson(String(bytes)), (fields) => readService(fields, "Name")),
    errors: [ConsulError],
  },
  "payments in CSV": paymentFile('id,from,to,amount,asset,reference\n1,a,b,10.50,EUR,"x ""y"""\n2,b,a,7,EUR,z\n'),
  "payments in JSON": paymentFile('[{"id":"1","from":"a","to":"b","amount":10.50,"asset":"EUR","reference":"\\"x"}\n]'),
  "payments in a journal": paymentFile(
    "commodity 1000.00 EUR\nP 2026-01-01 USD 0.90 EUR\n2026-01-31 * (1) rent ; id:1\n  a  10.50 EUR ; [2026-01-31]\n  b\n",
  ),
  "payments in pain.001": paymentFile(`<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.03">
<CstmrCdtTrfInitn><GrpHdr><MsgId>1</MsgId><CreDtTm>2026-01-31T08:00:00</CreDtTm><NbOfTxs>1</NbOfTxs></GrpHdr>
<PmtInf><PmtMtd>TRF</PmtMtd><DbtrAcct><Id><Othr><Id>a</Id></Othr></Id></DbtrAcct>
<CdtTrfTxInf><PmtId><EndToEndId>1</EndToEndId></PmtId><Amt><InstdAmt Ccy="EUR">10.50</InstdAmt></Amt>
<CdtrAcct><Id><Othr><Id>b</Id></Othr></Id></CdtrAcct></CdtTrfTxInf></PmtInf></CstmrCdtTrfInitn></Document>`),
};
