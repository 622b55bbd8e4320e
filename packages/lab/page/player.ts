/** Holds the run that the page shows, plays it, and keeps the address up to date. */
import { computed, effect, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { Frame, Message } from "../src/playground/model/frame.ts";
import { LinkError, type Move, NEXT, readLink, writeLink } from "../src/playground/model/link.ts";
import { replay, Run } from "../src/playground/model/run.ts";
import { FIRST_SETUP } from "../src/playground/model/setups.ts";

/** The time for one step at normal speed. */
const STEP_MS = 3_000;

export const position: Signal<{ readonly run: Run; readonly step: number }> = signal({
  run: new Run(FIRST_SETUP),
  step: 0,
});
export const run: ReadonlySignal<Run> = computed(() => position.value.run);
export const frame: ReadonlySignal<Frame> = computed(() => run.value.frames[position.value.step] ?? run.value.last);
export const isSketch: ReadonlySignal<boolean> = computed(() => run.value.cluster.protocol === "sketch");
export const showsBystanders: Signal<boolean> = signal(false);
/** The messages in flight that the page shows. */
export const inFlight: ReadonlySignal<readonly Message[]> = computed(() => [
  ...frame.value.inFlight,
  ...(showsBystanders.value ? frame.value.bystanders : []),
]);
export const isPlaying: Signal<boolean> = signal(false);
export const speed: Signal<number> = signal(1);
/** The id of the message that the reader has opened. */
export const opened: Signal<number | undefined> = signal();
/** Explains why the link was refused. */
export const refusal: Signal<string | undefined> = signal();

export const name = (id: number): string => run.value.narrator.name(id);
export const names = (ids: readonly number[]): string => run.value.narrator.names(ids);

function show(shown: Run, step: number): void {
  position.value = { run: shown, step };
  opened.value = undefined;
  refusal.value = undefined;
  try {
    history.replaceState(null, "", `#${writeLink({ setup: shown.setup.name, moves: shown.moves, step })}`);
  } catch (error) {
    // Some browsers refuse rapid changes of the address. A later step writes the whole link again.
    if (!(error instanceof DOMException)) throw error;
  }
}

export function goTo(step: number): void {
  isPlaying.value = false;
  show(run.value, Math.max(0, step));
}

/** Makes a move at the step that is shown. The steps after it are discarded. */
export function act(move: Move): void {
  const { run: current, step } = position.value;
  if (frame.value.halt !== undefined) return;
  if (step < current.moves.length)
    return show(new Run(current.setup, [...current.moves.slice(0, step), move]), step + 1);
  current.apply(move);
  show(current, step + 1);
}

function forward(): void {
  const { run: current, step } = position.value;
  if (step < current.moves.length) show(current, step + 1);
  else act(NEXT);
  if (frame.value.isIdle === true || frame.value.halt !== undefined) isPlaying.value = false;
}

export function stepOnce(): void {
  isPlaying.value = false;
  forward();
}

export function togglePlay(): void {
  isPlaying.value = !isPlaying.value;
  if (isPlaying.value) forward();
}

export function openMessage(id: number): void {
  isPlaying.value = false;
  opened.value = id;
}

function openAddress(): void {
  isPlaying.value = false;
  try {
    const link = readLink(location.hash.slice(1) || FIRST_SETUP.name);
    show(replay(link), link.step);
  } catch (error) {
    if (!(error instanceof LinkError)) throw error;
    refusal.value = `This link cannot be replayed. ${error.message} Check that you copied all of it, or choose a tour.`;
  }
}

export function startPlayer(): void {
  openAddress();
  addEventListener("hashchange", openAddress);
  effect(() => {
    if (!isPlaying.value) return undefined;
    const timer = setInterval(forward, STEP_MS / speed.value);
    return () => clearInterval(timer);
  });
}
