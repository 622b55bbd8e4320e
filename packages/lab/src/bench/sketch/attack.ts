/** Plays one scenario of the search for forks, and records its steps. */
import type { Sketch } from "@narses/core";
import { type Sent, SketchError, type SketchNode, type SketchStep, Twins } from "@narses/scenarios";
import type { Adversary } from "./adversary.ts";

/** A scenario ends at the first of these limits. */
const DELAYS_MAX = 600;
const STEPS_MAX = 4_000;
const SLOTS_MAX = 5;
const CALM_VIEWS = 6;
/** A sketch that has scheduled this many events floods the network. */
const SCHEDULED_MAX = 200_000;

/** A decision stays hidden for one of these numbers of delays. */
const HIDDEN_DELAYS = [12, 48, 200];

interface Event extends SketchStep {
  /** Only a message has this time. */
  readonly sentAt?: number;
  readonly happen: () => void;
}

export class Attack {
  readonly twins: Twins;
  readonly steps: SketchStep[] = [];
  private readonly adversary: Adversary;
  private readonly calendar: (Event[] | undefined)[] = [];
  /** While a decision is hidden, the messages of `node` wait, and so do all that were sent up to `since`. */
  private hidden: { readonly node: number | undefined; readonly since: number; readonly until: number } | undefined;
  private scheduled = 0;
  private now = 0;

  constructor(adversary: Adversary) {
    this.adversary = adversary;
    this.twins = new Twins(adversary.cast, {
      onSent: (sent) => this.post(sent),
      onDecided: (node) => this.hide(node),
      onTimer: (node, timer) => {
        const event = { to: node.index, name: timer.name, happen: () => node.fire(timer) };
        this.schedule(adversary.delaysOfTimer(timer.delays), event);
      },
    });
  }

  play(sketch: Sketch): void {
    const { twins, adversary } = this;
    twins.start(sketch);
    for (; !this.isOver(); this.now++) {
      const events = this.calendar[this.now];
      if (events === undefined) continue;
      for (const event of adversary.random.shuffle(events)) {
        if (this.postpone(event)) continue;
        this.steps.push(event);
        event.happen();
        if (twins.fork !== undefined) return;
      }
    }
  }

  private isOver(): boolean {
    const { twins } = this;
    const lastView = this.adversary.cast.leaders.length + CALM_VIEWS;
    return (
      this.now >= Math.min(DELAYS_MAX, this.calendar.length) ||
      this.steps.length >= STEPS_MAX ||
      twins.decided.size >= SLOTS_MAX ||
      twins.nodes.some(({ index, view }) => view > lastView && twins.isHonest(index))
    );
  }

  /** Postpones a message that could reveal the hidden decision, and returns whether it did. */
  private postpone(event: Event): boolean {
    const { hidden } = this;
    if (hidden === undefined || this.now >= hidden.until || event.sentAt === undefined) return false;
    if (event.sentAt > hidden.since && event.from !== hidden.node) return false;
    this.schedule(hidden.until - this.now, event);
    return true;
  }

  private schedule(delays: number, event: Event): void {
    if (++this.scheduled > SCHEDULED_MAX)
      throw new SketchError(`it floods the network with over ${SCHEDULED_MAX} messages in one scenario`);
    (this.calendar[this.now + delays] ??= []).push(event);
  }

  private post(sent: Sent): void {
    const { from, name, message } = sent;
    const { delaysTo, isCopiedTo } = this.adversary.fateOf(sent);
    // A Byzantine replica that copies the honest ones votes for everything that any of them votes for.
    const copiers = this.twins.isHonest(from) ? this.twins.sizes.f : 0;
    for (const node of this.twins.nodes) {
      if (!node.isReceiverOf(sent)) continue;
      const to = node.index;
      const delays = delaysTo(to);
      this.schedule(delays, { from, to, name, sentAt: this.now, happen: () => node.receive(from, message) });
      if (isCopiedTo[to] !== true) continue;
      for (let copier = 0; copier < copiers; copier++)
        this.schedule(delays, {
          from,
          to,
          name,
          copier,
          sentAt: this.now,
          happen: () => node.receive(copier, message),
        });
    }
  }

  /** A decision is most at risk while no other replica knows of it, so all messages in flight become late. */
  private hide({ index }: SketchNode): void {
    const { adversary } = this;
    if (this.hidden !== undefined || !adversary.random.chance(adversary.hiding)) return;
    const until = this.now + adversary.random.pick(HIDDEN_DELAYS);
    this.hidden = { node: adversary.random.chance(0.7) ? index : undefined, since: this.now, until };
  }
}
