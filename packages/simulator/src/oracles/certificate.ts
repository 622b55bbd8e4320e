/**
 * Checks that every executed slot has a commit certificate that is valid by itself. The check shares no code with the
 * engine.
 */
import type { CommitCertificate } from "@narses/core";
import type { EpochBook } from "../epochs/book.ts";
import type { Toolkit } from "../engine/keyring.ts";
import { fail, type Oracle } from "./oracle.ts";

/** Returns the smallest q with 2q − n > f. Any two sets of that size share more members than can be faulty. */
export function quorumOf(n: number, f: number): number {
  let quorum = 1;
  while (2 * quorum - n <= f) quorum++;
  return quorum;
}

export function certificateOracle(book: EpochBook, toolkit: Toolkit): Oracle {
  const problem = (certificate: CommitCertificate): string | undefined => {
    const {
      quorums: { n, f },
      number,
    } = book.at(certificate.seq);
    const quorum = quorumOf(n, f);
    const backers = new Set<number>();
    for (const { frame, index } of certificate.commits) {
      const vote = frame.body.votes[index];
      const matches =
        vote?.phase === "commit" &&
        vote.seq === certificate.seq &&
        vote.view === certificate.view &&
        vote.digest === certificate.digest;
      if (!matches) return "holds a vote for a different phase, slot, view or digest";
      if (frame.body.epoch !== number)
        return `holds a vote of epoch ${frame.body.epoch}, although its slot belongs to epoch ${number}`;
      if (!toolkit.verifySigned(frame)) return `holds a forged vote of r${frame.body.sender}`;
      backers.add(frame.body.sender);
    }
    return backers.size >= quorum ? undefined : `has votes from ${backers.size} replicas, but a quorum is ${quorum}`;
  };
  return {
    name: "certificate",
    onEffect: (replica, effect) => {
      if (effect.type !== "execute") return;
      const found = effect.certificate.seq !== effect.seq ? "is for another slot" : problem(effect.certificate);
      if (found !== undefined)
        fail("certificate", `${replica.name} executes slot ${effect.seq} on a certificate that ${found}`);
    },
  };
}
