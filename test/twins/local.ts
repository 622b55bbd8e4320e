/** Describes one node's disk in the form that `symmetry.ts` compares. Each description is computed once and reused. */
import {
  NULL_DIGEST,
  reportOf,
  type Batch,
  type Digest,
  type PreparedCertificate,
  type StableCheckpoint,
} from "@narses/core";
import { isObsolete, type State } from "../../packages/simulator/src/engine/app.ts";
import type { Disk } from "../../packages/simulator/src/engine/disk.ts";
import { type RecoveredLog, recoveredLogOf, type SlotRecords } from "./compact.ts";

type Mark = "view" | "slot" | "digest";
/** A token of a description. It is a literal, or a view, slot or digest that is normalised for each cluster state. */
export type Part = string | { readonly mark: Mark; readonly value: number | Digest };

export const view = (value: number): Part => ({ mark: "view", value });
export const slot = (value: number): Part => ({ mark: "slot", value });
export const digest = (value: Digest): Part => (value === NULL_DIGEST ? "null" : { mark: "digest", value });

/** A prepared certificate from the node's own log or from a VIEW-CHANGE that the node holds. */
export interface Certificate {
  readonly where: string;
  readonly seq: number;
  readonly view: number;
  readonly digest: Digest;
}

/** A digest that the node voted for before its current view. */
export interface Voted {
  readonly seq: number;
  readonly digest: Digest;
  /** A text that shows which bundles the state on disk has not executed, or "-" if the payload is missing. */
  readonly open: string;
  readonly bundles: readonly Digest[];
}

export interface LocalState {
  readonly disk: Disk;
  /** The full description, without normalisation. It is equal for disks that a restart reads alike. */
  readonly text: string;
  /** The description, except for the fields that follow. */
  readonly parts: readonly Part[];
  readonly certificates: readonly Certificate[];
  readonly voted: readonly Voted[];
  /**
   * The last slot that the NEW-VIEW of the current view settled. `carried` lists that NEW-VIEW's proposals, and marks
   * those that the node's own log lacks.
   */
  readonly settled: number;
  readonly carried: readonly { readonly seq: number; readonly digest: Digest; readonly lacks: boolean }[];
  /** The base of that NEW-VIEW, if it is compact. Its primary must supply the decisions up to there. */
  readonly base: number | undefined;
  /** The view in which the node restarts. */
  readonly view: number;
  /** Whether the node is active in that view. */
  readonly active: boolean;
  /** True if no NEW-VIEW applies. An active node is then in view 0. */
  readonly fresh: boolean;
  /** The slot of the node's stable checkpoint. */
  readonly stableSeq: number;
  /** The disk holds every block from this one up to its state. */
  readonly blocksFrom: number;
}

const stableParts = ({ seq, root }: StableCheckpoint): Part[] => [
  "stable",
  slot(seq),
  ...(seq === 0 ? [] : [digest(root)]),
];

const certificateOf =
  (where: string) =>
  ({ prePrepare: { body } }: PreparedCertificate): Certificate => ({
    where,
    seq: body.seq,
    view: body.view,
    digest: body.digest,
  });

/** Describes a payload, which may be missing: the digests of its bundles, and which of them the state has executed. */
function batchWords(
  batch: Batch | undefined,
  state: State,
): { readonly open: string; readonly bundles: readonly Digest[] } {
  if (batch === undefined) return { open: "-", bundles: [] };
  return {
    open: `(${batch.bundles.map((bundle) => (isObsolete(state, bundle) ? "done" : "open")).join(" ")})`,
    bundles: batch.bundles.map((bundle) => bundle.digest),
  };
}

function batchParts(batch: Batch | undefined, state: State): Part[] {
  const { open, bundles } = batchWords(batch, state);
  return [open, ...bundles.map(digest)];
}

/**
 * Describes the node's view. Once a NEW-VIEW is signed, only its O and the checkpoint below O matter, and V does not.
 * An unsigned NEW-VIEW is described by V, because O is still to be computed from it.
 */
function viewParts({ left, entered }: RecoveredLog): { readonly parts: Part[]; readonly certificates: Certificate[] } {
  if (left !== undefined)
    return {
      parts: ["left", view(left.view), ...(left.done === undefined ? stableParts(left.stable) : [slot(left.done)])],
      certificates: left.prepared.map(certificateOf("left")),
    };
  if (entered === undefined) return { parts: ["fresh"], certificates: [] };
  if (entered.signed !== undefined) return { parts: ["entered", view(entered.view)], certificates: [] };
  return {
    parts: [
      "unsigned",
      view(entered.view),
      ...entered.viewChanges.flatMap(({ body }) => [
        String(body.sender),
        ...(body.report === undefined ? stableParts(body.stable) : [slot(body.report.done)]),
      ]),
    ],
    certificates:
      entered.certificates?.map(certificateOf("shown")) ??
      entered.viewChanges.flatMap(({ body }) => body.prepared.map(certificateOf(String(body.sender)))),
  };
}

