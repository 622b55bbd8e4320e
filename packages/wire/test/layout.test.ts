/**
 * The layouts as they are on the wire today. A change here breaks every running cluster and every data directory: it
 * needs another version byte in `tags.ts`, and then new lines here.
 */
import { NULL_DIGEST, requestId, toHex, type ClusterConfig } from "@narses/core";
import { describe, expect, test } from "vitest";
import { blockHash, canonicalJson, clientIdOf, clusterId, createCodec, DOMAIN, resultLeaf, TAG } from "../src/index.ts";
import { CLUSTER_ID, codec, EPOCH, fakeKey, hasher, PARAMETERS } from "./support/cluster.ts";
import {
  batch,
  bundle,
  emptyBatch,
  frameC,
  frames,
  hash,
  header,
  patch,
  prePrepare,
  stored,
} from "./support/samples.ts";
import { paxosFrames, paxosStored } from "./support/paxos.ts";
import { raftFrames, raftStored } from "./support/raft.ts";
import { join } from "./support/mutate.ts";

const sha = (bytes: Uint8Array): string => toHex(hasher.sha256(bytes));
const ascii = (text: string): Uint8Array => new TextEncoder().encode(text);
const u = (hex: string): Uint8Array => new Uint8Array(Buffer.from(hex, "hex"));

