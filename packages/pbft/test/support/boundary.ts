/**
 * Explores every execution of one correct replica around the end of its epoch, in a small model. Every slot is a
 * checkpoint, and the first slot decides that the epoch ends.
 *
 * Any message that the others may send arrives at any time, any number of times, or never. The replica writes and
 * fetches its state arbitrarily slowly, restarts from what is durable, and may lose its state or its whole disk. The
 * others obey the rule themselves, so nothing above the last slot is ever certified.
 */
import { isDeepStrictEqual } from "node:util";
import {
  mintVerified,
  replicaId,
  seqNum,
  view,
  type Batch,
  type Effect,
  type EngineConfig,
  type Input,
  type LogRecord,
  type OrderingEngine,
  type OwnMessage,
  type PeerMessage,
  type Recovered,
  type SeqNum,
  type Signed,
  type SignedBody,
  type StableCheckpoint,
} from "@narses/core";
import { mutantsOf, type Edit } from "../../../crash/test/mutant.ts";
import {
  batchOf,
  type Builders,
  bundle,
  checkpointOf,
  committedOf,
  digestOf,
  frameOf,
  mintMessage,
  newViewOf,
  prePrepare,
  recoveredOf,
  rootOf,
  stableOf,
  tools,
  under,
  WALL_MS,
} from "./helpers.ts";
import type { ReleaseName } from "../../../../test/support/old-parameters.ts";

/** The slot that decides the end of the epoch, which comes a window later. */
const DECIDED_BY = 1;

export interface World {
  readonly release?: ReleaseName;
  /** The replica under test. Replica 0 leads the first view. */
  readonly self: number;
  readonly logWindow: number;
  /** The last slot. */
  readonly last: number;
  /** The number of slots by which the runtime reports the last slot too late. */
  readonly late?: number;
  /** Whether the replica may lose its disk, after which the others help it to vote again. */
  readonly forgets?: boolean;
  readonly mistakes?: readonly Edit[];
}

export interface Explored {
  readonly states: number;
  /** The number of states in which the replica has lost its disk and votes again. */
  readonly restored: number;
  /** The steps that lead to a vote above the last slot, or undefined if there are none. */
  readonly violation: readonly string[] | undefined;
}

/** An engine that exposes its state, so the state can be copied. */
interface Open extends OrderingEngine {
  readonly replica: Replica;
  stepOf(replica: Replica, input: Input): readonly Effect[];
}
type Create = (config: EngineConfig, with_: typeof tools, recovered?: Recovered) => Open;
const mutants = mutantsOf<Create>("pbft");
const OPENED: Edit = { file: "step.ts", find: 'name: "pbft",', replace: 'name: "pbft", replica: r, stepOf: step,' };

/** The fields of the engine's state that the model reads. */
interface Replica {
  readonly nextSeq: number;
  readonly waiting: ReadonlyMap<string, unknown>;
  readonly silence: unknown;
}

/** Everything about the replica at one moment. */
interface Moment {
  readonly replica: Replica;
  readonly log: readonly LogRecord[];
  readonly executed: number;
  readonly durable: number;
  readonly fetching: StableCheckpoint | undefined;
  readonly forgot: boolean;
}

type Step = readonly [name: string, run: (moment: Moment) => Moment];

class Violation extends RangeError {}

const written = (_key: string, value: unknown): unknown => {
  if (value instanceof Map) return [...value].sort((a, b) => (String(a[0]) < String(b[0]) ? -1 : 1));
  if (value instanceof Set) return [...value].sort();
  return value instanceof Uint8Array ? value.length : value;
};

export function explore(world: World, statesMax = 100_000): Explored {
  const play = new Play(world);
  const seen = new Map<string, { readonly from: string; readonly by: string } | undefined>();
  const open: { readonly key: string; readonly moment: Moment }[] = [];
  const visit = (moment: Moment, from: string, by: string): void => {
    const key = play.keyOf(moment);
    if (seen.has(key)) return;
    seen.set(key, from === "" ? undefined : { from, by });
    open.push({ key, moment });
  };
  let restored = 0;
  const wayTo = (key: string): readonly string[] => {
    const before = seen.get(key);
    return before === undefined ? [] : [...wayTo(before.from), before.by];
  };
  visit(play.begin([], 0), "", "");
  // The search is breadth-first, so the first violation is a shortest one.
  for (let at = 0; at < open.length; at++) {
    const { key, moment } = open[at] as (typeof open)[number];
    if (moment.forgot && moment.replica.silence === undefined) restored++;
    for (const [name, run] of play.steps(moment)) {
      try {
        visit(run(moment), key, name);
      } catch (error) {
        if (!(error instanceof Violation))
          throw new RangeError(`${[...wayTo(key), name].join(", ")}: ${String(error)}`, { cause: error });
        return { states: seen.size, restored, violation: [...wayTo(key), `${name}: ${error.message}`] };
      }
    }
    if (seen.size > statesMax) throw new RangeError(`more than ${statesMax} states`);
  }
  return { states: seen.size, restored, violation: undefined };
}

