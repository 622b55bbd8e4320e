/** Applies the reader's moves to a cluster. The engines are pure, so the same moves always give the same frames. */
import { digest, InvariantViolation } from "@narses/core";
import { CLIENT_REQUESTS, type Flight, nameOf, type Request } from "@narses/scenarios";
import type { Cluster, Opening, Setup } from "./cluster.ts";
import type { Frame } from "./frame.ts";
import {
  type Link,
  LinkError,
  type MessageMove,
  type Move,
  NEXT,
  quoted,
  type ReplicaMove,
  STEPS_MAX,
} from "./link.ts";
import { Narrator } from "./narrator.ts";
import { Recorder } from "./recorder.ts";
import { SETUPS } from "./setups.ts";
import { explainStandstill } from "./standstill.ts";

/** One step runs the timers at most this long. That covers several timeouts. */
const PATIENCE_MS = 3_000;
/** A run halts after this many messages and ticks, so that no link can keep a browser busy. */
const EVENTS_MAX = 50_000;

const PAUSE: Partial<Frame> = {
  sentence: "The tour pauses here.",
  outcome: "Read the explanation above, and then go on.",
  isIdle: true,
};
const END: Partial<Frame> = {
  sentence: "The tour ends here.",
  outcome: "You can rewind to any step and change what happens.",
  endsTour: true,
  isIdle: true,
};

/** Interrupts a tour's script at the step where the reader takes over. */
class TakeOver extends Error {}

export const nextRequest = ({ requests }: Frame): Request | undefined =>
  CLIENT_REQUESTS.find((request) => !requests.includes(request));

export class Run {
  readonly setup: Setup;
  readonly cluster: Cluster;
  readonly narrator: Narrator;
  /** The move at each index leads from the frame at that index to the next one. */
  readonly moves: Move[] = [];
  private readonly recorder: Recorder;
  private readonly retried = new Set<Request>();

  /**
   * A tour follows its script up to the first move that is not a plain step, or else to its end.
   * @throws LinkError if a move is impossible.
   */
  constructor(setup: Setup, moves: readonly Move[] = []) {
    const { cluster, script } = setup.open();
    this.setup = setup;
    this.cluster = cluster;
    this.narrator = new Narrator(cluster.words, setup.sites);
    this.recorder = new Recorder(cluster, this.narrator);
    this.recorder.chapter = script && setup.question();
    this.recorder.cut({ sentence: "Press Play, or take one step at a time." });
    const takeOverAt = moves.findIndex(({ type }) => type !== "next");
    if (script !== undefined && takeOverAt !== 0) this.follow(script, takeOverAt);
    this.recorder.chapter = undefined;
    cluster.applyFaults();
    cluster.stage.watch = (event) => this.recorder.note(event);
    for (const move of moves.slice(this.moves.length)) this.apply(move);
  }

  get frames(): readonly Frame[] {
    return this.recorder.frames;
  }

  get last(): Frame {
    return this.frames.at(-1) as Frame;
  }

  /** @throws LinkError if the move is impossible. The run is then unchanged. */
  apply(move: Move): void {
    if (this.last.halt !== undefined) throw new LinkError(`Its run has already ended at step ${this.moves.length}.`);
    const given = this.attempt(move);
    this.moves.push(move);
    const isTooLong = this.moves.length >= STEPS_MAX || this.recorder.events >= EVENTS_MAX;
    this.recorder.cut(
      isTooLong ? { halt: "This run has reached the greatest length that the page allows.", ...given } : given,
    );
  }

  private follow(script: NonNullable<Opening["script"]>, takeOverAt: number): void {
    const { recorder } = this;
    const endStep = (given?: Partial<Frame>): void => {
      recorder.cut(given);
      this.moves.push(NEXT);
      if (this.moves.length === takeOverAt) throw new TakeOver();
    };
    this.cluster.applyFaults();
    this.cluster.stage.watch = (event) => {
      if (recorder.beginsStep(event) && recorder.hasNews()) endStep();
      recorder.note(event);
    };
    try {
      script((text) => {
        if (recorder.hasNews()) endStep();
        // A paragraph without events gets a step of its own.
        if (this.last.chapter !== recorder.chapter) endStep(PAUSE);
        recorder.chapter = text;
      });
      endStep(END);
    } catch (error) {
      if (!(error instanceof TakeOver)) throw error;
    }
  }

  private attempt(move: Move): Partial<Frame> {
    try {
      return this.perform(move);
    } catch (error) {
      if (this.cluster.protocol === "sketch" && !(error instanceof LinkError))
        return { halt: `The sketch has failed: “${String(error)}”.` };
      if (!(error instanceof InvariantViolation)) throw error;
      const { faults, stage } = this.cluster;
      const cause =
        faults.liars.size > stage.sizes.f ? "more replicas lie than the protocol tolerates" : "its state is invalid";
      const report = error.message.replaceAll(/[0-9a-f]{64}/g, (hex) => nameOf(digest(hex)));
      return { halt: `An engine has stopped itself, because ${cause}. It reports: “${report}”.` };
    }
  }

