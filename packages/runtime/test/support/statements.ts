/**
 * Records what replicas have signed, across restarts, and finds contradictions. It checks three rules:
 * - A replica signs only one value for each key.
 * - A replica signs nothing new in a view that it has left.
 * - A VIEW-CHANGE reports every slot to which its sender had committed.
 */
import type { PrePrepare, Signed, SignedBody, ViewChange } from "@narses/core";

interface Commit {
  readonly view: number;
  readonly digest: string;
}

interface SenderHistory {
  readonly values: Map<string, string>;
  /** For each link, the highest view that the replica asked for. The replica has left all lower views. */
  readonly left: Map<string, number>;
  /** For each slot, the COMMIT of the highest view. */
  readonly commits: Map<number, Commit>;
}

export class Statements {
  readonly #histories = new Map<number, SenderHistory>();

  /** Returns the value that was signed under a key such as "prepare v0 n1", if there is one. */
  get(sender: number, key: string): string | undefined {
    return this.#histories.get(sender)?.values.get(key);
  }

  /**
   * Records a sent or resent message and returns the contradictions that it causes. Order is known only within one
   * `link`, so messages on other links may have been sent earlier or later.
   */
  note({ body, bytes }: Signed<SignedBody>, link = ""): readonly string[] {
    const history = this.#histories.get(body.sender) ?? {
      values: new Map<string, string>(),
      left: new Map<string, number>(),
      commits: new Map<number, Commit>(),
    };
    this.#histories.set(body.sender, history);
    const left = history.left.get(link) ?? 0;
    const problems: string[] = [];
    for (const { key, value, view } of statementsOf(body, bytes)) {
      const before = history.values.get(key);
      if (before === value) continue;
      if (before !== undefined)
        problems.push(`replica ${body.sender}, ${key}: signed ${before.slice(0, 40)}, then ${value.slice(0, 40)}`);
      else if (view !== undefined && view < left)
        problems.push(`replica ${body.sender}, ${key}: signed after it had left for view ${left}`);
      history.values.set(key, value);
    }
    if (body.type === "votes") {
      for (const { phase, view, seq, digest } of body.votes)
        if (phase === "commit" && view >= (history.commits.get(seq)?.view ?? 0))
          history.commits.set(seq, { view, digest });
    }
    if (body.type === "view-change") {
      problems.push(...concealed(history, body));
      history.left.set(link, Math.max(left, body.view));
    }
    return problems;
  }
}

function concealed(
  { commits }: SenderHistory,
  { sender, view, stable, prepared, report }: ViewChange,
): readonly string[] {
  return [...commits].flatMap(([seq, commit]) => {
    if (seq <= (report?.done ?? stable.seq) || commit.view >= view) return [];
    if (report?.claims.some((claim) => claim.seq === seq && claim.view >= commit.view)) return [];
    const shown = prepared.find(({ prePrepare }) => prePrepare.body.seq === seq)?.prePrepare.body;
    const reported =
      shown !== undefined &&
      (shown.view > commit.view || (shown.view === commit.view && shown.digest === commit.digest));
    return reported
      ? []
      : [`replica ${sender}, view-change v${view}: conceals slot ${seq}, to which it committed in view ${commit.view}`];
  });
}

interface Statement {
  readonly key: string;
  readonly value: string;
  /** The view in which the statement is a vote or a proposal. */
  readonly view?: number;
}

function statementsOf(body: SignedBody, bytes: Uint8Array): readonly Statement[] {
  const whole = (): string => Buffer.from(bytes).toString("hex");
  switch (body.type) {
    case "pre-prepare":
      return [proposalOf(body)];
    case "votes":
      return body.votes.map(({ phase, view, seq, digest }) => ({
        key: `${phase} v${view} n${seq}`,
        value: digest,
        view,
      }));
    case "checkpoint":
      return [{ key: `checkpoint n${body.seq}`, value: body.root }];
    case "view-change":
      return [{ key: `view-change v${body.view}`, value: whole() }];
    case "new-view":
      return [
        { key: `new-view v${body.view}`, value: whole(), view: body.view },
        ...body.prePrepares.map((signed) => proposalOf(signed.body)),
      ];
    case "outcome":
      return [{ key: `outcome n${body.seq}`, value: body.block }];
  }
}

const proposalOf = ({ view, seq, digest }: PrePrepare): Statement => ({
  key: `pre-prepare v${view} n${seq}`,
  value: digest,
  view,
});
