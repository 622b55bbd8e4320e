/** The buttons that move through a run, and the sentence for the current step. */
import type { VNode } from "preact";
import { nextRequest } from "../src/playground/model/run.ts";
import { Button } from "./parts.tsx";
import { act, frame, goTo, isPlaying, isSketch, position, speed, stepOnce, togglePlay } from "./player.ts";

const SPEEDS: readonly number[] = [0.5, 1, 3, 10];

export function Controls(): VNode {
  const { run, step } = position.value;
  const { sentence, outcome, halt, endsTour, nowMs } = frame.value;
  const isHalted = halt !== undefined;
  // One press too many must not replace the answer of a tour.
  const isAtEnd = isHalted || endsTour === true;
  const request = nextRequest(frame.value);
  const elapsedMs = nowMs - (run.frames[0]?.nowMs ?? 0);
  return (
    <section class="card player" aria-label="Player">
      <div class="controls">
        <Button kind="primary" onPress={togglePlay} isOff={isAtEnd}>
          {isPlaying.value ? "Pause" : "Play"}
        </Button>
        <Button kind="plain" onPress={() => goTo(step - 1)} isOff={step === 0}>
          Back
        </Button>
        <Button kind="plain" onPress={stepOnce} isOff={isAtEnd}>
          Step
        </Button>
        <select
          aria-label="Speed"
          value={speed.value}
          onChange={({ currentTarget }) => {
            speed.value = Number(currentTarget.value);
          }}
        >
          {SPEEDS.map((factor) => (
            <option key={factor} value={factor}>{`${factor}×`}</option>
          ))}
        </select>
        <div class="timeline">
          <input
            type="range"
            aria-label="Timeline"
            max={run.moves.length}
            value={step}
            onInput={({ currentTarget }) => goTo(currentTarget.valueAsNumber)}
          />
          <span class="soft" id="position">{`Step ${step} of ${run.moves.length} · ${elapsedMs} ms`}</span>
        </div>
        {!isSketch.value && (
          <Button kind="plain" onPress={() => act({ type: "send" })} isOff={isHalted || request === undefined}>
            {request === undefined ? "All sent" : `Send ${request}`}
          </Button>
        )}
      </div>
      <p id="sentence" role="status">
        <b>{sentence}</b> {outcome}
      </p>
      {isHalted && (
        <p class="problem" role="alert">
          {halt} You can go back and take another path.
        </p>
      )}
    </section>
  );
}
