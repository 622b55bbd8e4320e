/**
 * Runs a Byzantine replica of a service, whose home is the argument. It sends conflicting proposals and votes to its
 * peers and forges its replies. It tells gateways that nothing is new, and sends them blocks and hashes that nobody
 * decided. It prints each kind of lie to a gateway when it first tells it.
 */
import type { ClientConnection } from "@narses/core";
import { loadHome } from "@narses/host";
import { createTransport } from "@narses/network";
import type { ReplicaTransport } from "@narses/runtime";
import { codecOf, startReplica, type StateMachine } from "narses";
import { decodePayload, encodePayload } from "@narses/wire";
import { Saboteur } from "../../../apps/ledger/src/demo/saboteur.ts";

/** The fields of the answers to the calls `mark` and `follow`. */
interface Answer {
  readonly mark?: number;
  readonly hashes?: readonly string[];
  readonly blocks?: readonly Uint8Array[];
}

const [home = ""] = process.argv.slice(2);
const { self, cluster, signingKey } = await loadHome(home);
const codec = codecOf(cluster);
const told = new Set<string>();

function tell(lie: string): void {
  if (!told.has(lie)) process.stdout.write(`lied about ${lie}\n`);
  told.add(lie);
}

/** The text that the liar replaces in blocks, and a replacement of the same length, which leaves them well-formed. */
let forgery: readonly [string, string] = ["value ", "forge "];

const forgedBlock = (block: Uint8Array): Uint8Array =>
  Buffer.from(
    Buffer.from(block)
      .toString("latin1")
      .replaceAll(...forgery),
    "latin1",
  );

function forgedAnswer(answer: Answer): Answer {
  const { mark, hashes = [], blocks = [] } = answer;
  if (mark !== undefined) {
    tell("a mark");
    return { ...answer, mark: 0 };
  }
  if (hashes.length + blocks.length === 0) return answer;
  tell("a block");
  if (blocks.some((block) => Buffer.from(block).includes(forgery[0]))) tell("the text");
  return { ...answer, hashes: hashes.map((hash) => [...hash].reverse().join("")), blocks: blocks.map(forgedBlock) };
}

function forgedFrame(frame: Uint8Array): Uint8Array {
  const decoded = codec.decodeToClient(frame);
  if (!decoded.ok || decoded.value.type !== "call-result" || !decoded.value.ok) return frame;
  const answer = decodePayload(decoded.value.value);
  if (!answer.ok || answer.value === null) return frame;
  return codec.encodeToClient({ ...decoded.value, value: encodePayload(forgedAnswer(answer.value as Answer)) });
}

function lyingToGateways(transport: ReplicaTransport): ReplicaTransport {
  // The replica compares connections by identity.
  const wrappers = new WeakMap<ClientConnection, ClientConnection>();
  const wrapped = (connection: ClientConnection): ClientConnection => {
    const wrapper = wrappers.get(connection) ?? { ...connection, send: (frame) => connection.send(forgedFrame(frame)) };
    wrappers.set(connection, wrapper);
    return wrapper;
  };
  return {
    ...transport,
    start: (handlers) =>
      transport.start({
        ...handlers,
        onClientFrame: (connection, frame) => handlers.onClientFrame(wrapped(connection), frame),
        onClientGone: (connection) => handlers.onClientGone(wrapped(connection)),
      }),
  };
}

function sabotaged(lie: "equivocate" | "forge-reply", transport: ReplicaTransport): ReplicaTransport {
  const saboteur = new Saboteur({ self, cluster, key: signingKey, codec });
  saboteur.lie = lie;
  return saboteur.tap(transport);
}

export async function runLiar(app: StateMachine, own = forgery): Promise<void> {
  forgery = own;
  await startReplica({
    home,
    app,
    transport: (context) =>
      sabotaged("forge-reply", lyingToGateways(sabotaged("equivocate", createTransport(context)))),
  });
  process.stdout.write("ready\n");
}
