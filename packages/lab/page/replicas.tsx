/** Shows each replica's view, its log and what it waits for, with the faults that the reader can cause. */
import type { VNode } from "preact";
import type { LogEntry, Replica, Wait } from "../src/playground/model/frame.ts";
import type { ReplicaMove } from "../src/playground/model/link.ts";
import { Button, toneOf } from "./parts.tsx";
import { act, frame, isSketch, name, run } from "./player.ts";

const LABELS: Readonly<Record<ReplicaMove, string>> = {
  crash: "Crash",
  restart: "Restart",
  cut: "Cut off",
  join: "Join",
  lie: "Lie",
  fire: "Fire",
};

function Entry({ entry: { slot, value, tag, state, view } }: { entry: LogEntry }): VNode {
  return (
    <li class={`entry ${state} ${toneOf(value)}`}>
      {tag ?? `${slot}:`} {value !== "nothing" && <b>{value}</b>}
      <small>{view === undefined ? state : `${state} in view ${view}`}</small>
    </li>
  );
}

function Waiting({ wait: { text, have = [], needed = 0 } }: { wait: Wait }): VNode {
  const seats = Array.from({ length: needed }, (_, seat) => have[seat]);
  return (
    <p>
      It {text}.
      <span class="seats">
        {seats.map((voter, seat) => (
          <span key={seat} class="seat">
            {voter !== undefined && name(voter)}
          </span>
        ))}
      </span>
    </p>
  );
}

function Fault({ type, id, isOff = false }: { type: ReplicaMove; id: number; isOff?: boolean }): VNode {
  return (
    <Button
      label={`${LABELS[type]}: ${name(id)}`}
      isOff={isOff || frame.value.halt !== undefined}
      onPress={() => act({ type, id })}
    >
      {LABELS[type]}
    </Button>
  );
}

function healthOf({ view, lies, isCutOff }: Replica): { readonly tone: string; readonly text: string } {
  if (view === undefined) return { tone: "down", text: "crashed" };
  if (lies) return { tone: "bad", text: isCutOff ? "lies, cut off" : "lies" };
  return isCutOff ? { tone: "warn", text: "cut off" } : { tone: "good", text: "honest" };
}

function ReplicaCard({ replica }: { replica: Replica }): VNode {
  const { id, view, leads, lies, isCutOff, log, waits, timer } = replica;
  const { words } = run.value.cluster;
  const { tone, text } = healthOf(replica);
  return (
    <li class={`replica ${tone}`}>
      <header>
        <h2>{name(id)}</h2>
        <span class="state">{text}</span>
        {view !== undefined && (
          <span class={leads ? "badge" : "soft"}>
            {leads && `${words.leader}, `}
            {words.view} {view}
          </span>
        )}
      </header>
      <ol class="log" aria-label={`Log of ${name(id)}`}>
        {log.map((entry) => (
          <Entry key={`${entry.slot} ${entry.value}`} entry={entry} />
        ))}
        {log.length === 0 && <li class="soft">Its log is empty.</li>}
      </ol>
      <div class="waits">
        {waits.map((wait) => (
          <Waiting key={wait.text} wait={wait} />
        ))}
        {waits.length === 0 && view !== undefined && !isSketch.value && <p class="soft">It waits for nothing.</p>}
        {timer !== undefined && (
          <p class="soft">
            {timer}. <Fault type="fire" id={id} />
          </p>
        )}
      </div>
      <div class="buttons">
        <Fault type={view === undefined ? "restart" : "crash"} id={id} />
        <Fault type={isCutOff ? "join" : "cut"} id={id} />
        {!isSketch.value && <Fault type="lie" id={id} isOff={lies} />}
      </div>
    </li>
  );
}

export function Replicas(): VNode {
  return (
    <ul class="replicas" aria-label="Replicas">
      {frame.value.replicas.map((replica) => (
        <ReplicaCard key={replica.id} replica={replica} />
      ))}
    </ul>
  );
}
