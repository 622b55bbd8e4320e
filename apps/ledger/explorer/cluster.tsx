/**
 * The start view. It shows the replicas, the primary, the messages behind a block and any Byzantine behaviour that was
 * detected. In the demo it also has buttons that inject faults.
 */
import type { JSX } from "preact";
import { isCleared } from "../src/demo/cleared-reports.ts";
import type { Agreement, DemoReplica, Lie, ReplicaView } from "../src/gateway/api.ts";
import { Banks } from "./banks.tsx";
import { BlockTable } from "./blocks.tsx";
import { Chart } from "./chart.tsx";
import { Buttons, Reset } from "./demo-buttons.tsx";
import { Exposed } from "./exposed.tsx";
import { Introduction } from "./introduction.tsx";
import { LatestPayment } from "./latest-payment.tsx";
import { blocks, convicted, decisions, demo, lost, rate, stalled, view } from "./live.ts";
import { Messages } from "./messages.tsx";
import { Card, Mark, timeOf } from "./parts.tsx";
import { agreementVerdict, clusterVerdict, type Verdict } from "./verdict.ts";
import { ViewChange } from "./view-change.tsx";

const LIE_STATES: Readonly<Record<Lie, string>> = {
  equivocate: "equivocates",
  "forge-reply": "forges answers",
  "corrupt-state": "corrupts state transfers",
};

/** Replicas are polled at different times, so a difference of up to this many blocks is not shown as lag. */
const LAG_SHOWN = 5;
/** No line joins two decisions that are further apart than this. */
const OUTAGE_MS = 1_500;

function stateOf(
  { answers, active, rotated, votes, problem, remark }: ReplicaView,
  broken: DemoReplica | undefined,
  caught: boolean,
): { readonly kind: string; readonly text: string; readonly detail?: string | undefined } {
  if (broken?.state === "killed") return { kind: "bad", text: "killed" };
  if (broken?.state === "paused") return { kind: "bad", text: "paused" };
  if (broken?.cutOff === true) return { kind: "bad", text: "cut off from the others" };
  if (!answers) return { kind: "bad", text: "no answer", detail: problem };
  if (caught) return { kind: "lying", text: "was caught lying", detail: remark };
  if (broken?.lie !== undefined) return { kind: "lying", text: LIE_STATES[broken.lie] };
  if (active === false && rotated !== true) return { kind: "warn", text: "in a view change", detail: remark };
  return votes === true
    ? { kind: "good", text: "votes", detail: remark }
    : { kind: "warn", text: "does not vote", detail: remark };
}

interface ReplicaProps {
  readonly of: ReplicaView;
  readonly leads: boolean;
  readonly caught: boolean;
  readonly agreement: Agreement;
}

function StateMark({ replica, agreement }: { readonly replica: number; readonly agreement: Agreement }): JSX.Element {
  if (agreement.differing.includes(replica)) return <Mark holds={false}>differs</Mark>;
  return <>{agreement.agreeing.includes(replica) ? "agrees" : "not compared"}</>;
}

function Replica({ of, leads, caught, agreement }: ReplicaProps): JSX.Element {
  const broken = demo.value?.replicas.find(({ replica }) => replica === of.replica);
  const state = stateOf(of, broken, caught);
  const bank = demo.value?.banks.find(({ replicas }) => replicas.includes(of.replica));
  const isUp = of.answers && broken?.state !== "killed";
  return (
    <li class={`replica ${state.kind} ${leads ? "leads" : ""}`} data-replica={of.replica}>
      <h3>
        Replica {of.replica}
        {leads && <span class="badge">primary</span>}
      </h3>
      {bank !== undefined && <span class="soft">at {bank.name}</span>}
      <p class="state">
        <i class="dot" />
        {state.text}
      </p>
      {state.detail !== undefined && (
        <p class="soft detail" tabIndex={0}>
          {state.detail}
        </p>
      )}
      <dl>
        <dt>block</dt>
        <dd>
          {isUp ? of.seq : "–"}
          {isUp && (of.lag ?? 0) > LAG_SHOWN && <span class="lag"> {of.lag} behind</span>}
        </dd>
        <dt>view</dt>
        <dd>{isUp ? of.view : "–"}</dd>
        <dt>state</dt>
        <dd>{isUp ? <StateMark replica={of.replica} agreement={agreement} /> : "–"}</dd>
      </dl>
      {broken !== undefined && <Buttons {...broken} />}
    </li>
  );
}

