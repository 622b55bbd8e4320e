/** For each invalid vector, the edits that delete its check from our verifiers. `mutants.long.test.ts` tries them. */
import type { ChosenMutant, Claim } from "../mutation/claims.ts";
import type { Vector } from "./vector.ts";

/** By default, the expression is the condition of a refusal, and becomes false. */
const editIn =
  (file: string) =>
  (find: string, replace = "false"): ChosenMutant => [`packages/${file}.ts`, find, replace];

const reader = editIn("wire/src/binary/reader");
const context = editIn("wire/src/binary/context");
const scan = editIn("wire/src/msgpack/payload-scan");
const bundle = editIn("wire/src/client/bundle");
const result = editIn("wire/src/client/result");
const results = editIn("wire/src/client/results");
const votes = editIn("wire/src/pbft/votes");
const certificate = editIn("wire/src/pbft/certificate");
const batch = editIn("wire/src/stored/batch");
const receiptBytes = editIn("wire/src/stored/receipt");
const stateBytes = editIn("wire/src/stored/state-receipt");
const rangeBytes = editIn("wire/src/stored/range-receipt");
const leafBytes = editIn("wire/src/binary/merkle-path");
const canonical = editIn("wire/src/binary/canonical-json");
const node = editIn("wire/src/key-index/node");
const rule = editIn("crypto/src/rule");
const merkle = editIn("crypto/src/merkle");
const path = editIn("crypto/src/state-proof");
const pages = editIn("crypto/src/state-pages");
const config = editIn("core/src/config/config");
const quorum = editIn("core/src/protocol/quorum");
const keyRange = editIn("core/src/application/key-range");
const compatibility = editIn("core/src/config/compatibility");
const clusterFile = editIn("host/src/home/cluster-file");
const epochsFile = editIn("host/src/home/epochs-file");
const shared = editIn("client/src/verify/invalid");
const signers = editIn("client/src/verify/signers");
const receipt = editIn("client/src/verify/receipt");
const range = editIn("client/src/verify/range-receipt");
const block = editIn("client/src/verify/block");
const bounds = editIn("client/src/epochs/bounds");
const link = editIn("client/src/epochs/check-link");
const archive = editIn("admin/src/archive/files");
const proofText = editIn("cli/src/receipts/proof-text");
const receiptFile = editIn("cli/src/receipts/receipt-file");
const stateFile = editIn("cli/src/receipts/state-file");
const verifyReceipt = editIn("cli/src/commands/verify-receipt");
const verifyChain = editIn("cli/src/commands/verify-chain");

const ANY_KIND = bundle("KINDS[(kind & ~FLAGS) - 1]", '"apply"');
const PARSE = "return «schema.safeParse(json)»";
const MATCHES = "isDeepStrictEqual(JSON.parse(toJson(said)), JSON.parse(toJson(proven)))";
const IS_SIGNED = "!isSignedBy(membership.codec, membership.keyOf(replica), ";

