/**
 * An application's entries and timers in plain maps, for the reference replay. The changes of each operation are kept
 * or undone as a whole.
 */
import {
  compareUtf8,
  keyBounds,
  keysInRange,
  type AppEntry,
  type ApplyContext,
  type KeyRange,
  type OperationContext,
  type OrderedStore,
} from "@narses/core";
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

  constructor(version = 1) {
    this.version = version;
  }

  get(key: string): unknown {
    return decoded(this.values.get(key));
  }

  put(key: string, value: unknown): void {
    this.values.set(key, encodePayload(value));
  }

  delete(key: string): void {
    this.values.set(key, undefined);
  }

  range(range?: KeyRange): readonly AppEntry[] {
    return this.keys(range).map((key) => ({ key, value: this.get(key) }));
  }

  keys(range: KeyRange = {}): readonly string[] {
    const all = this.values.entries().map(([key]) => key);
    return keysInRange(all, keyBounds(range));
  }

  /** Returns the context for the next operation, and clears the emitted events. */
  contextOf(context: ApplyContext, previousTime: number, timer: string | undefined): OperationContext {
    const { client, publicKey, rid } = context;
    this.events = [];
    return {
      ...context,
      store: this,
      previousTime,
      timer,
      version: this.version,
      charge: () => undefined,
      emit: (event) => void this.events.push(decoded(encodePayload(event))),
      schedule: (id, at, operation) =>
        this.timers.set(id, { id, at: Math.ceil(at), client, publicKey, rid, payload: encodePayload(operation) }),
      cancel: (id) => {
        const held = this.timers.get(id) !== undefined;
        this.timers.set(id, undefined);
        return held;
      },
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
    this.values.keep();
    this.timers.keep();
  }

  undo(): void {
    this.values.undo();
    this.timers.undo();
  }
}