const GOLDEN: readonly (readonly [name: string, length: number, hash: string])[] = [
  ["fetch-state header", 15, "48706d86a6d43bd18a7edf5d8a003897945d75b2774c03845d81391ecc9dea86"],
  ["fetch-state nodes", 30, "15bff0633286b62da523a591dfac3ef594bd3f821029b111f4d6cb25808af4b8"],
  ["fetch-state pages", 25, "51d5f6a813fad476cc76c333e373f445a6ad82fb4523b8a0c47e17da88a239af"],
  ["state-header", 215, "49e6c5b940723d73d9b9d30fd5625298fb7444c28f768f1ab053f5feae8675db"],
  ["state-nodes", 123, "9e668fee5be568eb4fd12387ebafbebffecd0ba77ff8753a71458952fa18929d"],
  ["state-pages", 50, "e86cd42f7f0c7f0fd90c9d94523a6d62d49ad2d869c43d73525b1667a116f81e"],
  ["state-gone", 22, "7053af6c4754d1f371d002b6237e8b3b44147c199577d568698f1f60e7eb1d1c"],
  ["fetch-block", 18, "9c44e93f596c943ab7a5a6a196741c45412fe93aa404219c17dc0a6b84bf811e"],
  ["block-part", 25, "1d7ecb8e1d9324c25feed68814885e06fa363b44f7efe597310dc363f231b99c"],
  ["block-report", 131, "12348c7e5712273bae76963ea014812d73c85a50634befd8ccbc24c2265768bd"],
  ["compact view-change", 124, "37e8ebe7c17efad95764d84477af80796febd91eecb86b412e0ea97bc811e8f2"],
  ["backed view-change", 866, "bd8b9e7f80a9a10ba72a20d0d0bf1f7c0a7929fef60deb613337fedc2c777eaf"],
  ["compact new-view", 1434, "59ad4e71c4c97d6d237e44b0a2834aa3eace005d851161e9463b63e0f44abb61"],
  ["pre-prepare", 434, "f06aa4f503715785677e6154e4ff384882f1c2722c9a78dc2616538c1f56276d"],
  ["compact-pre-prepare", 318, "f9131bcc9f617b717d66a9a3374a4dc9afe67b5dca21f5cff726fa192b986977"],
  ["votes", 171, "aa75f72762c5f4dff28ddf19718e0ac18f0b84f06296e472666a9dec737fbf59"],
  ["checkpoint", 112, "0870e7bdf86e9de3616b7c97c1b76945c2aa9a45d36c9c87c942880167c269fc"],
  ["view-change", 1194, "64f938d8c550c6bc75a863fad97b0cf8e18e1d11a03e2a87e0596f0d6c608489"],
  ["new-view", 3908, "115ec43310d969007c94032b835c553acea623db8deb1b4eee55a8e4dbd500ad"],
  ["status", 39, "00f1f1351800dab2ec2d79524bd2c13ebdfb937faca830aab1d2990faccb97a1"],
  ["forward", 142, "d0a4e57a46128b7becf243fbafca93ad3402b2cd3a5d513897bd4cb2cca469a9"],
  ["fetch-batch", 38, "1ee1f99b4a8e766aa9d5dd8fcbbefdade1210edff3d1ed2a7b1e71333971cf16"],
  ["fetch-bundles", 80, "5adf04a0a7b0604030bef9185feacdc2bc34d2591a72d8f518e91e2050dbfa2e"],
  ["batch", 308, "028440a8e0e25becb83f5befe5b0dda700a1003b0db03e9d99f54259f9cc4e83"],
  ["decision", 720, "b72a55a14fa04e4af8f1e75fe56240d84f2b002799dd5a5885afec58299a49a8"],
  ["prepared", 435, "dd41df8532bbc46616895f5c5f781623c6815df5bc96a39641619c10d8bf3ad0"],
  ["committed", 412, "8b7c9e26742f746d3ec1064b2f9e43fb4edad5a3903673185f3504862641d1f2"],
  ["stable", 384, "f4b5aec98b20a0f029a8864a5a1bb424864da54a5de9f1872237a80c6b0ca382"],
  ["recall", 46, "f5a0d709ab72819938e088cbad0ad30d6fce3fd74a003b8ddb6cdc8bda19021d"],
  ["recalled", 2043, "55ff3402f6867fe9c11e83e5c66a558dbd1942d95d9ddd0e8783b6ff8b4e31f2"],
  ["request", 142, "d0a4e57a46128b7becf243fbafca93ad3402b2cd3a5d513897bd4cb2cca469a9"],
  ["call", 22, "3da03b274542d8b084af639a20104d6e63a811b5365c7d73cd28c1d7a9f9ff83"],
  ["reply", 421, "6606e69a6065d9a426f17298fba4ac5ecc6b1f9299e0db53674f0ffe94d8a672"],
  ["answers", 395, "42631586aedd85709a3f24ff9b6833832364908850705de13ae37ac4757fb15d"],
  ["refused", 54, "cd672848d9ec6e6955447a00a7a8a575784ce62b2ccb8dde9e026916e96a99f6"],
  ["call-result", 16, "531165fc00a4f70d0c4596c507de97e2da7c50e6c480a7bcda053fc969b2ad07"],
  ["executed", 50, "3026da253ee263fcdb442258354e2fc185da7bed3871ee42398c58c45bb330a5"],
  ["receipt", 607, "a2428b6e89ec5c3e269adbbfdede8171e2f5e8e332c84a7605d960ac750e5f2f"],
  ["evidence pair", 353, "e2a0e109f85f5f32bfd119f8e2f0dc4973fec99c6aaa158861f5a44f265cfe46"],
  ["evidence forged", 1205, "0719eb7170c6dd6dc99afa46b7ca0d084e5ea10ec88826c94757f781488f2627"],
  ["evidence batch", 439, "bc46eec33f694ee19c2ece3d7874fab4056bb2face300e74eaecf64170fa37e7"],
  ["excerpt", 617, "9ee6ad8da024e39e7f23327be6b6dd02975d9fc372d5cdd41b5631b99aefa35b"],
  ["range receipt", 1482, "998df33418bbda396227f17fadb511a7f66d41ee0e09e95c2bf6be4af43e84ba"],
  ["epoch link", 933, "0be869aade7d37f8a9f0ed2da0be68c6a88a335a763ce13c438eddf5dd97c48a"],
  ["snapshot head", 409, "6d68b14086322683e40f94fdc67abc0ffa42c82b47f36654528b7279b294b818"],
  ["state receipt", 944, "19b33870b7ad55ed7db515731a0fc31be5a051220081d7bf1fb3776d8f2a6afa"],
  ["record pre-prepared", 484, "a18dbfee3b83e144d7732f894c25c03611313e09c004a80f3c7e8b94756a4e87"],
  ["record prepared", 435, "241d88a372549ad0b5b659dd9380ad548937c4659547c065142f025592f31d47"],
  ["record committed", 721, "414d9edf07d5b63ee4c585d6ed172a42e804c1390ab832a40ff98b8f2b23e7ab"],
  ["record view-left", 1128, "f90c08f98d86f604c8e17f531dadddc7b7dc4a4b0456058eac74d52a8ce7e75f"],
  ["record new-view", 3923, "e93640d59227cd0edbd39cb392d4ed03782bf8a4c62eb82dc65092037dae20b3"],
  ["record stable", 384, "67c917ee7cd2ee3319d404c7e461dcca133191bbfd4d5cbe1a47e56206229308"],
  ["record vouched", 46, "be98d76fc73b27846ec0c48339bd2b6526087a0591b50e288d05c56b889e15fd"],
  ["record amnesia", 32, "774bae2f652d5510238382ae1c227eb0a1846ca8201bf1c56a3473c3c6d3b184"],
  ["record last-slot", 14, "6c23dcfa21187e5ec9c4bbcabf54c178a747a72529b1b512afc7cb15e5b2140b"],
  ["record compact view-left", 1136, "c3c1ce706cc1d841734bf35f9afc8747aa5c180435183a50ad457b17db0e7863"],
  ["record compact new-view", 1449, "9b1516520105fb1aebb80776f9a74d53489d98b8eb9a5b044fceaf53a3a69fc9"],
  ["record unsigned compact new-view", 1125, "875ba517d3271933de26c601d9174de38d37ab31ca25b9b71e5a77576c81b8d0"],
  ["record rejoined", 40, "8577ff6a2a978caa5f416984b4a73bd7e7a81f5fd8cbe4acdaa835a06c8d975e"],
  ["block", 927, "c76bf0024d008074fc5bbd16a9354f785654afe6d8a0710b64dc3d8a7a5c202f"],
  ["raft vote-request", 39, "78db72694cb16e794e1a4965518b3b1061621567b6fd4ab7070612545b737e7a"],
  ["raft vote-reply", 24, "0d61cc4c8382eafd9dc1c1ed621b7c1a192ddf2fd7ff6e4c7e39422b5d0b08a9"],
  ["raft append", 380, "e7d9e0eb3c64e05b6c32887f3c493aa9a77723f63210239199f9645e58b47df3"],
  ["raft offer", 78, "a7171cda58b267e885947e0829d898a6bbc79db6556eacd30e2c1ca40a149b33"],
  ["raft appended", 32, "ebafd52f8c18808241248396f353fd959e461cea2a125e56f2c0515fabfc1d33"],
  ["raft mismatch", 47, "1e919c1a257e4377733067c7c5fab9841bfc4017d8b3e17bdbbcdfdacd8df4b3"],
  ["raft campaign", 30, "3322bb3e823b6daa77a9b0528a6f688c02a0161ef61e3c2bd3c5855535372b11"],
  ["raft remind", 38, "910a93e4dce0b2e54bba3553979b2686a1eb4437c069d5203fd3fc684a3495eb"],
  ["raft reminder", 55, "c46ab6ed37c174065f3f2e12d011430423258773fb07f1f730695a2ab9ad40e3"],
  ["raft checkpoint", 112, "0870e7bdf86e9de3616b7c97c1b76945c2aa9a45d36c9c87c942880167c269fc"],
  ["raft record term", 17, "35aba97a8f9c448818daf7cbc17cfa62e6b8a9ce281227d84ceb652e6beaed14"],
  ["raft record entry", 339, "d696e60d4fbe1a996f0769b9a281937c7e6406546ba23423eed05196c54f5326"],
  ["raft record base", 54, "bad4fb447fb9044ef4e9be742ff39922f029a30224ae424432347be696fdacb0"],
  ["raft record target", 54, "b40ae0fb37865c3cf36bed61de6b5bfd856a14967991e74d3d000a49afbe2c1d"],
  ["raft record lost", 6, "7a8f35ceaba8ae48d285503055071c377a9decdabe5e73766e10aade2128c003"],
  ["raft record whole", 6, "75396989bdf76533b07be303f8afa09fb14ae21a594f4cdf41643a24ed22d5bb"],
  ["paxos prepare", 39, "a03faaedeecbb59ed6bd68f110019b5b84dc8ebbaff69fae494e0cf8d81ecb07"],
  ["paxos promised", 399, "d905f652783a39896d4ca586e587063cb5602349359449262d9bac22022d718c"],
  ["paxos accept", 364, "eb325ecf4e15091d08d0524f7f9c84a404ed62f67500c80443a9a6fa58f2712b"],
  ["paxos accepted", 50, "b494225dd3ea1af22e01ff54c03cb5e8195552c075b93b3462a4929daa6d1da4"],
  ["paxos offer", 70, "3afd4fe18077e7fbf4db744a96bfc111dc413762a69b2d00a10930f7427bdc23"],
  ["paxos campaign", 14, "60be02f6daf2ef2759860fb02175a52e6eb4af5db5eac162470ba9bf4ad4ddd7"],
  ["paxos remind", 38, "aedcf22d6d594286e89cf42b048108adf2a82c99a394cbb6818646a341faff48"],
  ["paxos reminder", 56, "44697ac5f635309dbfcc76b7d1058ae65cd934917b75655a78518dfe633bc5e3"],
  ["paxos checkpoint", 112, "0870e7bdf86e9de3616b7c97c1b76945c2aa9a45d36c9c87c942880167c269fc"],
  ["paxos record promised", 14, "45372141e4107a5b4cbf165b8d380f4caab003b480822e883b641cc794e0edfa"],
  ["paxos record accepted", 331, "0c47103492deb979637e629cb6b98110c48fbd2d9761499d2a1960048b9d1ae5"],
  ["paxos record decided", 14, "ef2d9c70608780bf2cdfb6b84d1dd2857fc2e98410841110cda5e4b7675845dc"],
  ["paxos record base", 46, "82215730b37c4eac3a6418d21e2bd2a056b256b61dbb1dcf5cf06b58c0b79e41"],
  ["paxos record target", 46, "c6701398ea0ce2ba87bb2f54aef3d0d100a5829e404ecc67cf0c90bcd111209a"],
  ["paxos record lost", 6, "4c218eae54e6fd128e57480709d757ac3fa51cb965efe320106b87a3989a5869"],
  ["paxos record whole", 6, "5700d7411ffcbbfb9ff2d4c8061961958636ebb110472e4a34311eb9311428c5"],
];

