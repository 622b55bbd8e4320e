/** Draws messages with a lane for each replica and time running from left to right, and explains them in a legend. */
import type { JSX } from "preact";
import type { Arrow, ClusterView } from "../src/gateway/api.ts";
import { byStep, byTime } from "./arrow-layout.ts";
import { useWidth } from "./chart.tsx";

const ROW_HEIGHT = 46;
const TOP = 26;
const LEFT = 72;
const LABEL_WIDTH = 56;

/** A group of message types that share a colour and a line in the legend. `id` is the CSS class of the colour. */
export interface Phase {
  readonly id: string;
  readonly types: readonly string[];
  readonly name: string;
  readonly what: string;
}

interface DiagramProps {
  readonly arrows: readonly Arrow[];
  readonly phases: readonly Phase[];
  readonly cluster: ClusterView;
  /** If true, each broadcast has a column of its own, and time is not to scale. */
  readonly inSteps?: boolean;
}

function Lanes({
  arrows,
  phases,
  cluster,
  width,
  inSteps = false,
}: DiagramProps & { readonly width: number }): JSX.Element {
  const phaseOf = (type: string): string => phases.find(({ types }) => types.includes(type))?.id ?? "other";
  const { placed, ticks } = inSteps ? byStep(arrows) : byTime(arrows);
  const span = ticks.at(-1)?.ms ?? 0;
  const x = (at: number): number => LEFT + at * (width - LEFT - 16);
  const labelEvery = Math.ceil((ticks.length * LABEL_WIDTH) / (x(1) - x(0)));
  const y = (replica: number): number => TOP + replica * ROW_HEIGHT;
  const height = TOP + (cluster.n - 1) * ROW_HEIGHT + 16;
  return (
    <svg
      class="lanes"
      width={width}
      height={height}
      role="img"
      aria-label={`${arrows.length} messages between ${cluster.n} replicas in ${span.toFixed(1)} milliseconds`}
    >
      <defs>
        {phases.map(({ id }) => (
          <marker
            key={id}
            id={`head-${id}`}
            class={id}
            viewBox="0 0 8 8"
            refX="7"
            refY="4"
            markerWidth="7"
            markerHeight="7"
            orient="auto"
          >
            <path d="M0 0 8 4 0 8z" />
          </marker>
        ))}
      </defs>
      {cluster.replicas.map(({ replica, answers }) => (
        <g key={replica} class={answers ? "lane" : "lane gone"}>
          <text x="0" y={y(replica) + 4}>
            replica {replica}
          </text>
          <line x1={LEFT} x2={width - 8} y1={y(replica)} y2={y(replica)} />
        </g>
      ))}
      {placed.map(({ arrow: { from, to, type, view, sentMs, receivedMs, digest }, start, end }) => {
        const known = sentMs !== undefined && receivedMs !== undefined;
        const timing = known
          ? `, ${Math.max(0, receivedMs - sentMs).toFixed(1)} ms`
          : ": only one of the two replicas reported it";
        return (
          <line
            key={`${from} ${to} ${type} ${view} ${digest}`}
            class={`arrow ${phaseOf(type)} ${known ? "" : "half"}`}
            x1={x(start)}
            y1={y(from)}
            x2={Math.max(x(end), x(start) + 3)}
            y2={y(to)}
            marker-end={`url(#head-${phaseOf(type)})`}
          >
            <title>{`${type} from replica ${from} to ${to}${timing}`}</title>
          </line>
        );
      })}
      {inSteps &&
        placed.map(({ arrow: { from, type }, start }, i) => (
          <circle key={i} class={`sender ${phaseOf(type)}`} cx={x(start)} cy={y(from)} r="4.5" />
        ))}
      {ticks
        .filter((_, i) => i % labelEvery === 0)
        .map(({ at, ms }) => (
          <text key={at} x={x(at)} y="10" class="soft" text-anchor={at === 1 ? "end" : "start"}>
            {ms < 1_000 ? `${Number(ms.toFixed(1))} ms` : `${(ms / 1_000).toFixed(2)} s`}
          </text>
        ))}
    </svg>
  );
}

export function SequenceDiagram(props: DiagramProps): JSX.Element {
  const [ref, width] = useWidth();
  return (
    <>
      <div ref={ref} class="picture">
        {width > 0 && <Lanes {...props} width={width} />}
      </div>
      <ul class="legend">
        {props.phases.map(({ id, name, what }) => (
          <li key={id} class={id}>
            <b>{name}</b> <span>{what}</span>
          </li>
        ))}
        <li class="other dashed">
          <b>dashed</b> <span>only one end reported it: it is lost, on its way, or hidden by a liar</span>
        </li>
        {props.inSteps === true && <li>Each dot is one replica sending to the others. Time is not to scale.</li>}
      </ul>
    </>
  );
}
