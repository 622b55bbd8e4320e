/** Shows the latest view change as numbered steps and as a diagram of its messages. */
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { arrows, formerView, view } from "./live.ts";
import { Card } from "./parts.tsx";
import { SequenceDiagram, type Phase } from "./sequence-diagram.tsx";
import { viewChangeStory, type ViewChangeStory } from "./view-change-story.ts";

const PHASES: readonly Phase[] = [
  { id: "view-change", types: ["view-change"], name: "view-change", what: "a replica asks for the next view" },
  {
    id: "new-view",
    types: ["new-view"],
    name: "new-view",
    what: "the new primary proves that a quorum asked for it, and others may pass that proof on",
  },
];

export function ViewChange(): JSX.Element | null {
  const shown = useRef<ViewChangeStory | undefined>(undefined);
  const cluster = view.value;
  if (cluster === undefined) return null;
  const latest = viewChangeStory(cluster, arrows.value, formerView.value ?? cluster.view);
  // While a fault lasts, the next rotation must not take its story away from the reader.
  const faultLasts = shown.current?.kind === "failover" && cluster.replicas.some(({ votes }) => votes !== true);
  if (!faultLasts || latest?.kind !== "rotation") shown.current = latest;
  const story = shown.current;
  if (story === undefined) return null;
  return (
    <Card id="view-change" title={story.title}>
      <ol class="steps">
        {story.steps.map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      {story.arrows.length > 0 && <SequenceDiagram arrows={story.arrows} phases={PHASES} cluster={cluster} inSteps />}
    </Card>
  );
}