function Events(): JSX.Element | null {
  if (demo.value === undefined || demo.value.events.length === 0) return null;
  return (
    <Card title="What happened">
      <ol class="events" aria-live="polite">
        {[...demo.value.events]
          .reverse()
          .slice(0, 8)
          .map(({ atMs, text }) => (
            <li key={`${atMs} ${text}`}>
              <time>{timeOf(atMs)}</time> {text}
            </li>
          ))}
      </ol>
    </Card>
  );
}

const inMs = (ms: number): string => `${ms > 0 && ms < 10 ? ms.toFixed(1) : Math.round(ms)} ms`;

/** Only the demo knows that a replica has become honest again. */
const mayStillLie = (replica: number): boolean =>
  demo.value === undefined || demo.value.replicas[replica]?.lie !== undefined;

const OUT_OF_DATE: Verdict = { tone: "bad", text: "The state of the replicas is unknown: this is their last report" };

export function Cluster(): JSX.Element {
  const cluster = view.value;
  if (cluster === undefined) return <p class="soft">Asking the replicas…</p>;
  const { n, f, quorum, view: current, primary, engine, agreement } = cluster;
  const liars = convicted.value
    .filter(({ name, epoch }) => epoch === cluster.epoch && !isCleared(name, demo.value?.replicas ?? []))
    .map(({ accused }) => accused)
    .filter(mayStillLie);
  const stopped = (demo.value?.replicas ?? [])
    .filter(({ state, cutOff }) => state !== "running" || cutOff)
    .map(({ replica }) => replica);
  const verdict =
    lost.value === undefined ? clusterVerdict(cluster, { liars, stopped, isStalled: stalled.value }) : OUT_OF_DATE;
  const states = agreementVerdict(agreement, n);
  const survives =
    engine === "pbft"
      ? `Any ${f === 1 ? "one" : f} of ${n} replicas may crash or be Byzantine. A decision needs a quorum of ${quorum}.`
      : `A decision needs a quorum of ${quorum} out of ${n} replicas. Only crashes are tolerated.`;
  return (
    <>
      <div class="overview">
        <Introduction cluster={cluster} />
        {demo.value !== undefined && <LatestPayment primary={primary} />}
        {demo.value !== undefined && <Banks banks={demo.value.banks} />}
        <section class="headline">
          <h1 class={verdict.tone}>{verdict.text}</h1>
          <p class={`agreement ${states.tone}`}>{states.text}</p>
          <p class="soft">
            {survives} The primary of view {current} is replica {primary}. The gateway reports the state of the
            replicas, and this browser cannot verify it.
          </p>
        </section>
        <ul class="replicas">
          {cluster.replicas.map((replica) => (
            <Replica
              key={replica.replica}
              of={replica}
              leads={replica.replica === primary}
              caught={liars.includes(replica.replica)}
              agreement={agreement}
            />
          ))}
        </ul>
        {demo.value !== undefined && <Reset />}
      </div>
      <div class="columns">
        <div class="stack">
          <ViewChange />
          <Messages />
          <div class="columns even">
            <Card title="Payments">
              <Chart label="per second" points={rate.value} steps />
            </Card>
            <Card title="Time to decide">
              <Chart
                label="from proposal to commit"
                points={decisions.value.map(({ atMs, tookMs }) => [atMs, tookMs])}
                format={inMs}
                gapMs={OUTAGE_MS}
              />
            </Card>
          </div>
        </div>
        <div class="stack">
          <Exposed />
          <Events />
        </div>
      </div>
      <Card title="Latest blocks" aside={<a href="#/blocks">all blocks</a>}>
        <BlockTable blocks={blocks.value.slice(0, 8)} />
      </Card>
    </>
  );
}
