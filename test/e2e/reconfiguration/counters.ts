/** The application of the reconfiguration tests: named counters, with one event for each increment. */
import { defineStateMachine } from "@narses/core";

export interface Increment {
  readonly key: string;
  /** Unique in a run. The event of the increment is this id. */
  readonly id: string;
}

export interface Incremented {
  /** The new value of the counter. */
  readonly value: number;
  /** The position of this increment among those of all counters, from 1. */
  readonly position: number;
}

export const counters = defineStateMachine<Increment, Incremented, string, number>({
  apply({ key, id }, { store, emit }) {
    const value = Number(store.get(`counter/${key}`) ?? 0) + 1;
    const position = Number(store.get("increments") ?? 0) + 1;
    store.put(`counter/${key}`, value);
    store.put("increments", position);
    emit(id);
    return { value, position };
  },
  query: (key, { store }) => Number(store.get(`counter/${key}`) ?? 0),
});
