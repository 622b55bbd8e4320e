/**
 * Keeps the plans that approvers have posted, so that no file has to travel. The mailbox only carries signatures, and
 * execution never reads it.
 *
 * Each approver has a few places, and a plan stays while any approver's place holds it. An approver can therefore
 * displace only its own plans. A plan that has ended stays too, so that a repeated command learns its fate.
 */
import type { Digest } from "@narses/core";
import { approversOf, changeIdOf, type ChangeId, type Epochs } from "@narses/client";
import { CallError, type WaitingPlan } from "@narses/runtime";
import { encodePayload } from "@narses/wire";
import { PLAN_BYTES_MAX, PLANS_PER_APPROVER_MAX } from "../limits.ts";
import type { PlanFiles, StoredPlan } from "./mailbox-files.ts";
import {
  fateOf,
  keysThatCount,
  planIdOf,
  postedOf,
  readSteps,
  withSignatures,
  type PostedStep,
  type ReadStep,
} from "./posted-plan.ts";

export interface MailboxParts {
  /** The mailbox judges its plans when it opens, so each epoch opens its own. */
  readonly epochs: Epochs;
  readonly files: PlanFiles;
  readonly wallMs: () => number;
  /** Returns whether a reconfiguration is decided, so that this epoch ends. */
  readonly isEnding: () => boolean;
  readonly hasWithdrawn: (key: string, change: ChangeId) => boolean;
  /** Returns whether a later step cannot follow, because another plan has begun this epoch. */
  readonly isVoid: (change: ChangeId) => boolean;
}

/** What a mailbox tells a caller. Only `steps` can be verified. */
export interface MailboxAnswer {
  /** The plan that was asked for, if the mailbox has it and the caller may see it. */
  readonly steps?: readonly PostedStep[] | undefined;
  /** The keys that have withdrawn their signatures from it. */
  readonly withdrawn: readonly string[];
  readonly isEnding: boolean;
  /** The IDs of the plans that wait. */
  readonly waiting: readonly string[];
  /** The plans that have begun epochs, from `first` to `last`. */
  readonly applied: readonly { readonly id: string; readonly first: number; readonly last: number }[];
}

interface Entry extends StoredPlan {
  readonly id: string;
  readonly steps: readonly ReadStep[];
  /** The number of steps that have begun their epochs. */
  readonly begun: number;
  /** The step that the cluster could order now. It is absent if the plan is applied or has lost. */
  readonly open: { readonly step: number; readonly change: ChangeId } | undefined;
}

const signedBy = (steps: readonly PostedStep[], key: string): boolean =>
  steps.some(({ signatures }) => signatures.some((one) => one.key === key));

const countOf = (steps: readonly PostedStep[]): number =>
  steps.reduce((sum, { signatures, trial }) => sum + signatures.length + trial.length, 0);

export class Mailbox {
  readonly #parts: MailboxParts;
  readonly #clusterId: Digest;
  readonly #approvers: readonly string[];
  readonly #entries = new Map<string, Entry>();

