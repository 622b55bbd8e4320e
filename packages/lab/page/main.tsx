/** Lays out the playground. */
import { renderStory, type Scenario } from "@narses/scenarios";
import { render, type VNode } from "preact";
import { MENU, partsOf, SETUPS } from "../src/playground/model/setups.ts";
import { Chains } from "./chains.tsx";
import { Controls } from "./controls.tsx";
import { Counter } from "./counter.tsx";
import { Lies, Verdict } from "./lies.tsx";
import { Messages } from "./messages.tsx";
import { Network } from "./network.tsx";
import { Card } from "./parts.tsx";
import { frame, isSketch, refusal, run, startPlayer } from "./player.ts";
import { Replicas } from "./replicas.tsx";

const TERMS: Readonly<Record<string, string>> = {
  Slot: "A slot is a position in the log. All honest replicas must execute the same request there.",
  View: "During a view, one replica is the primary and proposes requests. Raft says term and leader.",
  Quorum: "A quorum is a set of replicas that is large enough to decide. Any two quorums overlap.",
  Liar: "A Byzantine replica can say anything, but it cannot forge the signature of another.",
  Fork: "In a fork, two honest replicas execute different requests in one slot.",
};

const PROTOCOL_TERMS = {
  PBFT: {
    f: "A cluster of n = 3f + 1 replicas tolerates f that crash or lie. Its quorum is 2f + 1.",
    Prepared: "A replica has prepared a request once it holds the proposal and 2f matching PREPAREs.",
  },
  sketch: { Twin: "r0′ is a second copy of the liar r0. The other replicas cannot tell the two apart." },
  Raft: {
    "[1,2]": "This is the entry that the leader of term 1 wrote in slot 2. Each leader begins with an empty entry.",
  },
} as const;

function Menu(): VNode {
  return (
    <nav aria-label="Tours and clusters">
      {Object.entries(MENU).map(([heading, setups]) => (
        <div key={heading}>
          <small>{heading}</small>
          {setups.map((setup) => (
            <a key={setup.name} href={`#${setup.name}`} aria-current={setup === run.value.setup ? "page" : undefined}>
              {setup.label}
            </a>
          ))}
        </div>
      ))}
    </nav>
  );
}

function Chapter(): VNode {
  const { question } = run.value.setup;
  const next = frame.value.endsTour === true ? SETUPS[SETUPS.indexOf(run.value.setup) + 1] : undefined;
  const ownRun =
    run.value.frames[0]?.chapter === undefined
      ? question()
      : "You have left the tour, and the run is now yours. Choose the tour in the menu to begin it again.";
  return (
    <p class="introduction" id="chapter" aria-live="polite">
      {frame.value.chapter ?? ownRun} {next !== undefined && <a href={`#${next.name}`}>Next: {next.label}</a>}
    </p>
  );
}

function Story({ story }: { story: Scenario }): VNode {
  return (
    <details class="card story">
      <summary>
        Read the whole story, as <code>narses scenario {story.name}</code> prints it
      </summary>
      {partsOf(story).map((part, index) =>
        part.type === "text" ? (
          <p key={index}>{part.text}</p>
        ) : (
          <pre key={index} tabIndex={0}>
            {renderStory([part])}
          </pre>
        ),
      )}
    </details>
  );
}

function Page(): VNode {
  const { name, title, story } = run.value.setup;
  return (
    <>
      <header class="top">
        <span class="name">{isSketch.value ? "Narses" : "Why PBFT works"}</span>
        <Menu />
      </header>
      <main>
        {refusal.value !== undefined && (
          <p class="problem" role="alert">
            {refusal.value}
          </p>
        )}
        <div class="headline">
          <h1>{title}</h1>
          <Verdict />
        </div>
        <Chapter />
        <Controls />
        <Chains />
        <div class="board">
          <Network key={name} />
          <Replicas />
          <Messages />
        </div>
        <Lies />
        <div class="columns even">
          {!isSketch.value && <Counter />}
          <Card id="terms" title="Terms">
            <dl>
              {Object.entries({ ...TERMS, ...PROTOCOL_TERMS[run.value.cluster.protocol] }).map(([term, meaning]) => (
                <div key={term}>
                  <dt>{term}</dt>
                  <dd>{meaning}</dd>
                </div>
              ))}
            </dl>
          </Card>
        </div>
        {story !== undefined && <Story story={story} />}
      </main>
      <footer>
        This page runs {isSketch.value ? "a sketch" : "the PBFT and Raft engines of Narses"}, with placeholders for
        signatures and hashes. It uses no network. The address holds your run, so a link replays it exactly.
      </footer>
    </>
  );
}

startPlayer();
render(<Page />, document.getElementById("page") as HTMLElement);
