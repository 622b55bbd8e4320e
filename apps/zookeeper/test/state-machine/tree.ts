/** Runs the state machine on the test bench, whose guard executes every operation twice. */
import { namesIn } from "@narses/coordination/machine";
import { createTestBench } from "narses/testing";
import { OPEN_ACL } from "../../src/state-machine/acl.ts";
import { createZooKeeperApp, type ZooKeeperGenesis } from "../../src/state-machine/app.ts";
import { dataOf, nodeAt, NODES } from "../../src/state-machine/nodes.ts";
import type { Attachment, Create, Part, Write } from "../../src/state-machine/operations.ts";
import { childrenRange } from "../../src/state-machine/paths.ts";
import type { Identity } from "../../src/state-machine/vocabulary.ts";
import { metaOf, type Answer, type Note } from "../../src/state-machine/work.ts";

export const create = (path: string, more: Partial<Create> = {}): Create => ({
  ...{ type: "create", path, data: null, acl: OPEN_ACL, flags: 0, ttl: -1 },
  ...more,
});
export const remove = (path: string): Part => ({ type: "delete", path, version: -1 });
export const setData = (path: string, data: Uint8Array | null): Part => ({ type: "set-data", path, data, version: -1 });

export async function newTree(genesis: ZooKeeperGenesis = {}, version = 3) {
  const app = createZooKeeperApp();
  const notes = new Map<number, readonly Note[]>();
  app.listen((number, own) => void notes.set(number, own));
  const bench = await createTestBench(app, { genesis, version, guard: true });
  let sessions = 0;
  const tree = {
    bench,
    meta: () => metaOf(bench.store),
    node: (path: string) => nodeAt(bench.store, path),
    data: (path: string) => dataOf(bench.store, nodeAt(bench.store, path)!),
    children: (path: string) => [...namesIn(bench.store, NODES, childrenRange(path))],
    keys: (prefix: string) => bench.store.keys({ prefix }),
    /** Returns the notes since the last call. */
    takeNotes(): Note[] {
      const taken = [...notes.values()].flat();
      notes.clear();
      return taken;
    },
    open(timeoutMs = 40_000): Attachment {
      const session = String(++sessions).padStart(16, "0");
      bench.apply({ type: "open", session, passwordHash: new Uint8Array(32), timeoutMs, sentAt: bench.time });
      return { session, generation: 0 };
    },
    write(attachment: Attachment, writes: readonly Write[], identities: readonly Identity[] = []): Answer[] {
      bench.apply({ type: "write", ...attachment, identities, writes });
      return (notes.get(tree.meta().operations) ?? []).flatMap((note) => (note.type === "answer" ? [note.answer] : []));
    },
    errors: (attachment: Attachment, ...writes: readonly Write[]) =>
      tree.write(attachment, writes).map(({ error }) => error),
  };
  return tree;
}
