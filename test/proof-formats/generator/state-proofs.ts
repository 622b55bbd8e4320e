/** The vectors of state proofs and their paths. */
import { encodePayload } from "@narses/wire";
import type { Input, Vector } from "../vector.ts";
import { bucketOf, entry, page, pathOf, statePath, stateProof, totalProof, type Path } from "./build-state.ts";
import { cat, fromHex, H, hex, NOTHING, u16, u32, u8, withByte, type Piece } from "./bytes.ts";
import { accepted, refused } from "./expectations.ts";
import { TAG } from "./parts.ts";
import { PBFT, RAFT, SOLO } from "./signers.ts";

const KEY = "a/total";
const BUCKET = bucketOf(KEY);
const TWELVE = encodePayload(12);
const OWN = entry(KEY, TWELVE);
const PAGE = page(BUCKET, OWN);

const input = (bytes: Buffer, by = SOLO): Input => ({ form: "state", cluster: by.text, bytes });
const wrong = (name: string, path: Path, key: Piece = "total"): Vector =>
  refused(name, input(stateProof(SOLO, key, path).bytes));
const wrongPage = (name: string, top: Buffer): Vector => wrong(name, statePath(BUCKET, top));

function right(name: string, path: Path, present = true, key = "total"): Vector {
  const { bytes, facts } = stateProof(SOLO, key, path);
  return accepted(name, input(bytes), { ...facts, key, present, ...(present && { value: 12 }) });
}

/** Returns the smallest cell of the key at this depth. */
const cellAt = (depth: number): number => 16 + parseInt(hex(H(KEY)).charAt(8 + depth), 16);
const branch = (...children: readonly (readonly [cell: number, child: Buffer])[]): Buffer =>
  cat(u32(BUCKET), u32(0), ...children.map(([cell, child]) => cat(u8(cell), u16(0), H(child))));

function splitVectors(): readonly Vector[] {
  const large = cat(u32(BUCKET), u32(0xffff_ffff), TWELVE);
  const stubbed = page(BUCKET, cat(u16(KEY.length), u32(0x8000_0020), KEY, H(large)));
  const inner = branch([(cellAt(1) >> 2) ^ 1, cat("other")], [cellAt(1) >> 2, stubbed]);
  const top = branch([cellAt(0), inner]);
  return [
    right("state-in-split-page", statePath(BUCKET, top, { subpages: [inner, stubbed, large] })),
    right("state-absent-from-branch", statePath(BUCKET, branch([cellAt(0) ^ 1, PAGE])), false),
    wrong("P1-no-subpages", statePath(BUCKET, PAGE, { subpages: [] })),
    wrong("P4-other-child", statePath(BUCKET, top, { subpages: [PAGE] })),
    wrong("P4-other-value", statePath(BUCKET, stubbed, { subpages: [withByte(large, -1, 13)] })),
    wrong("P4-missing-value", statePath(BUCKET, stubbed)),
    wrong("P7-spare-subpage", statePath(BUCKET, PAGE, { subpages: [PAGE] })),
  ];
}

export function stateVectors(): readonly Vector[] {
  const longest = "k".repeat(510);
  const { bytes } = totalProof(SOLO);
  return [
    ...[PBFT, RAFT].map((by) => accepted(`state-${by.keys}`, input(totalProof(by).bytes, by), totalProof(by).facts)),
    right("state-among-other-keys", statePath(BUCKET, page(BUCKET, entry("a/t", "x"), OWN, entry("c/x", "")))),
    right("state-absent-from-page", statePath(BUCKET, page(BUCKET, entry("a/other", TWELVE))), false),
    right("state-absent-with-empty-page", statePath(BUCKET, NOTHING), false),
    right("state-with-13-bits", pathOf(KEY, TWELVE, { bits: 13 })),
    right("state-with-20-bits", pathOf(KEY, TWELVE, { bits: 20 })),
    right("state-with-longest-key", pathOf(`a/${longest}`, TWELVE), true, longest),
    ...splitVectors(),
    refused("G2-state", input(cat(bytes, "x"))),
    refused("G4-state", input(withByte(bytes, 0, 2))),
    refused("G5-state", input(withByte(bytes, 1, TAG.range))),
    refused("W1-checkpoints-too-few", input(totalProof(PBFT, { senders: [0] }).bytes, PBFT)),
    refused("W6-checkpoint", input(totalProof(PBFT, { last: { signer: 2 } }).bytes, PBFT)),
    wrong("P2-three-bits", pathOf(KEY, TWELVE, { bits: 3 })),
    wrong("P3-spare-level", pathOf(KEY, TWELVE, { levels: [Buffer.alloc(480), NOTHING] })),
    wrongPage("P5-other-bucket", page(BUCKET + 1, OWN)),
    wrongPage("P5-no-entries", page(BUCKET)),
    wrongPage("P5-spare-byte", cat(PAGE, "x")),
    wrongPage("P6-empty-key", page(BUCKET, entry("", "x"), OWN)),
    wrongPage("P6-long-key", page(BUCKET, OWN, entry("k".repeat(513), "x"))),
    wrongPage("P6-not-utf8", page(BUCKET, OWN, entry(fromHex("ff"), "x"))),
    wrongPage("P6-order", page(BUCKET, OWN, OWN)),
    wrong("P8-short-level", pathOf(KEY, TWELVE, { levels: [Buffer.alloc(448)] })),
    wrong("P9-other-root", { ...pathOf(KEY, TWELVE), root: pathOf(KEY, encodePayload(13)).root }),
    wrong("S1-empty-key", pathOf("a/", TWELVE), ""),
    wrong("M6-in-state", pathOf(KEY, fromHex("a3 efbbbf"))),
  ];
}
