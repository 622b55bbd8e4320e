/** Presents the fork of a sketch as a tour. */
import type { Sketch, SketchMessage } from "@narses/core";
import { type Flight, SketchStage, type Trace } from "@narses/scenarios";
import { chainsOf } from "./chains.ts";
import { type Cluster, Faults, type Setup } from "./cluster.ts";
import type { Content } from "./frame.ts";

export interface SketchFork {
  readonly name: string;
  readonly sketch: Sketch;
  readonly trace: Trace;
}

function read({ message }: Flight<SketchMessage>): Content {
  const { type, view, value, hasBatch, signatures: _, ...own } = message;
  // Without its slot or height, a second proposal in one view would look like an equivocation.
  const numbers = Object.entries(own).flatMap(([name, field]) => (typeof field === "number" ? `${name} ${field}` : []));
  return {
    kind: type,
    label: [type, value, [`in view ${view}`, ...numbers].join(", ")].filter(Boolean).join(" "),
    purpose: "",
    phase: hasBatch === true ? "propose" : "other",
    shown: "every time",
    ...(value !== undefined && { value }),
  };
}

function sketchCluster(stage: SketchStage, { steps }: Trace): Cluster<SketchMessage> {
  const { twins } = stage;
  // The search has cut every step that the fork can do without. A liar's copy of a message is never pending.
  const playsNoPart = (flight: Flight<SketchMessage>): boolean =>
    stage.pending().includes(flight) &&
    !steps.some((step) => step.copier === undefined && stage.flightOf(step) === flight);
  const faults = new Faults(twins.nodes.length);
  for (const id of faults.ids) if (!twins.isHonest(id)) faults.liars.add(id);
  return {
    protocol: "sketch",
    words: { view: "view", leader: "leader" },
    stage,
    faults,
    applyFaults() {
      stage.arrives = (flight) => faults.connects(flight);
    },
    submit: () => undefined,
    read: (flight) => ({ ...read(flight), playsNoPart: playsNoPart(flight) }),
    viewOf: (_, { view }) => view,
    log: (id) => twins.nodes[id]?.log.map((entry) => ({ ...entry, state: "executed" })) ?? [],
    waits: ({ waitingFor }) => waitingFor.map((text) => ({ text })),
    timerOf: (id) => (twins.nodes[id]?.timers.size === 0 ? undefined : "A timer is set"),
    quorum: () => [],
    chains: (slot, sides) => chainsOf(stage, slot, sides),
  };
}

export function forkTour({ name, sketch, trace }: SketchFork): Setup {
  const names = Array.from({ length: trace.n }, (_, id) => `r${id}`);
  return {
    name: "fork",
    label: "The fork",
    title: `A fork of the sketch ${name}`,
    sites: [...names, ...names.map((each) => `${each}′`)],
    question: () =>
      "Each liar runs twice under one name, as r0 and r0′ do, and may also send a copy of any message as its own. " +
      "The tour shows only the messages that lead to the fork, and all others are late. " +
      "How do the honest replicas come to disagree?",
    open() {
      const stage = new SketchStage(sketch, trace);
      return {
        cluster: sketchCluster(stage, trace),
        script(chapter) {
          for (const step of trace.steps) stage.play(step);
          chapter(`Answer: ${stage.twins.fork ?? "the sketch behaves differently here than in the search"}.`);
        },
      };
    },
  };
}