describe("bytes", () => {
  test("of the fixed samples have the recorded length and SHA-256", () => {
    expect(
      [...frames, ...stored, ...raftFrames, ...raftStored, ...paxosFrames, ...paxosStored].map(({ name, bytes }) => [
        name,
        bytes.length,
        sha(bytes),
      ]),
    ).toEqual(GOLDEN);
  });

  test("of a vote frame match the layout field by field", () => {
    const d1 = "d1".repeat(32);
    const d2 = "d2".repeat(32);
    const head = "01" + "02" + "00000007" + "0002" + "02";
    const commit9 = "02" + "0000000000000003" + "0000000000000009" + d1;
    const prepare10 = "01" + "0000000000000003" + "000000000000000a" + d2;
    expect(toHex(frameC.bytes.subarray(0, -64))).toBe(head + commit9 + prepare10);
  });

  test("of a bundle match the layout field by field", () => {
    const one = bundle(1);
    const ids = "0000000000000003" + "0000000000000005" + "0000000000000004";
    const operations = "0002" + "01" + "00000003" + "02" + "00000001" + "010203" + "09";
    expect(toHex(one.bytes.subarray(0, -64))).toBe("0110" + "00000007" + toHex(one.publicKey) + ids + operations);
  });

  test("every tag is unique and fits into a byte", () => {
    const tags = Object.values(TAG);
    expect(new Set(tags).size).toBe(tags.length);
    for (const tag of tags) expect(Number.isInteger(tag) && tag > 0 && tag < 256).toBe(true);
  });
});