class Play {
  private readonly world: World;
  private readonly config: EngineConfig;
  private readonly create: Create;
  private readonly stepOf: Open["stepOf"];
  private readonly builders: Builders;
  private readonly slots: readonly number[];

  constructor(world: World) {
    this.world = world;
    this.builders = under(world.release ?? "current");
    this.config = this.builders.configOf(world.self, 4, { checkpointInterval: 1, logWindow: world.logWindow });
    this.create = mutants([OPENED, ...(world.mistakes ?? [])]);
    this.stepOf = this.create(this.config, tools).stepOf;
    this.slots = Array.from({ length: world.last }, (_, i) => i + 1);
  }

  keyOf(moment: Moment): string {
    const { replica, ...runtime } = moment;
    // The observations of the primary's speed matter only when time passes, and time stands still here.
    const {
      config: _config,
      tools: _tools,
      out: _out,
      watch: _watch,
      arrivals: _arrivals,
      ...rest
    } = replica as Replica & Record<string, unknown>;
    return JSON.stringify([rest, { ...runtime, log: runtime.log.map(nameOf).sort() }], written);
  }

  /** Starts the replica with this log and the state as of slot `durable`. */
  begin(log: readonly LogRecord[], durable: number, lost = false): Moment {
    const memory = { nonce: digestOf("nonce"), ...(lost && { lost: { view: undefined } }) };
    const recovered = { ...recoveredOf(durable, ...log), ...(lost && { memory }) };
    const engine = this.create(this.config, tools, recovered);
    const moment: Moment = {
      replica: engine.replica,
      log,
      executed: durable,
      durable,
      fetching: undefined,
      forgot: lost,
    };
    const named = this.named(durable, this.feed(moment, { type: "start", wallMs: WALL_MS }));
    return durable === 0
      ? named
      : this.feed(named, { type: "checkpointed", seq: seqNum(durable), root: rootOf(durable) });
  }

  steps(moment: Moment): readonly Step[] {
    const {
      world: { self, last },
      slots,
    } = this;
    const from =
      (sender: number, message: PeerMessage) =>
      (to: Moment): Moment =>
        this.feed(to, mintMessage(replicaId(sender), message));
    // Either a Byzantine primary proposes slots above the last, or this replica leads and keeps getting requests.
    const above = [last + 1, last + 2];
    const steps: Step[] =
      self === 0
        ? moment.replica.waiting.size > 0
          ? []
          : [
              [
                "a request",
                (to) => this.feed(to, { type: "request", bundle: mintVerified(bundle(`for ${to.replica.nextSeq}`)) }),
              ],
            ]
        : above.map((seq): Step => [`proposal ${seq}`, from(0, prePrepare(0, seq, batchOf(`slot ${seq}`)))]);
    const others = [0, 1, 2, 3].filter((id) => id !== self);
    for (const seq of slots)
      steps.push([`checkpoint ${seq}`, from(2, { type: "stable", stable: stableOf(seq, others) })]);
    if (moment.executed < last && moment.fetching === undefined) {
      const next = moment.executed + 1;
      const batch = batchOf(`slot ${next}`);
      steps.push([
        `slot ${next} is decided`,
        from(2, { type: "decision", certificate: committedOf(0, next, batch.digest, others), batch }),
      ]);
    }
    if (moment.durable < moment.executed && moment.fetching === undefined)
      steps.push(["has written its state", (to) => this.writes(to)]);
    if (moment.fetching !== undefined) steps.push(["has fetched a state", (to) => this.fetches(to)]);
    steps.push(
      ["restarts", ({ log, durable }) => this.begin(log, durable)],
      ["loses its state", ({ log }) => this.begin(log, 0)],
    );
    if (this.world.forgets === true) steps.push(["loses its disk", () => this.begin([], 0, true)]);
    if (moment.forgot) steps.push(...this.memories());
    return steps;
  }

  /**
   * Returns the steps that let a replica with amnesia vote again. The others report their position, and view 3 begins
   * without it.
   */
  private memories(): readonly Step[] {
    const nonce = digestOf("nonce");
    const others = [0, 1, 2, 3].filter((id) => id !== this.world.self);
    return this.slots.flatMap((seq): readonly Step[] => {
      const stable = stableOf(seq, others);
      const recalled = {
        nonce,
        sure: true,
        view: view(0),
        seq: seqNum(seq),
        votes: [],
        prePrepares: [],
        viewChange: undefined,
        stable,
      };
      const changes = others.map((id) => this.builders.viewChangeOf(id, 3, [], stable));
      return [
        [
          `others recall, at ${seq}`,
          (moment) =>
            others.reduce(
              (to, id) => this.feed(to, mintMessage(replicaId(id), { type: "recalled", recalled })),
              moment,
            ),
        ],
        [
          `view 3 from ${seq}`,
          (moment) => this.feed(moment, mintMessage(replicaId(3), { type: "new-view", signed: newViewOf(3, changes) })),
        ],
        [
          `proposal ${this.world.last + seq} in view 3`,
          (moment) =>
            this.feed(moment, mintMessage(replicaId(3), prePrepare(3, this.world.last + seq, batchOf("later"), 3))),
        ],
      ];
    });
  }

