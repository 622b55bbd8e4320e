/** Serves ZooKeeper's clients from a mirror, which trusts no single replica. */
import type { Socket } from "node:net";
import type { Pages } from "@narses/gateway";
import { NarsesError, type Logger } from "narses";
import { allows } from "../state-machine/acl.ts";
import type { ZooKeeperApp } from "../state-machine/app.ts";
import { PERMISSION } from "../state-machine/vocabulary.ts";
import { metaOf, type Meta, type Note } from "../state-machine/work.ts";
import { Backend, type Settings, type ZooKeeperMirror } from "./backend.ts";
import { Connection } from "./connection.ts";
import { markedChanges } from "./marked-nodes.ts";
import { monitoringPages } from "./metrics.ts";
import type { Session } from "./session.ts";

export type { ZooKeeperMirror } from "./backend.ts";

/** The interval at which a gateway looks for connections whose sessions may soon expire. */
const DEADLINE_CHECK_MS = 250;

export interface ServiceOptions extends Settings {
  /** The instance of the state machine that the mirror runs. */
  readonly app: ZooKeeperApp;
  readonly mirror: ZooKeeperMirror;
  readonly logger: Logger;
}

export interface ZooKeeperService {
  readonly pages: Pages;
  accept(socket: Socket): void;
  close(): void;
}

/** Hands a note to the connection that it concerns. Notes come in order, so an event precedes the answers that show it. */
function handOut({ watches }: Backend, served: ReadonlyMap<string, Session>, note: Note): void {
  if (note.type === "change") {
    for (const watcher of watches.fire(note.event, note.path))
      if (watcher.isSuper || allows(note.acl, watcher.identities, PERMISSION.READ))
        watcher.notify(note.event, note.path);
    return;
  }
  const session = served.get(note.session);
  if (session === undefined) return;
  if (note.type === "answer" && note.generation === session.generation) session.answer(note.zxid, note.answer);
  if (note.type === "resumed" && note.generation > session.generation) session.close("the session has moved");
  if (note.type === "expired") session.close("the session has expired");
  if (note.type === "cleaned") session.cleaned(note.zxid);
}

function handOutBlock(backend: Backend, served: ReadonlyMap<string, Session>, notes: readonly Note[]): void {
  const handOutAll = (changes: Iterable<Note>): void => {
    for (const change of changes) handOut(backend, served, change);
  };
  for (const note of notes) {
    handOut(backend, served, note);
    if (note.type !== "marked") continue;
    // The mirror shows the end of the block, so it lacks the marked nodes that this block has removed already.
    for (const other of notes)
      if (other.type === "settled" && other.session === note.session) handOutAll(other.changes);
    backend.mirror.read(({ store }) => handOutAll(markedChanges(store, note.session, backend.watches)));
  }
}

/** Holds the notes of a block back until the mirror has confirmed the block's hash, and drops those of undone operations. */
function followNotes({ app, mirror }: ServiceOptions, backend: Backend, served: ReadonlyMap<string, Session>): void {
  const pending: { readonly number: number; readonly notes: readonly Note[] }[] = [];
  const dropFrom = (number: number): void => {
    while ((pending.at(-1)?.number ?? 0) >= number) pending.pop();
  };
  const takeMeta = (): Meta => {
    const meta = mirror.read(({ store }) => metaOf(store));
    backend.zxid = meta.zxid;
    backend.endings = meta.endings ?? [];
    backend.superDigest = meta.superDigest;
    return meta;
  };
  app.listen((number, notes) => {
    dropFrom(number);
    if (notes.length > 0) pending.push({ number, notes });
  });
  mirror.onBlock(() => {
    dropFrom(takeMeta().operations + 1);
    const notes = pending.splice(0).flatMap((operation) => operation.notes);
    handOutBlock(backend, served, notes);
  });
  mirror.onReset(() => {
    takeMeta();
    for (const session of served.values()) session.close("the gateway fell behind and has missed some changes");
  });
  takeMeta();
}

/** No client may see a restored tree before its zxid has been raised. */
async function adoptTree(mirror: ZooKeeperMirror): Promise<void> {
  const { result } = await mirror.query(null);
  const { clusterId } = mirror.client.epochs;
  if (result.isImporting)
    throw new NarsesError("CONFIG_INVALID", "an import is in progress; finish it with narses-zookeeper import");
  if (result.cluster !== clusterId) await mirror.submit({ type: "adopt", cluster: clusterId });
}

/** Resolves after the first linearizable read. */
export async function openService(options: ServiceOptions): Promise<ZooKeeperService> {
  await adoptTree(options.mirror);
  const backend = new Backend(options.mirror, options.logger, options);
  const served = new Map<string, Session>();
  followNotes(options, backend, served);
  const timer = setInterval(() => {
    const nowMs = performance.now();
    for (const session of served.values()) session.checkDeadline(nowMs);
  }, DEADLINE_CHECK_MS);
  return {
    pages: monitoringPages(backend, served),
    accept: (socket) => void new Connection(backend, served, socket),
    close() {
      clearInterval(timer);
      backend.quorum.close();
      for (const session of served.values()) session.close();
    },
  };
}