  constructor(parts: MailboxParts) {
    const { current, clusterId } = parts.epochs;
    this.#parts = parts;
    this.#clusterId = clusterId;
    this.#approvers = approversOf(current.cluster).keys;
    // The approvers of the previous epoch keep their places, because the plan that replaced them may be in no other.
    const keepsPlaces = new Set([...this.#approvers, ...approversOf((current.previous ?? current).cluster).keys]);
    parts.files.forEach((id, stored) => {
      const places = Object.fromEntries(Object.entries(stored.places).filter(([key]) => keepsPlaces.has(key)));
      if (Object.keys(places).length === 0) return parts.files.remove(id);
      const entry = this.#entryOf(stored.steps);
      if (entry?.id !== id) throw new RangeError("it holds another plan than its name says, or one of a later epoch");
      this.#entries.set(id, { ...entry, steps: this.#signed(entry, stored.steps), places });
    });
  }

  /** Lists the plans that could still be applied, and that an approver stands by. */
  waiting(): readonly WaitingPlan[] {
    if (this.#entries.size === 0 || this.#parts.isEnding()) return [];
    return [...this.#entries.values()].flatMap((entry) => {
      const step = this.#orderable(entry);
      if (step === undefined) return [];
      const withdrawn = this.#withdrawnFrom(entry);
      const signed = this.#approvers.filter((key) => signedBy([step], key) && !withdrawn.includes(key));
      const expiresAtMs = entry.open?.change.expiresAtMs;
      return signed.length === 0 ? [] : [{ id: entry.id, signed, ...(expiresAtMs !== undefined && { expiresAtMs }) }];
    });
  }

  /** `caller` has proved its key. @throws CallError NOT_ALLOWED unless it is an approver, or the plan names it. */
  fetch(caller: string, id: string): MailboxAnswer {
    const entry = this.#entries.get(id);
    this.#requireAccess(caller, entry);
    const applied = [...this.#entries.values()].flatMap(({ id, begun, steps: [step] }) =>
      step === undefined || begun === 0 ? [] : [{ id, first: step.next.epoch, last: step.next.epoch + begun - 1 }],
    );
    return {
      ...(entry && { steps: postedOf(entry.steps) }),
      withdrawn: entry === undefined ? [] : this.#withdrawnFrom(entry),
      isEnding: this.#parts.isEnding(),
      waiting: this.waiting().map((plan) => plan.id),
      applied,
    };
  }

  /** Stores a plan that the caller has signed, or adds its signatures. It is durable on return. @throws CallError */
  post(caller: string, offered: readonly PostedStep[]): MailboxAnswer {
    const id = planIdOf(this.#clusterId, offered);
    const known = this.#entries.get(id);
    this.#requireAccess(caller, known);
    const entry = known ?? this.#entryOf(offered);
    if (entry === undefined)
      throw new CallError("UNAVAILABLE", "this replica does not know the epoch that the plan follows; ask again soon");
    if (this.#orderable(entry) === undefined)
      throw new CallError("EPOCH_STALE", "the plan has expired or has been applied, or another one has won");
    const steps = this.#signed(entry, offered);
    if (!signedBy(steps, caller)) throw new CallError("CHANGE_UNSIGNED", "only a signer of a plan may post it");
    if (encodePayload(postedOf(steps)).length > PLAN_BYTES_MAX)
      throw new CallError("REQUEST_TOO_LARGE", `with its signatures, the plan has over ${PLAN_BYTES_MAX} bytes`);
    const takesPlace = this.#approvers.includes(caller) && entry.places[caller] === undefined;
    const places = takesPlace ? { ...entry.places, [caller]: this.#freePlace(caller) } : entry.places;
    if (takesPlace || countOf(steps) > countOf(entry.steps)) this.#store({ ...entry, steps, places });
    return this.fetch(caller, id);
  }

  #requireAccess(caller: string, entry: Entry | undefined): void {
    if (this.#approvers.includes(caller)) return;
    if (entry?.steps.some(({ current, next }) => keysThatCount(current, next).has(caller)) === true) return;
    throw new CallError("NOT_ALLOWED", "this key approves no plans, and no plan with this ID names it");
  }

  /** Returns the plan without signatures and places, or undefined if the epoch before it is unknown. */
  #entryOf(posted: readonly PostedStep[]): Entry | undefined {
    const steps = readSteps(this.#parts.epochs, posted);
    if (steps === undefined) return undefined;
    const fate = fateOf(this.#parts.epochs, steps);
    const begun = fate.state === "applied" ? steps.length : fate.step;
    const step = fate.state === "open" ? steps[begun] : undefined;
    const open = step && { step: begun, change: changeIdOf(step) };
    return { id: planIdOf(this.#clusterId, posted), steps, begun, open, places: {} };
  }

  #signed({ steps }: Entry, offered: readonly PostedStep[]): readonly ReadStep[] {
    return steps.map((step, index) => withSignatures(this.#clusterId, step, offered[index]));
  }

  #orderable({ open, steps }: Entry): ReadStep | undefined {
    const isLive = open !== undefined && this.#parts.wallMs() <= (open.change.expiresAtMs ?? Infinity);
    return isLive && !this.#parts.isVoid(open.change) ? steps[open.step] : undefined;
  }

  #withdrawnFrom({ open }: Entry): readonly string[] {
    return open === undefined ? [] : this.#approvers.filter((key) => this.#parts.hasWithdrawn(key, open.change));
  }

  /** Makes room among an approver's places, and returns the number of its next one. Ended plans go first. */
  #freePlace(approver: string): number {
    const numberOf = ({ places }: Entry): number => places[approver] ?? 0;
    const hasEnded = (entry: Entry): number => Number(this.#orderable(entry) === undefined);
    const own = [...this.#entries.values()].filter(({ places }) => places[approver] !== undefined);
    const [first] = own.toSorted((a, b) => hasEnded(b) - hasEnded(a) || numberOf(a) - numberOf(b));
    if (first !== undefined && own.length >= PLANS_PER_APPROVER_MAX) {
      const { [approver]: _given, ...places } = first.places;
      this.#store({ ...first, places });
    }
    return 1 + Math.max(0, ...own.map(numberOf));
  }

  #store(entry: Entry): void {
    const { id, places, steps } = entry;
    if (Object.keys(places).length === 0) {
      this.#parts.files.remove(id);
      this.#entries.delete(id);
    } else {
      this.#parts.files.write(id, { places, steps: postedOf(steps) });
      this.#entries.set(id, entry);
    }
  }
}
