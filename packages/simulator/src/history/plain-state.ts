/**
 * An application's entries and timers in plain maps, for the reference replay. The changes of each operation are kept
 * or undone as a whole.
 */
import {
  compareUtf8,
  keyBounds,
  keysInRange,
  notCut,
  type AppEntry,
  type ApplyContext,
  type KeyRange,
  type OperationContext,
  type OrderedStore,
} from "@narses/core";
import { listPrice, readPrice, TIMER_PRICE, valuePrice, writePrice, type Meter } from "@narses/execution";
import { decodePayload, encodePayload } from "@narses/wire";

export interface PlainTimer extends Pick<ApplyContext, "client" | "publicKey" | "rid"> {
  readonly id: string;
  readonly at: number;
  readonly payload: Uint8Array;
}

/** A map whose changes can be taken back. */
class UndoableMap<T> {
  private committed = new Map<string, T>();
  private current = new Map<string, T>();

  get(key: string): T | undefined {
    return this.current.get(key);
  }

  set(key: string, value: T | undefined): void {
    if (this.current === this.committed) this.current = new Map(this.committed);
    if (value === undefined) this.current.delete(key);
    else this.current.set(key, value);
  }

  entries(): readonly (readonly [string, T])[] {
    return [...this.current];
  }

  keep(): void {
    this.committed = this.current;
  }

  undo(): void {
    this.current = this.committed;
  }
}

const decoded = (bytes: Uint8Array | undefined): unknown => {
  const value = bytes === undefined ? undefined : decodePayload(bytes);
  return value?.ok === true ? value.value : undefined;
};

export class PlainState implements OrderedStore {
  /** Values are stored as msgpack, so the application cannot mutate them after `put`. */
  private readonly values = new UndoableMap<Uint8Array>();
  private readonly timers = new UndoableMap<PlainTimer>();
  private events: unknown[] = [];
  /** The version of the rules in force. */
  version: number;
  /** Counts the work of the running operation. Genesis, upgrades and invariants have no budget. */
  private meter: Meter | undefined;

  constructor(version = 1) {
    this.version = version;
  }

  get(key: string): unknown {
    const bytes = this.values.get(key);
    this.meter?.spend(readPrice(bytes));
    return decoded(bytes);
  }

  put(key: string, value: unknown): void {
    this.write(key, encodePayload(value));
  }

  delete(key: string): void {
    this.write(key, undefined);
  }

  private write(key: string, bytes: Uint8Array | undefined): void {
    this.meter?.spend(writePrice(this.values.get(key), bytes));
    this.values.set(key, bytes);
  }

  range(range?: KeyRange): readonly AppEntry[] {
    return this.keys(range).map((key) => ({ key, value: this.get(key) }));
  }

  keys(range: KeyRange = {}): readonly string[] {
    const all = this.values.entries().map(([key]) => key);
    const bounds = keyBounds(range);
    const found = keysInRange(all, { ...bounds, whole: false });
    this.meter?.spend(listPrice(found));
    return notCut(found, bounds);
  }

  /** Returns the context for the next operation, and clears the emitted events. */
  contextOf(context: ApplyContext, previousTime: number, timer: string | undefined, meter: Meter): OperationContext {
    this.events = [];
    this.meter = meter;
    return {
      ...context,
      store: this,
      previousTime,
      timer,
      version: this.version,
      charge: meter.charge,
      emit: (event) => {
        const bytes = encodePayload(event);
        meter.spend(valuePrice(bytes));
        this.events.push(decoded(bytes));
      },
      schedule: this.scheduleAs(context),
      cancel: (id) => {
        meter.spend(TIMER_PRICE);
        const held = this.timers.get(id) !== undefined;
        this.timers.set(id, undefined);
        return held;
      },
    };
  }

  /** Returns the function `schedule` for timers that run with this identity. */
  scheduleAs({
    client,
    publicKey,
    rid,
  }: Pick<PlainTimer, "client" | "publicKey" | "rid">): OperationContext["schedule"] {
    return (id, at, operation) => {
      const payload = encodePayload(operation);
      this.meter?.spend(TIMER_PRICE + writePrice(undefined, payload));
      this.timers.set(id, { id, at: Math.ceil(at), client, publicKey, rid, payload });
    };
  }

  /** The events that the current operation has emitted. */
  get emitted(): readonly unknown[] {
    return this.events;
  }

  /** Returns up to `limit` timers that are due, ordered by time and then by id. */
  due(time: number, limit: number): readonly PlainTimer[] {
    const timers = this.timers
      .entries()
      .map(([, timer]) => timer)
      .filter(({ at }) => at <= time);
    return timers.sort((a, b) => a.at - b.at || compareUtf8(a.id, b.id)).slice(0, limit);
  }

  /** Removes a timer that has fired, whatever the result of its operation. */
  done({ id }: PlainTimer): void {
    this.timers.set(id, undefined);
    this.keep();
  }

  keep(): void {
    this.meter = undefined;
    this.values.keep();
    this.timers.keep();
  }

  undo(): void {
    this.meter = undefined;
    this.values.undo();
    this.timers.undo();
  }
}