describe("the signed message", () => {
  test("starts with domain and cluster id, and ends before the signature", () => {
    const { message, signature } = codec.signedParts(frameC.bytes);
    expect(message).toStrictEqual(
      join(ascii("narses/replica-message\0"), u(CLUSTER_ID), frameC.bytes.subarray(0, -64)),
    );
    expect(message).toStrictEqual(codec.signingInput(codec.unsigned(frameC.body)));
    expect(signature).toStrictEqual(fakeKey(2).sign(message));

    const parts = codec.signedParts(bundle(1).bytes);
    expect(parts.message).toStrictEqual(
      join(ascii("narses/client-bundle\0"), u(CLUSTER_ID), bundle(1).bytes.subarray(0, -64)),
    );
    expect(parts.signature).toStrictEqual(fakeKey(1).sign(parts.message));
  });

  test("differs for another cluster, epoch, type, sender and version", () => {
    const other = createCodec({ hasher, clusterId: hash(0x11), epoch: EPOCH, replicas: 4, parameters: PARAMETERS });
    const { bytes } = prePrepare(9);
    const signed = (by: typeof codec, envelope: Uint8Array): string => toHex(by.signedParts(envelope).message);
    const messages = [
      signed(codec, bytes),
      signed(other, bytes),
      ...[
        [0, 2],
        [1, 3],
        [5, 8],
        [7, 0],
      ].map(([at, value]) => signed(codec, patch(bytes, at ?? 0, value ?? 0))),
    ];
    expect(new Set(messages).size).toBe(messages.length);
  });

  test("is a view that the next call overwrites, but only on the same codec", () => {
    const other = createCodec({ hasher, clusterId: hash(0x11), epoch: EPOCH, replicas: 4, parameters: PARAMETERS });
    const first = other.signedParts(frameC.bytes).message;
    const before = toHex(first);
    const long = codec.signedParts(bundle(1).bytes).message;
    expect(toHex(first)).toBe(before);
    expect(toHex(codec.signedParts(frameC.bytes).message)).not.toBe(before);
    expect(toHex(codec.signedParts(bundle(1).bytes).message)).toBe(toHex(long));
  });

  test("is defined for envelopes only", () => {
    for (const bad of [
      new Uint8Array(),
      batch.bytes,
      new Uint8Array(200).fill(1, 0, 1),
      patch(new Uint8Array(71), 1, 2),
      patch(new Uint8Array(100), 1, 16),
    ]) {
      expect(() => codec.signedParts(bad)).toThrow(RangeError);
    }
    expect(() => codec.seal(frameC.body, codec.unsigned(frameC.body), new Uint8Array(63))).toThrow(RangeError);
  });

  test("no domain is a prefix of another", () => {
    const domains = Object.values(DOMAIN).map(toHex);
    for (const a of domains) for (const b of domains) if (a !== b) expect(b.startsWith(a)).toBe(false);
  });
});