  // ── the runtime ──

  /**
   * Returns the `last-slot` input if the state as of `seq` names the end of the epoch. The engine gets it before any
   * other input about that state.
   */
  private ending(seq: number): readonly Input[] {
    const { last, late = 0 } = this.world;
    return seq < DECIDED_BY + late ? [] : [{ type: "last-slot", seq: seqNum(last) }];
  }

  private named(seq: number, moment: Moment): Moment {
    return this.ending(seq).reduce((to, input) => this.feed(to, input), moment);
  }

  private writes(moment: Moment): Moment {
    const seq = moment.executed;
    return this.feed({ ...moment, durable: seq }, { type: "checkpointed", seq: seqNum(seq), root: rootOf(seq) });
  }

  private fetches(moment: Moment): Moment {
    const stable = moment.fetching as StableCheckpoint;
    const named = this.named(stable.seq, { ...moment, fetching: undefined, executed: stable.seq, durable: stable.seq });
    return this.feed(named, { type: "transferred", stable, obsolete: [] });
  }

  // ── the engine ──

  /** Runs one input, followed by the replica's own signed messages and executions that result from it. */
  private feed(moment: Moment, first: Input): Moment {
    const { config: _config, tools: _tools, out: _out, ...rest } = moment.replica as Replica & Record<string, unknown>;
    const replica: Replica = Object.assign(structuredClone(rest), { config: this.config, tools, out: [] });
    let next: Moment = { ...moment, replica };
    const inputs: Input[] = [first];
    for (let input = inputs.shift(); input !== undefined; input = inputs.shift()) {
      for (const effect of this.stepOf(replica, input)) {
        this.judge(effect);
        next = this.follow(next, effect);
        const own = this.signed(effect);
        if (own !== undefined) inputs.push({ type: "own", signed: own as OwnMessage });
        if (effect.type === "execute")
          inputs.push(...this.ending(effect.seq), { type: "executed", seq: effect.seq, obsolete: [] });
      }
    }
    return next;
  }

  private judge(effect: Effect): void {
    const seq = effect.type === "vote" ? effect.vote.seq : effect.type === "pre-prepare" ? effect.seq : 0;
    if (seq > this.world.last)
      throw new Violation(`it signs a message for slot ${seq}, and the last one is ${this.world.last}`);
  }

  private follow(moment: Moment, effect: Effect): Moment {
    switch (effect.type) {
      case "persist":
        return moment.log.some((held) => isDeepStrictEqual(held, effect.record))
          ? moment
          : { ...moment, log: [...moment.log, effect.record] };
      case "truncate":
        return { ...moment, log: moment.log.filter((record) => !isBelow(record, effect.seq)) };
      case "execute":
        return { ...moment, executed: effect.seq };
      case "transfer":
        return { ...moment, fetching: effect.target };
      default:
        return moment;
    }
  }

  private signed(effect: Effect): Signed<SignedBody> | undefined {
    const { self } = this.world;
    switch (effect.type) {
      case "vote":
        return frameOf(self, effect.vote);
      case "checkpoint":
        return checkpointOf(self, effect.seq, effect.root);
      case "pre-prepare":
        return (
          prePrepare(effect.view, effect.seq, effect.batch as Batch, self) as Extract<
            PeerMessage,
            { type: "pre-prepare" }
          >
        ).signed;
      case "view-change":
        return this.builders.viewChangeOf(self, effect.view, effect.prepared, effect.stable, effect.done);
      default:
        return undefined;
    }
  }
}

/** Names a record by its view and slot, which determine its batch and certificate in this model. */
function nameOf(record: LogRecord): string {
  switch (record.type) {
    case "prepared":
      return `prepared ${record.certificate.prePrepare.body.view} ${record.certificate.prePrepare.body.seq}`;
    case "committed":
      return `committed ${record.certificate.view} ${record.certificate.seq}`;
    case "stable":
      return `stable ${record.stable.seq}`;
    case "view-left":
    case "new-view":
      return `${record.type} ${record.view}`;
    default:
      return JSON.stringify(record, (key, value: unknown) => (key === "batch" || key === "signed" ? undefined : value));
  }
}

const isBelow = (record: LogRecord, seq: SeqNum): boolean => {
  switch (record.type) {
    case "pre-prepared":
    case "vouched":
      return record.seq <= seq;
    case "prepared":
      return record.certificate.prePrepare.body.seq <= seq;
    case "committed":
      return record.certificate.seq <= seq;
    case "stable":
      return record.stable.seq < seq;
    default:
      return false;
  }
};
