/** Shows the latest view change as numbered steps and as a diagram of its messages. */
import type { JSX } from "preact";
import { arrows, firstView, view } from "./live.ts";
import { Card } from "./parts.tsx";
import { SequenceDiagram, type Phase } from "./sequence-diagram.tsx";
import { viewChangeStory } from "./view-change-story.ts";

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
  const cluster = view.value;
  if (cluster === undefined) return null;
  const story = viewChangeStory(cluster, arrows.value, firstView.value ?? cluster.view);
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
