/** Combines what the replicas find slow. It repeats none of their words, because up to f of them may lie. */
import type { WhyReport } from "@narses/runtime";

export interface SlowCause {
  readonly part: string;
  readonly replica: number;
  readonly reportedBy: readonly number[];
  readonly text: string;
}

interface Answer {
  /** The replica that was asked. The id inside its report is only a claim. */
  readonly replica: number;
  readonly report: Pick<WhyReport, "slow"> | undefined;
}

interface Rule {
  /** Whose report counts: that of the replica itself, that of any peer, or only those of f + 1 peers together. */
  readonly source: "itself" | "peer" | "weak-quorum";
  readonly name: (replica: number) => string;
}

const RULES: Readonly<Record<string, Rule>> = {
  disk: { source: "itself", name: (id) => `the disk of replica ${id}` },
  execution: { source: "itself", name: (id) => `the execution on replica ${id}` },
  uplink: { source: "itself", name: (id) => `the uplink of replica ${id}` },
  link: { source: "peer", name: (id) => `the link to replica ${id}` },
  primary: { source: "weak-quorum", name: (id) => `replica ${id} as the primary` },
  "busy-primary": { source: "weak-quorum", name: (id) => `replica ${id} as the primary, under its load` },
  "former-primary": { source: "weak-quorum", name: (id) => `replica ${id} in its terms as the primary` },
  backup: { source: "weak-quorum", name: (id) => `replica ${id}, which does not keep up` },
};

/** `answers` has an entry for each replica, even if it did not answer. */
export function slowCausesOf(answers: readonly Answer[], f: number): readonly SlowCause[] {
  return Object.entries(RULES).flatMap(([part, { source, name }]) =>
    answers.flatMap(({ replica }) => {
      const reportedBy = answers
        .filter(({ report }) => report?.slow?.some((slow) => slow.part === part && slow.replica === replica))
        .map((answer) => answer.replica)
        .filter((reporter) => (source === "itself" ? reporter === replica : reporter !== replica));
      if (reportedBy.length < (source === "weak-quorum" ? f + 1 : 1)) return [];
      const reporters = `${reportedBy.length === 1 ? "replica" : "replicas"} ${reportedBy.join(", ")}`;
      return [{ part, replica, reportedBy, text: `${name(replica)}, according to ${reporters}` }];
    }),
  );
}
