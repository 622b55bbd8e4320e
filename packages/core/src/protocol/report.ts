/** Converts between the two forms of a VIEW-CHANGE: one holds certificates, and the compact one only claims them. */
import { NULL_DIGEST, type SeqNum } from "./ids.ts";
import type { PreparedCertificate, Report, ViewChange } from "./messages.ts";

/** Lets the simulator check a PBFT engine between view changes. */
export interface Reporting {
  /** Returns what the replica would report if it left its view now, or undefined while it is silent. */
  nextReport(): Report | undefined;
}

export const claimsOf = (prepared: readonly PreparedCertificate[]): Report["claims"] =>
  prepared.map(({ prePrepare: { body } }) => ({ seq: body.seq, view: body.view }));

/** A VIEW-CHANGE with certificates is a report whose `done` is its stable checkpoint. */
export const reportOf = ({ report, stable, prepared }: ViewChange): Report =>
  report ?? { done: stable.seq, claims: claimsOf(prepared) };

/** Returns the contents of a compact VIEW-CHANGE. */
export const compactContents = (report: Report): Pick<ViewChange, "stable" | "prepared" | "report"> => ({
  stable: { seq: 0 as SeqNum, root: NULL_DIGEST, proof: [] },
  prepared: [],
  report,
});