/** A key is the start of the names of vectors, and the longest one that fits counts. */
const EDITS: Readonly<Record<string, readonly ChosenMutant[]>> = {
  G2: [reader("this.remaining !== 0")],
  G3: [reader("high > U53_HIGH_MAX"), editIn("wire/src/binary/writer")("Number.isSafeInteger(value)", "true")],
  "G4-receipt": [receiptBytes("version !== RECEIPT_VERSION")],
  "G4-nested": [context("version !== PROTOCOL_VERSION")],
  "G4-state": [stateBytes("version !== RECEIPT_VERSION")],
  "G4-block": [editIn("wire/src/stored/stored")("found !== version")],
  "G5-receipt": [receiptBytes("!isExcerpt && tag !== TAG.RECEIPT")],
  "G5-checkpoint": [context("found !== tag")],
  "G5-state": [stateBytes("tag !== wanted")],
  "G5-block": [editIn("wire/src/stored/block")("tag !== TAG.BLOCK")],
  G6: [context("epoch !== expected")],

  K2: [rule("if («startsWithSmallOrderPoint(bytes)»)")],
  K3: [rule("!point.isTorsionFree()")],
  K4: [
    rule("&& «isScalarBelowOrder(signature)»", "true"),
    editIn("crypto/src/noble")("toScalar(signature.subarray(32))", "toScalar(signature.subarray(32)) % GROUP_ORDER"),
  ],
  K5: [rule("!startsWithSmallOrderPoint(signature)", "true")],
  K6: [editIn("crypto/src/ed25519")("&& «verify(message, signature)»", "true")],

  M1: [scan("r.bytes.length > limits.bytesMax")],
  "M2-timestamp": [
    scan(
      'default: return «r.fail("payload", `type byte ${token}: extension and reserved types are not accepted`)»',
      'r.skip("", 5)',
    ),
  ],
  "M2-query": [bundle('|| «kind !== "apply"» || bytes.length')],
  M3: [scan("!Number.isSafeInteger(value)")],
  M4: [scan("!Number.isFinite(value)")],
  "M4-zero": [scan("Object.is(value, -0)")],
  M5: [scan("!isUtf8(bytes)")],
  M6: [scan("bytes[0] === 0xef")],
  M7: [scan("level.keys !== undefined")],
  M8: [scan("key === FORBIDDEN_KEY")],
  M9: [scan("keys.has(key)")],
  M10: [scan("s.levels.length >= limits.depthMax")],
  M11: [scan("s.elements > limits.elementsMax")],

  "C1-unknown": [clusterFile(PARSE, "z.object(schema.shape).safeParse(json)")],
  "C1-version": [clusterFile(PARSE, "schema.extend({ version: z.int() }).safeParse(json)")],
  "C1-null": [clusterFile(PARSE, "schema.extend({ epoch: z.int().catch(0) }).safeParse(json)")],
  "C2-id": [config("r.id !== i")],
  "C2-no-address": [config("r.addresses.length === 0")],
  "C2-moved": [config("stranger !== undefined")],
  "C3-too-few": [config("n < 3 * c.f + 1"), quorum("n < 3 * f + 1"), quorum("strong <= n - f", "true")],
  "C3-raft": [config("f !== 0")],
  "C4-same": [config("other !== undefined")],
  "C4-invalid": [clusterFile("verifyingKey(fromHex(hex))")],
  "C5-threshold": [config("c.admins !== undefined")],
  "C5-hash": [config("c.appVersion === undefined")],
  "C6-out": [editIn("core/src/config/parameters")('range("parameters.sessionsMax", p.sessionsMax, 1, 65_536)')],
  "C6-deeper": [editIn("core/src/config/parameters")("Math.floor(p.logWindow / 2)", "p.logWindow")],
  "C6-critical": [compatibility("&& «SKIPPABLE_NAME.test(name)» && isPlain", "true")],
  "C6-other-case": [compatibility("!resemblesKnown(name)", "true")],
  "C7-lone": [canonical("!isWellFormed(value)")],
  "C7-too-deep": [canonical("depth > DEPTH_MAX")],

  "W1-outcomes": [receipt("receipt.outcomes.length !== weak")],
  W1: [editIn("client/src/verify/checkpoint-signers")("checkpoints.length !== needed")],
  W3: [signers("replica <= last")],
  W4: [signers("seq !== block.seq")],
  "W4-genesis": [votes('r.seq64("outcome seq", «1»)', "0")],
  W5: [signers("hash !== block.hash")],
  W6: [signers(`${IS_SIGNED}bytes)`)],

  E1: [bounds("block.seq > end.seq")],
  E2: [bounds("block.seq < firstSlot")],
  E3: [bounds("block.timestampMs < start.header.timestampMs")],
  E4: [bounds("block.parent !== start.root")],
  E5: [bounds("block.timestampMs > end.header.timestampMs")],
  E6: [bounds("hash !== last.root")],
  E7: [bounds("endedEpoch.keysToForge >= needed", "true")],

  U1: [context("r.bytes.length > bytesMax")],
  U2: [reader("high + low - high !== low")],
  U3: [bundle("if («ackLow >= ridFirst»)")],
  U4: [
    bundle("count === 0"),
    batch("4 + BUNDLE_BYTES_MIN", "4"),
    editIn("wire/src/binary/envelope")("envelope.length < bytesMin"),
  ],
  U5: [bundle("ridFirst > ridFirstMax(count)")],
  U6: [bundle("plain < 1 || plain > KINDS.length"), ANY_KIND],
  U7: [shared("!isListed(bundle, cluster)")],
  U8: [shared("isSignedBy(codec, key, bundle.bytes)", "true")],

  T1: [editIn("wire/src/stored/block")("c.parameters.bundleOperationsMax", "Infinity")],
  T2: [results("length > RESULT_BYTES_MAX"), results("largest > RESULT_BYTES_MAX")],
  T3: [results("sum > RESULTS_BYTES_MAX"), results("bytes > RESULTS_BYTES_MAX")],
  T4: [result("status > STATUS_REPEATED_WITH_EVENTS"), result("«status === STATUS_OK») return", "true")],
  "T5-no": [result("count === 0")],
  "T5-too-many": [result("«EVENTS_PER_OPERATION_MAX», 5)", "Infinity")],
  "T6-length": [result("value.length !== count")],
  "T6-code": [result('typeof code !== "string"')],
  "T6-data": [result("!isRecord(data)")],

  "P1-no-subpages": [stateBytes("count === 0")],
  "P1-six": [stateBytes("«STATE_LEVEL_MAX», 2)", "Infinity")],
  "P1-long": [stateBytes("«LEVEL_BYTES_MAX», 1)", "Infinity")],
  "P1-large": [stateBytes("«STATE_PAGE_BYTES_MAX», 1)", "Infinity")],
  P2: [path("bits < BITS_MIN")],
  P3: [path("siblings.length !== depth")],
  P4: [pages("bytesEqual(hasher.sha256(subpage), hash)", "true")],
  "P4-missing": [pages("entry !== undefined && value === undefined")],
  "P5-other": [pages("view.getUint32(0) !== bucket")],
  "P5-no": [pages("count === 0")],
  "P5-spare": [pages("at === page.length", "true")],
  "P6-empty": [pages("keyLength === 0")],
  "P6-long": [pages("keyLength > KEY_BYTES_MAX")],
  "P6-not": [pages("!isUtf8(key)")],
  "P6-order": [pages("compareBytes(before.key, key) >= 0")],
  P7: [pages("used < subpages.length")],
  P8: [path("others.length !== expected")],
  P9: [path("toHex(hasher.sha256(ROOT_TAG, Uint8Array.of(bits), hash)) !== root")],

  "R1-too-many": [leafBytes("leafCount > RESULT_LEAVES_MAX")],
  "R1-index": [leafBytes("leafIndex >= leafCount"), merkle("index >= count")],
  R3: [receiptBytes("bundle.operationCount !== results.length")],
  "R4-other": [merkle("bytesEqual(node, root)", "true")],
  "R4-spare": [merkle("used === path.length", "true")],
  X1: [receipt("!isItemised(membership, header.seq)")],
  "X3-id-0": [receiptBytes("ridFirst === 0")],
  "X3-last": [receiptBytes("ridFirst > ridFirstMax(operationCount)")],
  X4: [ANY_KIND],
  X5: [receiptBytes("result.length > RESULT_BYTES_MAX")],
  X6: [editIn("wire/src/client/operation-tree")("!bytesEqual(group.subarray(at, at + DIGEST_BYTES), node)")],
  S1: [stateBytes('key === ""')],

  Q1: [range("membership.cluster.parameters.orderedKeys !== true")],
  Q2: [rangeBytes("bits >= 2 * REVERSE")],
  "Q3-long": [stateBytes("«bytesMax», 1)", "Infinity")],
  "Q3-not": [stateBytes("key === undefined")],
  Q4: [rangeBytes("«PROOFS_MAX», 9)", "Infinity")],
  Q5: [keyRange("from !== undefined || to !== undefined")],
  Q6: [keyRange("limit < 1 || limit > limitMax")],
  Q7: [range("proof === undefined"), range("provenValue(header, key, proof)", "undefined")],
  Q8: [range("alreadyRead.has(key)")],
  Q9: [editIn("wire/src/key-index/key-index")("if («id === ROOT») return EMPTY_NODE", "true")],
  "Q10-kind": [node("kind !== LEAF && kind !== INNER")],
  "Q10-spare": [node("at !== bytes.length")],
  Q11: [node("key === undefined")],
  Q12: [range("state.get(APP_STATE_PREFIX + key)", "state.get(APP_STATE_PREFIX + key) ?? Uint8Array.of(0xc0)")],

  L2: [editIn("membership/src/next-epoch")("view(firstView)", "firstView")],
  L3: [link("next?.from !== header.seq")],
  L4: [link("next.config.epoch !== epoch + 1")],
  L5: [clusterFile("«linkFileSchema».safeParse", "linkFileSchema.extend({ version: z.int() })")],

  B1: [reader("value > 1")],
  "B2-bytes": [batch("sum > batchBytesMax")],
  "B2-operations": [batch("operations > batchOperationsMax")],
  B3: [batch("batch.digest !== digest"), block("(batch?.digest ?? NULL_DIGEST) === header.batchDigest", "true")],
  B4: [block("header.parent !== expected")],
  "B5-gap": [block("header.seq !== before.seq + 1")],
  "B5-start": [block("(parent === undefined) !== (header.seq === 0)")],
  "B6-no": [block("header.seq !== 0")],
  "B6-genesis": [block("if («header.seq === 0»)")],
  "B7-time": [block("header.timestampMs !== 0")],
  "B7-batch": [block("batch !== undefined"), block("header.batchDigest !== NULL_DIGEST")],
  "B7-results": [block("results.length > 0")],
  "B7-bundle-root": [block("header.bundleRoot !== empty")],
  "B7-result-root": [block("header.resultRoot !== empty")],
  B8: [block("header.timestampMs === earliest", "true")],
  "B9-counts": [block("wrong >= 0"), block("!hasResultsOf(batch, results)")],
  "B9-empty": [results("results.at(-1)?.length !== 0", "true")],
  "B9-two": [results("more === 1", "true")],
  B10: [block("bundleRoot !== header.bundleRoot")],
  B11: [block("resultRoot !== header.resultRoot")],

  "V1-slot": [certificate('r.seq64("commit certificate seq", «1»)', "0")],
  "V1-too-many": [certificate("«c.replicas», VOTE_REF_BYTES)", "Infinity")],
  "V2-stranger": [editIn("wire/src/binary/envelope")("sender >= c.replicas")],
  "V2-too-many": [votes("votesPerFrameMax(c.replicas)", "Infinity")],
  "V2-phase": [votes("phase !== PHASE_PREPARE && phase !== PHASE_COMMIT")],
  "V2-slot": [votes('r.seq64("vote seq", «1»)', "0")],
  "V3-frame": [certificate("distinct.has(frame)")],
  "V3-no-such": [certificate("index >= frame.body.votes.length")],
  "V3-unused": [certificate("table.used !== table.frames.length")],
  "V3-order": [certificate("at > table.used")],
  "V4-other-slot": [block("seq !== header.seq")],
  "V4-other-batch": [block("decided !== header.batchDigest")],
  "V5-prepare": [block('vote?.phase !== "commit"')],
  "V5-other-view": [block("vote.view !== view")],
  "V5-other-slot": [block("vote.seq !== seq")],
  "V5-other-batch": [block("vote.digest !== decided")],
  V6: [block("signers.has(replica)")],
  V7: [block(`${IS_SIGNED}frame.bytes)`)],
  V8: [block("signers.size < strong")],

  A2: [archive("size <= PRELUDE_BYTES")],
  A3: [archive("bytes.readUInt32BE(PRELUDE_BYTES - 4) !== crc32(bytes.subarray(0, PRELUDE_BYTES - 4))")],
  "A4-text": [archive('bytes.toString("latin1", 0, MAGIC.length) !== MAGIC')],
  "A4-format": [archive("format !== FORMAT")],
  A5: [archive("bytes.readUInt32BE(at + 4) !== checksum(seq, block)")],
  // The mutant goes on with the next segment, and ends with its last block.
  A6: [
    archive(
      "const block = «loaded.blocks[seq - loaded.first]»",
      "loaded.blocks[seq - loaded.first] ?? readSegment(directory, newest).blocks[0]",
    ),
    archive("newest + loaded.blocks.length - 1", "newest - 1"),
  ],
  A7: [editIn("cli/src/chain/source")("header.seq !== first")],
  A8: [epochsFile("other.clusterId !== epochs.clusterId")],
  A9: [epochsFile("epochs.of(epoch)?.start.root !== other.of(epoch)?.start.root")],
  "A10-other": [verifyChain("hash !== verified.block")],
  "A10-later": [verifyChain("verified.seq > report.head.seq"), verifyChain("hash !== verified.block")],

  J1: [receiptFile("documents.next().done !== true")],
  J2: [proofText("depth > DEPTH_MAX")],
  J3: [proofText("Number(text.slice(start, at)) === Infinity")],
  J4: [proofText("values > VALUES_MAX")],
  F2: [receiptFile("if («receipts.length === 0») throw unreadable")],
  "F3-type": [receiptFile("type !== RECEIPT_TYPE")],
  "F3-version": [receiptFile("version !== 1")],
  F4: [receiptFile("!isBase64(receipt)")],
  F5: [receiptFile("Number.isSafeInteger(index)", "true"), verifyReceipt("all.get(«operation»)", "Number(operation)")],
  F6: [verifyReceipt("all.get(operation)", "all.get(operation) ?? all.values().next().value")],
  F7: [verifyReceipt('if ( «verified.kind === "query"» ||')],
  F8: [verifyReceipt('answer["seq"] ?? seq', "seq")],
  F9: [verifyReceipt(MATCHES, "true")],
  F10: [stateFile("readInputFile(file, «STATE_FILE_BYTES_MAX», unreadable)", "1 << 30")],
  "F11-type": [stateFile("value.type !== TYPE")],
  "F11-version": [stateFile("value.version !== 1")],
  "F11-not": [stateFile("!isBase64(value.receipt)")],
};

/** Returns the edits for a vector, as claims that share its name and are therefore active together. */
export function claimsFor({ name }: Vector): readonly Claim[] {
  const [key = ""] = Object.keys(EDITS)
    .filter((start) => `${name}-`.startsWith(`${start}-`))
    .sort((a, b) => b.length - a.length);
  return (EDITS[key] ?? []).map((mutant) => ({
    name,
    mutant,
    files: ["test/proof-formats/verdicts.test.ts"],
    titles: [`[${name}]`],
  }));
}

/** Returns whether only one check refuses the vector. */
export const needsMutant = ({ valid, redundant }: Vector): boolean => !valid && redundant === undefined;
