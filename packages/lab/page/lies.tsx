/** Shows conflicting proposals side by side, and the two quorums of a fork. */
import type { VNode } from "preact";
import type { Conflict, Fork } from "../src/playground/model/frame.ts";
import { Card, toneOf } from "./parts.tsx";
import { frame, isSketch, name, names, run } from "./player.ts";

function Proposals({ conflict: { from, view, slot, sides } }: { conflict: Conflict }): VNode {
  return (
    <div class="sides">
      {sides.map(({ value, replicas }) => (
        <p key={value} class={toneOf(value)}>
          {`${name(from)} proposes to ${names(replicas)}:`}
          <b>{`${value} in slot ${slot}`}</b>
          {`in ${run.value.cluster.words.view} ${view}`}
        </p>
      ))}
    </div>
  );
}

function Quorums({ fork: { slot, sides, overlap } }: { fork: Fork }): VNode {
  const { replicas } = frame.value;
  const { strong } = run.value.cluster.stage.sizes;
  const shared = (id: number): string | undefined => (overlap.includes(id) ? "overlap" : undefined);
  const executions = sides.map((side) => `${names(side.replicas)} executed ${side.value}`);
  const isOnlyLiars = overlap.every((id) => replicas[id]?.lies);
  return (
    <Card id="fork" title={`Fork in slot ${slot}: ${executions.join(", but ")}`}>
      <table>
        <thead>
          <tr>
            <th>Quorum</th>
            {replicas.map(({ id }) => (
              <th key={id} class={shared(id)}>
                {name(id)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {sides.map(({ value, quorum }) => (
            <tr key={value} class={toneOf(value)}>
              <th scope="row">for {value}</th>
              {replicas.map(({ id }) => (
                <td key={id} class={shared(id)}>
                  {quorum.includes(id) && <b>{value}</b>}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        {`The quorums overlap in ${names(overlap)}. `}
        {isOnlyLiars
          ? "No honest replica is in both, so nobody refused the second value."
          : "The liars got an honest replica to back both values, in different views."}
        {sides.some(({ quorum }) => quorum.length < strong) &&
          " One side even lacks a majority, because a follower takes the leader's word for a decision."}
      </p>
    </Card>
  );
}

function explainLimit(): string {
  const { protocol, stage } = run.value.cluster;
  const { n, f, strong } = stage.sizes;
  const liars = frame.value.replicas.filter(({ lies }) => lies).length;
  const overlap = `A decision of ${protocol} takes ${strong} of ${n} replicas, so any two quorums share at least ${2 * strong - n}.`;
  return liars > f
    ? `${overlap} The liars can fill that overlap, so both proposals can win.`
    : `${overlap} One of those is honest and votes only once, so at most one proposal can win.`;
}

export function Lies(): VNode {
  const { conflicts, fork } = frame.value;
  return (
    <div class="columns even">
      {conflicts.length > 0 && (
        <Card id="conflicts" title="Conflicting proposals">
          {conflicts.map((conflict) => (
            <Proposals key={`${conflict.view} ${conflict.slot}`} conflict={conflict} />
          ))}
          <p>{explainLimit()}</p>
        </Card>
      )}
      {fork !== undefined && !isSketch.value && <Quorums fork={fork} />}
    </div>
  );
}

/** Says in one line whether the honest replicas agree and can decide, and whether the liars exceed the limit. */
export function Verdict(): VNode {
  const { fork, obstacle, replicas } = frame.value;
  const { n, f } = run.value.cluster.stage.sizes;
  const limit = isSketch.value ? "The sketch should tolerate" : `${run.value.cluster.protocol} tolerates`;
  const liars = replicas.filter(({ id, lies }) => lies && id < n).length;
  const unforked = liars > f || obstacle !== undefined ? "warn" : "good";
  return (
    <p id="verdict" class={fork === undefined ? unforked : "bad"} aria-live="polite">
      <b>{fork === undefined ? "No honest replicas disagree." : "The cluster has forked."}</b>
      {` Liars: ${liars}. ${limit} ${f === 0 ? "none" : `f = ${f}`}.`}
      {fork === undefined && obstacle !== undefined && <b>{` ${obstacle}`}</b>}
    </p>
  );
}
