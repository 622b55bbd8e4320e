/**
 * Plots the messages per batch of each engine. Engines that the benchmark counts get a colour and points. Those with
 * only a closed form are grey.
 */
import { PALETTE } from "../report/plot.ts";
import type { Plot } from "../result.ts";
import { ENGINES, normalCase } from "@narses/complexity";
import type { CrashRow } from "./crash/scenarios.ts";
import { REPLICAS_SHOWN, replicas } from "./plots.ts";
import { shape, type NormalRow, type PipelineRow } from "./scenarios.ts";
import type { SocketRow } from "./sockets.ts";

const REPLICAS_LEAST = 3;
const REPLICAS_MOST = 100;
/** The colours of engines that have only a closed form. */
const GREYS = ["#8a8a8a", "#b5b5b5"] as const;
const WITNESSES = ["simulator", "libp2p sockets"] as const;

interface Curve {
  /**
   * The counted engines on this curve. Engines with the same formula share a curve, and `others` lists those that are
   * not counted.
   */
  readonly counted: readonly string[];
  readonly others: readonly string[];
  readonly formula: string;
  readonly messages: (n: number) => number;
}

/** Returns the curves, ordered from the most messages to the fewest. */
function curvesOf(depth: number): readonly Curve[] {
  const curves: Curve[] = [
    {
      counted: [`PBFT, ${depth} slots at once`],
      others: [],
      formula: `(n−1)(1 + (2n−1)/${depth})`,
      messages: (n) => normalCase(n, shape(1, 1), depth).replicas.messages,
    },
  ];
  for (const { formula: whole, messages } of ENGINES) {
    const formula = shortOf(whole);
    if (curves.some((curve) => curve.formula === formula)) continue;
    const same = ENGINES.filter((engine) => shortOf(engine.formula) === formula);
    const namesOf = (counted: boolean): readonly string[] =>
      same.filter((engine) => (engine.counted ?? false) === counted).map(({ name }) => name);
    curves.push({ counted: namesOf(true), others: namesOf(false), formula, messages });
  }
  return curves.sort((a, b) => b.messages(REPLICAS_MOST) - a.messages(REPLICAS_MOST));
}

const shortOf = (formula: string): string => formula.replace(/,.*/, "");

const nameOf = ({ counted, others, formula }: Curve): string =>
  `${formula}: ${[...(counted.length === 0 ? [] : [counted.join(", ")]), ...(others.length === 0 ? [] : [`${others.join(", ")} (not counted)`])].join("; ")}`;

interface Point {
  readonly n: number;
  readonly messages: number;
  readonly witness: (typeof WITNESSES)[number];
}

export interface Counted {
  readonly normal: readonly NormalRow[];
  readonly pipelines: readonly PipelineRow[];
  readonly sockets: readonly SocketRow[];
  readonly crash: readonly CrashRow[];
}

function pointsOf({ normal, pipelines, sockets, crash }: Counted): readonly Point[] {
  const point = (n: number, messages: number, witness: Point["witness"] = "simulator"): Point => ({
    n,
    messages,
    witness,
  });
  return [
    ...normal.filter(({ n }) => n >= 4).map(({ n, messages }) => point(n, messages)),
    ...pipelines.filter(({ n }) => n >= 4).map(({ n, messages }) => point(n, messages)),
    ...crash
      .filter(({ n }) => n >= REPLICAS_LEAST)
      .flatMap(({ n, raft, multiPaxos, basicPaxos }) =>
        [raft.batch.messages, multiPaxos.batch.messages, raft.alone, multiPaxos.alone, basicPaxos.alone].map(
          (messages) => point(n, messages),
        ),
      ),
    ...sockets.filter(({ n }) => n >= 4).map(({ n, messages }) => point(n, messages, "libp2p sockets")),
  ].filter(({ n, witness }) => witness === "libp2p sockets" || REPLICAS_SHOWN.includes(n));
}

/** Returns the cluster sizes over which a curve is drawn. The quadratic Byzantine engines start at four replicas. */
const drawn = ({ formula }: Curve): readonly number[] => {
  const least = formula.includes("2n") ? 4 : REPLICAS_LEAST;
  return Array.from({ length: REPLICAS_MOST - least + 1 }, (_, i) => i + least);
};

const coloursOf = (curves: readonly Curve[]): readonly string[] => {
  const left = { counted: [...PALETTE], others: [...GREYS] };
  return curves.map(({ counted }) => (counted.length > 0 ? left.counted : left.others).shift() ?? GREYS[0]);
};

export function messagesPlot(counted: Counted): Plot {
  const depth = counted.pipelines[0]?.depth ?? 1;
  const curves = curvesOf(depth);
  const theory = curves.flatMap((curve) =>
    drawn(curve).map((n) => ({ n, messages: curve.messages(n), curve: nameOf(curve) })),
  );
  const ends = curves.map((curve) => ({
    n: REPLICAS_MOST,
    messages: curve.messages(REPLICAS_MOST),
    curve: nameOf(curve),
    engines: curve.counted.join(", "),
  }));
  const x = replicas(REPLICAS_LEAST);
  const y = {
    field: "messages",
    type: "quantitative",
    title: "messages per batch (log)",
    scale: { type: "log", domain: [4, 25_000], nice: false },
    axis: { format: "~s", values: [5, 10, 100, 1_000, 10_000] },
  };
  const color = {
    field: "curve",
    type: "nominal",
    title: "closed forms",
    legend: { symbolType: "stroke", symbolSize: 300, columns: 1 },
    scale: { domain: curves.map(nameOf), range: coloursOf(curves) },
  };
  const symbols = {
    field: "witness",
    type: "nominal",
    title: "counted",
    scale: { domain: WITNESSES, range: ["circle", "cross"] },
  };
  return {
    id: "messages",
    title: "Messages between replicas per decided batch",
    spec: {
      height: 560,
      layer: [
        { data: { values: theory }, mark: { type: "line", strokeWidth: 2 }, encoding: { x, y, color } },
        {
          data: { values: ends },
          mark: { type: "text", align: "left", dx: 8, fontSize: 11 },
          encoding: { x, y, color, text: { field: "engines" } },
        },
        {
          data: { values: pointsOf(counted) },
          mark: { type: "point", filled: false, size: 46, color: "black", strokeWidth: 1.2 },
          encoding: { x, y, shape: symbols },
        },
      ],
    },
    caption: [
      "Lines are closed forms, symbols are counted.",
      `PBFT pays n² for tolerating Byzantine faults with five message delays; under load it decides ${depth} slots with one vote frame: the slope stays, the constant falls.`,
      'Raft and the Paxos family trust every replica. "Alone": no batch follows that could tell the others of the decision.',
      "Linear engines that tolerate Byzantine faults pay seven to nine delays, or a collector whose failure costs more.",
    ].join(" "),
  };
}