describe("digests", () => {
  test("a bundle digest is the SHA-256 of the signed envelope, and a client id is the SHA-256 of the key", () => {
    const one = bundle(1);
    expect(one.digest).toBe(sha(one.bytes));
    expect(one.client).toBe(sha(one.publicKey));
    expect(clientIdOf(hasher, one.publicKey)).toBe(one.client);
    expect(() => clientIdOf(hasher, new Uint8Array(31))).toThrow(RangeError);
  });

  test("a batch's covers cluster, epoch, time, count and bundle digests in order", () => {
    const head = join(ascii("narses/batch\0"), u(CLUSTER_ID), u("00000007"), u("0000018bcfe5687b"));
    expect(batch.digest).toBe(sha(join(head, u("0002"), u(bundle(1).digest), u(bundle(2).digest))));
    expect(emptyBatch.digest).toBe(sha(join(head, u("0000"))));
    const swapped = codec.makeBatch(EPOCH, batch.timestampMs, [bundle(2), bundle(1)]);
    const later = codec.makeBatch(EPOCH, batch.timestampMs + 1, batch.bundles);
    expect(new Set([batch.digest, swapped.digest, later.digest, emptyBatch.digest]).size).toBe(4);
  });

  test("a fifo bundle differs only in its operation kinds", () => {
    const parts = {
      key: fakeKey(1),
      session: 0,
      ridFirst: requestId(1),
      ackLow: 0,
      operations: [
        { kind: "apply" as const, payload: Uint8Array.of(1) },
        { kind: "query" as const, payload: Uint8Array.of(2) },
      ],
    };
    const any = codec.makeBundle(parts);
    const fifo = codec.makeBundle({ ...parts, fifo: true });
    expect([any.fifo, fifo.fifo]).toEqual([false, true]);
    expect(fifo.operations).toEqual(any.operations);
    expect(
      [...fifo.bytes].flatMap((byte, i) => (byte === any.bytes[i] ? [] : [[i, any.bytes[i], byte]])).slice(0, 2),
    ).toEqual([
      [64, 1, 17],
      [69, 2, 18],
    ]);
    expect(codec.decodeBundle(fifo.bytes)).toMatchObject({ ok: true, value: { fifo: true } });
  });

  test("a batch digest changes with the signature of a bundle in it", () => {
    const parts = {
      session: 0,
      ridFirst: requestId(1),
      ackLow: 0,
      operations: [{ kind: "apply" as const, payload: Uint8Array.of(1) }],
    };
    const { publicKey } = fakeKey(1);
    const [one, two] = [1, 2].map((fill) =>
      codec.makeBundle({ key: { publicKey, sign: () => new Uint8Array(64).fill(fill) }, ...parts }),
    );
    if (one === undefined || two === undefined) throw new TypeError("two bundles expected");
    expect(codec.makeBatch(EPOCH, 1, [one]).digest).not.toBe(codec.makeBatch(EPOCH, 1, [two]).digest);
  });

  test("a block hash covers every field of its header", () => {
    const fields = {
      seq: 8,
      parent: NULL_DIGEST,
      timestampMs: 1,
      batchDigest: hash(9),
      bundleRoot: hash(9),
      resultRoot: hash(9),
      stateRoot: hash(9),
    };
    const hashes = Object.entries(fields).map(([field, value]) => blockHash(hasher, { ...header, [field]: value }));
    expect(new Set([blockHash(hasher, header), ...hashes]).size).toBe(8);
    const roots = [header.batchDigest, header.bundleRoot, header.resultRoot, header.stateRoot];
    const layout = join(u("0000000000000009"), u(header.parent), u("0000018bcfe5687b"), ...roots.map(u));
    expect(blockHash(hasher, header)).toBe(sha(join(ascii("narses/block\0"), layout)));
  });

  test("a result leaf is the bundle digest and SHA-256 of the results with their lengths", () => {
    const leaf = resultLeaf(hasher, hash(5), [Uint8Array.of(1, 2), new Uint8Array()]);
    expect(toHex(leaf)).toBe("05".repeat(32) + sha(u("0002" + "00000002" + "00000000" + "0102")));
    expect(toHex(resultLeaf(hasher, hash(5), [Uint8Array.of(1), Uint8Array.of(2)]))).not.toBe(toHex(leaf));
  });
});