  private perform(move: Move): Partial<Frame> {
    switch (move.type) {
      case "next":
        return this.advance();
      case "send":
        return this.send();
      case "routine":
        this.recorder.showsRoutine = !this.recorder.showsRoutine;
        return {
          sentence: `The page now ${this.recorder.showsRoutine ? "shows" : "hides"} routine messages and repeats.`,
        };
      case "deliver":
      case "delay":
      case "drop":
        return this.onMessage(move.type, move.id);
      default:
        return this.onReplica(move.type, move.id);
    }
  }

  /** Delivers the next broadcast. If none is in flight, the client tries again, or the timers run until there is one. */
  private advance(): Partial<Frame> {
    const { recorder } = this;
    const { stage } = this.cluster;
    const isDue = this.last.inFlight.some(({ fate }) => fate === "flying");
    const unanswered = isDue ? undefined : this.unanswered();
    if (unanswered !== undefined) return this.retry(unanswered);
    const startMs = stage.nowMs;
    while (stage.nowMs < startMs + PATIENCE_MS && recorder.events < EVENTS_MAX) {
      const flight = stage.pending().find((each) => !recorder.delayed.has(recorder.messageOf(each).id));
      if (flight === undefined) {
        if (recorder.hasLanded) return {};
        stage.tick();
        continue;
      }
      // A message that a timer has just caused stays in flight for a step, so that the reader can interfere.
      if (recorder.beginsStep({ type: "message", flight }) && (recorder.hasLanded || !isDue)) return {};
      stage.arrive(flight);
    }
    return {
      sentence: `The timers run for ${stage.nowMs - startMs} ms, and no replica sends anything new.`,
      outcome: explainStandstill(this.last, this.cluster),
      isIdle: true,
    };
  }

  private unanswered(): Request | undefined {
    const { requests, replicas } = this.last;
    const executors = (request: Request): number =>
      replicas.filter(({ log }) => log.some(({ state, value }) => state === "executed" && value.includes(request)))
        .length;
    return CLIENT_REQUESTS.find(
      (request) =>
        requests.includes(request) && !this.retried.has(request) && executors(request) < this.cluster.stage.sizes.weak,
    );
  }

  private retry(request: Request): Partial<Frame> {
    this.retried.add(request);
    this.cluster.submit(request, this.cluster.faults.ids);
    return { sentence: `The client has no answer to ${request}, so it asks every replica.` };
  }

  private send(): Partial<Frame> {
    const request = nextRequest(this.last);
    if (request === undefined) throw new LinkError(`A run has at most ${CLIENT_REQUESTS.length} requests.`);
    const [leader] = this.last.replicas.filter(({ leads }) => leads).sort((a, b) => (b.view ?? 0) - (a.view ?? 0));
    if (leader === undefined) this.retry(request);
    else this.cluster.submit(request, [leader.id]);
    return {};
  }

  private flightOf(id: number): Flight<unknown> {
    const flight = this.cluster.stage.pending().find((each) => this.recorder.messageOf(each).id === id);
    if (flight === undefined) throw new LinkError(`Message ${id} is not in flight at step ${this.moves.length}.`);
    return flight;
  }

  private onMessage(type: MessageMove, id: number): Partial<Frame> {
    const flight = this.flightOf(id);
    const message = this.recorder.messageOf(flight);
    const what = `“${message.label}” from ${this.narrator.name(flight.from)} to ${this.narrator.name(flight.to)}`;
    switch (type) {
      case "deliver":
        this.cluster.stage.arrive(flight);
        return {};
      case "delay":
        this.recorder.delayed.add(id);
        return { sentence: `You delay ${what}.`, outcome: "It waits until you deliver it." };
      case "drop":
        this.cluster.stage.drop(flight);
        return { sentence: `You drop ${what}.`, landed: [{ ...message, fate: "lost" }] };
    }
  }

  private onReplica(type: ReplicaMove, id: number): Partial<Frame> {
    const { stage, faults, words } = this.cluster;
    if (!faults.ids.includes(id)) throw new LinkError(`The cluster has no replica ${id}.`);
    const name = this.narrator.name(id);
    switch (type) {
      case "crash":
        stage.crash(id);
        return {};
      case "restart":
        if (stage.status(id) !== undefined) throw new LinkError(`Replica ${id} cannot restart, because it is up.`);
        stage.start(id);
        return {};
      case "fire":
        if (this.last.replicas[id]?.timer === undefined) throw new LinkError(`Replica ${id} has no timer to fire.`);
        stage.fireTimer(id);
        return {};
      case "cut":
        faults.cutOff.add(id);
        return {
          sentence: `You cut ${name} off.`,
          outcome: "Replicas that are cut off reach only each other and the client.",
        };
      case "join":
        faults.cutOff.delete(id);
        return { sentence: `You reconnect ${name}.` };
      case "lie":
        faults.liars.add(id);
        return {
          sentence: `${name} lies from now on.`,
          outcome:
            "Towards half of the honest replicas, it swaps each request for one of its own, such as X for A. " +
            `Only the ${words.leader} can propose that request.`,
        };
    }
  }
}

/** @throws LinkError if the link describes no possible run. */
export function replay(link: Link): Run {
  const setup = SETUPS.find(({ name }) => name === link.setup);
  if (setup === undefined) throw new LinkError(`The page has no tour or cluster named ${quoted(link.setup)}.`);
  return new Run(setup, link.moves);
}
