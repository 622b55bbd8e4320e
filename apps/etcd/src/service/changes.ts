/** Presents the stored history as the changes that the watch hub distributes. */
import { WatchHub, type Change, type ChangeBatch } from "@narses/coordination/gateway";
import { namesIn, textOf } from "@narses/coordination/machine";
import { NarsesError, type Logger, type OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import { metaOf, type Meta } from "../state-machine/meta.ts";
import { recordId, recordOf, RECORDS, revisionOf, sizeOf, stepOf, type RecordId } from "../state-machine/records.ts";
import type { Backend } from "./backend.ts";
import { keyValueOf } from "./history.ts";

/** A batch of changes for watchers ends with the revision that takes it past this size. */
const BATCH_BYTES_MAX: number = 256 << 10;

export interface KeyChange extends Change {
  readonly step: string;
  readonly type: pb.EventType;
  readonly kv: pb.KeyValue;
  readonly previous: RecordId | null;
}

const compareText = (a: string, b: string): number => Number(a > b) - Number(a < b);

/** Long keys with a common beginning are deleted in the order of their hashes, but watchers expect byte order. */
const inOrder = (changes: KeyChange[]): KeyChange[] =>
  changes.sort((a, b) => compareText(a.step, b.step) || compareText(a.key, b.key));

function changesFrom(store: OrderedReader, meta: Meta, first: number): ChangeBatch<KeyChange> {
  const changes: KeyChange[] = [];
  let bytes = 0;
  for (const id of namesIn(store, RECORDS, { from: recordId(first), to: recordId(meta.revision + 1) })) {
    const revision = revisionOf(id);
    if (bytes > BATCH_BYTES_MAX && revision !== changes.at(-1)?.revision)
      return { changes: inOrder(changes), through: revision - 1 };
    const record = recordOf(store, { id });
    const kv = keyValueOf(store, record);
    const type = record.value === null ? "DELETE" : "PUT";
    changes.push({
      revision,
      step: stepOf(id),
      key: textOf(kv.key as Uint8Array),
      type,
      kv,
      previous: record.previous,
    });
    bytes += sizeOf(record);
  }
  return { changes: inOrder(changes), through: meta.revision };
}

/** Returns a hub that follows the backend's mirror. */
export function openHub({ mirror }: Backend, logger: Logger): WatchHub<KeyChange> {
  const bounds = (): { oldest: number; newest: number } | undefined => {
    try {
      const { keptRevision, revision, importing } = mirror.read(({ store }) => metaOf(store));
      return importing === null ? { oldest: keptRevision, newest: revision } : undefined;
    } catch (error) {
      // The mirror is installing a snapshot, or it has stopped and the gateway ends.
      if (error instanceof NarsesError) return undefined;
      throw error;
    }
  };
  const hub = new WatchHub<KeyChange>(
    { bounds, changesFrom: (first) => mirror.read(({ store }) => changesFrom(store, metaOf(store), first)) },
    (error) => logger.error({}, `the gateway could not serve a watch: ${(error as Error).message}`),
  );
  mirror.onBlock(() => hub.notify());
  mirror.onReset(() => hub.notify());
  return hub;
}