describe("cluster id", () => {
  const cluster = {
    version: 1,
    name: "test",
    epoch: EPOCH,
    f: 1,
    replicas: [],
    parameters: PARAMETERS,
    genesis: { b: 1, a: [1.5, null, "é"] },
  } as unknown as ClusterConfig;

  test("is SHA-256 of domain and canonical JSON, whatever the order of keys", () => {
    const reordered = Object.fromEntries(Object.entries(cluster).reverse()) as unknown as ClusterConfig;
    expect(clusterId(hasher, reordered)).toBe(clusterId(hasher, cluster));
    expect(clusterId(hasher, cluster)).toBe(sha(join(ascii("narses/cluster\0"), ascii(canonicalJson(cluster)))));
    expect(clusterId(hasher, { ...cluster, name: "other" })).not.toBe(clusterId(hasher, cluster));
  });

  test("is the same for a configuration in memory and read back from its file", () => {
    const sparse = { ...cluster, genesis: { note: undefined, amount: 1e21 } };
    expect(clusterId(hasher, JSON.parse(JSON.stringify(sparse)) as ClusterConfig)).toBe(clusterId(hasher, sparse));
  });

  test("canonical JSON sorts keys by code unit and writes numbers as ECMAScript does", () => {
    expect(canonicalJson({ "\u{1F600}": 1, "\uFB33": 2, b: [true, -0, 1e21, 0.1], "": "\n\u2028" })).toBe(
      '{"":"\\n\u2028","b":[true,0,1e+21,0.1],"\u{1F600}":1,"\uFB33":2}',
    );
  });

  test.each<readonly [string, unknown, RegExp]>([
    ["NaN", { a: [NaN] }, /\$\.a\[0\] is NaN/],
    ["undefined in an array", [undefined], /\$\[0\] is of a kind/],
    ["a BigInt", { a: 1n }, /\$\.a is of a kind .*bigint/],
    ["a Date", { a: new Date(0) }, /\$\.a is of a kind/],
    ["a lone surrogate", { a: "\ud800" }, /\$\.a holds a lone surrogate/],
    ["65 levels", Array.from({ length: 66 }).reduce<unknown>((inner) => [inner], 0), /nested deeper than 64/],
  ])("canonical JSON refuses %s", (_what, value, message) => {
    expect(() => canonicalJson(value)).toThrow(message);
    expect(() => canonicalJson(value)).toThrow(expect.objectContaining({ code: "CONFIG_INVALID" }) as Error);
  });
});

test("a codec requires 1 to 256 replicas and a valid cluster id, epoch and parameters", () => {
  const good = { hasher, clusterId: CLUSTER_ID, epoch: EPOCH, replicas: 4, parameters: PARAMETERS };
  for (const bad of [
    { replicas: 0 },
    { replicas: 257 },
    { replicas: 1.5 },
    { clusterId: "x" as typeof CLUSTER_ID },
    { epoch: -1 as typeof EPOCH },
  ]) {
    expect(() => createCodec({ ...good, ...bad })).toThrow(RangeError);
  }
  expect(() => createCodec({ ...good, parameters: { ...PARAMETERS, logWindow: 3 } })).toThrow(
    expect.objectContaining({ code: "CONFIG_INVALID" }) as Error,
  );
});