function slotParts({ seq, proposals, committed, vouched }: SlotRecords, state: State, now: number): Part[] {
  const parts: Part[] = [];
  for (const record of proposals) {
    if (record.view === now)
      parts.push(
        "proposal",
        digest(record.digest),
        record.signed === undefined ? "own" : "",
        ...batchParts(record.batch, state),
      );
  }
  if (committed !== undefined)
    parts.push("committed", digest(committed.certificate.digest), ...batchParts(committed.batch, state));
  for (const { root } of vouched) parts.push("vouched", digest(root));
  return parts.length === 0 ? [] : [";", slot(seq), ...parts];
}

const carriedBy = ({ entered, slots }: RecoveredLog): LocalState["carried"] =>
  (entered?.signed?.body.prePrepares ?? []).map(({ body }) => {
    const own = slots.find(({ seq }) => seq === body.seq)?.proposals[0];
    return { seq: body.seq, digest: body.digest, lacks: own?.view !== entered?.view };
  });

const settledBy = ({ entered }: RecoveredLog): number =>
  entered?.signed === undefined
    ? 0
    : Math.max(
        ...entered.viewChanges.map(({ body }) => reportOf(body).done),
        ...entered.signed.body.prePrepares.map(({ body }) => body.seq),
      );

const baseOf = ({ entered }: RecoveredLog): number | undefined =>
  entered?.certificates && Math.max(...entered.viewChanges.map(({ body }) => reportOf(body).done));

/** @param disk a compacted disk. */
export function describe(disk: Disk): LocalState {
  const recovered = recoveredLogOf(disk.records);
  const { snapshot, blocks } = disk;
  const { left, entered, stable, slots } = recovered;
  const now = left?.view ?? entered?.view ?? 0;
  const of = viewParts(recovered);
  const parts: Part[] = ["state", slot(snapshot.seq)];
  if (snapshot.seq > 0) parts.push(digest(snapshot.head));
  if (stable !== undefined) parts.push(...stableParts(stable.stable));
  parts.push(...of.parts, ...slots.flatMap((records) => slotParts(records, snapshot, now)));
  const certificates = [
    ...of.certificates,
    ...slots.flatMap(({ prepared }) => (prepared === undefined ? [] : [certificateOf("own")(prepared.certificate)])),
  ];
  const voted = slots.flatMap(({ seq, voted: before, proposals }) =>
    [...before, ...proposals.filter((record) => record.view < now)]
      .filter((record) => record.digest !== NULL_DIGEST)
      .map((record): Voted => ({ seq, digest: record.digest, ...batchWords(record.batch, snapshot) })),
  );
  let blocksFrom = snapshot.seq + 1;
  while (blocksFrom > 1 && blocks[blocksFrom - 1] !== undefined) blocksFrom--;
  const local = {
    disk,
    parts,
    certificates,
    voted: voted.sort((a, b) => a.seq - b.seq || (a.digest < b.digest ? -1 : 1)),
    settled: settledBy(recovered),
    base: baseOf(recovered),
    carried: carriedBy(recovered),
    view: now,
    active: left === undefined && (entered === undefined || entered.signed !== undefined),
    fresh: entered === undefined,
    stableSeq: stable?.stable.seq ?? 0,
    blocksFrom,
  };
  return { ...local, text: textOf(local) };
}

const plain = (part: Part): string => (typeof part === "string" ? part : `${part.mark}${part.value}`);

function textOf({ parts, certificates, voted, settled, base, carried, blocksFrom }: Omit<LocalState, "text">): string {
  const more = [
    ...certificates.map((one) => `${one.where} ${one.seq} ${one.view} ${one.digest}`),
    ...voted.map((one) => `voted ${one.seq} ${one.digest} ${one.open} ${one.bundles.join(" ")}`),
    ...carried.map((one) => `carried ${one.seq} ${one.digest} ${one.lacks}`),
  ];
  return `${blocksFrom}|${settled}|${base}|${parts.map(plain).join(" ")}|${more.join("|")}`;
}
