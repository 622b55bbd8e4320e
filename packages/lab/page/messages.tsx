/** Lists the messages in flight, and lets the reader open, deliver, delay or drop one. */
import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { groupBy } from "../src/playground/model/findings.ts";
import type { Message } from "../src/playground/model/frame.ts";
import type { MessageMove } from "../src/playground/model/link.ts";
import { Button, Card } from "./parts.tsx";
import { act, frame, inFlight, isSketch, name, opened, openMessage, showsBystanders } from "./player.ts";

/** The stages use placeholders for signatures and payloads, so only the size of a byte array is shown. */
const withoutBytes = (_: string, value: unknown): unknown =>
  value instanceof Uint8Array ? `${value.length} bytes` : value;

function Opened({ message }: { message: Message }): VNode {
  const { id, label, from, to, purpose, fate, body } = message;
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const isOver = fate === "arrived" || fate === "lost" || frame.value.halt !== undefined;
  const close = (): void => {
    dialog.current?.close();
    opened.value = undefined;
  };
  const choose = (type: MessageMove) => (): void => {
    close();
    // The button that opened this message is about to disappear.
    document.getElementById("messages")?.focus({ preventScroll: true });
    act({ type, id });
  };
  return (
    <dialog ref={dialog} class="card" aria-label={label} onCancel={close}>
      <header>
        <h2>{label}</h2>
      </header>
      <p class="soft">{`From ${name(from)} to ${name(to)}`}</p>
      <p>{purpose}</p>
      {isOver && <p class="soft">To interfere with this message, go back one step.</p>}
      <div class="buttons">
        <Button kind="plain" onPress={close}>
          Close
        </Button>
        <Button kind="plain" onPress={choose("deliver")} isOff={isOver}>
          Deliver
        </Button>
        <Button kind="plain" onPress={choose("delay")} isOff={isOver || fate === "delayed"}>
          Delay
        </Button>
        <Button kind="plain" onPress={choose("drop")} isOff={isOver}>
          Drop
        </Button>
      </div>
      <details>
        <summary>All fields of this message</summary>
        <pre>{JSON.stringify(body, withoutBytes, 2)}</pre>
      </details>
    </dialog>
  );
}

function Broadcast({ copies }: { copies: readonly [Message, ...Message[]] }): VNode {
  const [{ phase, label, from, fate }] = copies;
  return (
    <li class={`${phase} ${fate}`}>
      <b>{label}</b>
      <div>
        {`${name(from)} →`}
        {copies.map(({ id, to }) => (
          <Button key={id} label={`Open ${label} from ${name(from)} to ${name(to)}`} onPress={() => openMessage(id)}>
            {name(to)}
          </Button>
        ))}
        {fate !== "flying" && <span class="soft">{fate}</span>}
      </div>
    </li>
  );
}

/** Showing the routine messages is a move, which ends a tour. Showing those without a part in a fork is none. */
function Filter(): VNode {
  const { bystanders, chapter, showsRoutine, halt } = frame.value;
  if (isSketch.value && chapter !== undefined) {
    const toggle = (): void => {
      showsBystanders.value = !showsBystanders.value;
    };
    return (
      <label class="soft">
        <input type="checkbox" checked={showsBystanders.value} onChange={toggle} />
        {` Show the messages that play no part (${bystanders.length})`}
      </label>
    );
  }
  return (
    <label class="soft">
      <input
        type="checkbox"
        checked={showsRoutine}
        disabled={halt !== undefined}
        onChange={() => act({ type: "routine" })}
      />{" "}
      Show routine messages and repeats
    </label>
  );
}

export function Messages(): VNode {
  const messages = [...frame.value.landed, ...inFlight.value];
  const broadcasts = groupBy(messages, ({ from, label, fate }) => `${from} ${label} ${fate}`);
  const chosen = messages.find(({ id }) => id === opened.value);
  return (
    <Card id="messages" title={`Messages (${inFlight.value.length} in flight)`}>
      <p class="soft">Choose a receiver to open its copy.</p>
      {isSketch.value && <Filter />}
      <ol class="queue">
        {broadcasts.map((copies) => (
          <Broadcast key={copies[0].id} copies={copies} />
        ))}
      </ol>
      {!isSketch.value && <Filter />}
      {chosen !== undefined && <Opened key={chosen.id} message={chosen} />}
    </Card>
  );
}
