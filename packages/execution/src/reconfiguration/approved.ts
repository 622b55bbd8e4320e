/** Tells an approved reconfiguration from the imitations that anybody can submit, before it is ordered. */
import { seqNum, type BlockHeader, type Operation, type StateStore } from "@narses/core";
import { approversOf, signersOf } from "@narses/membership";
import { decodePayload } from "@narses/wire";
import { Overlay } from "../state/overlay.ts";
import { changeSchema, nextEpochOf, runChange, type CurrentEpoch } from "./change.ts";

/**
 * Returns whether the operation would end the epoch if it ran directly after `head`. The state stays as it is. A
 * stranger's operation costs at most one signature check for each approver.
 */
export function wouldReconfigure(
  { kind, payload }: Operation,
  state: StateStore,
  current: CurrentEpoch,
  head: BlockHeader,
): boolean {
  const decoded = kind === "change" && nextEpochOf(state, current) === undefined ? decodePayload(payload) : undefined;
  const change = decoded?.ok === true ? changeSchema.safeParse(decoded.value).data : undefined;
  if (change === undefined) return false;
  const { keys, needed } = approversOf(current.cluster);
  const signatures = keys.flatMap((key) => change.signatures.find((one) => one.key === key) ?? []);
  const approved = { ...change, signatures };
  if (signatures.length < needed || signersOf(current.clusterId, approved).length < needed) return false;
  const draft = new Overlay(state);
  runChange(draft, seqNum(head.seq + 1), approved, current, head.timestampMs);
  return nextEpochOf(draft, current) !== undefined;
}
