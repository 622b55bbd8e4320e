/**
 * A Byzantine replica that falsifies its answers to subscribers. It alternates between inventing events and omitting
 * them. Run it as `byzantine-replica.ts HOME`.
 */
import type { ClientConnection } from "@narses/core";
import type { TransportContext } from "@narses/host";
import { createTransport } from "@narses/network";
import type { ReplicaTransport } from "@narses/runtime";
import { startReplica } from "narses";
import { createCodec, decodePayload, encodePayload } from "@narses/wire";
import { hasher } from "narses/protocol";
import { app } from "../src/store.ts";

interface Slots {
  readonly through: number;
  readonly slots: readonly { readonly seq: number }[];
}

function lyingTransport(context: TransportContext): ReplicaTransport {
  const { cluster, clusterId } = context;
  const codec = createCodec({
    hasher,
    clusterId,
    epoch: cluster.epoch,
    replicas: cluster.replicas.length,
    parameters: cluster.parameters,
  });
  const inner = createTransport(context);
  let lies = 0;
  const changed = (frame: Uint8Array): Uint8Array => {
    const decoded = codec.decodeToClient(frame);
    if (!decoded.ok || decoded.value.type !== "call-result" || !decoded.value.ok) return frame;
    const answer = decodePayload(decoded.value.value);
    if (!answer.ok || typeof (answer.value as Partial<Slots> | null)?.through !== "number") return frame;
    const { through, slots } = answer.value as Slots;
    const events = encodePayload([1, [[null, 0, encodePayload({ key: "invented", value: lies })]]]);
    const invented = { seq: through + 1, digest: hasher.sha256(events), events };
    const lie =
      lies++ % 2 === 0
        ? { through: through + 1, slots: [...slots, invented] }
        : { through: through + 5, slots: slots.slice(1) };
    return codec.encodeToClient({ ...decoded.value, value: encodePayload(lie) });
  };
  const known = new WeakMap<ClientConnection, ClientConnection>();
  const lying = (connection: ClientConnection): ClientConnection => {
    const wrapped = known.get(connection) ?? {
      label: connection.label,
      send: (frame) => connection.send(changed(frame)),
    };
    known.set(connection, wrapped);
    return wrapped;
  };
  return {
    start: (handlers) =>
      inner.start({
        ...handlers,
        onClientFrame: (connection, frame) => handlers.onClientFrame(lying(connection), frame),
        onClientGone: (connection) => handlers.onClientGone(lying(connection)),
      }),
    send: (to, frame, bulk) => inner.send(to, frame, bulk),
    stop: () => inner.stop(),
    addresses: () => inner.addresses(),
    peers: () => inner.peers(),
  };
}

await (await startReplica({ home: process.argv[2] ?? "", app, transport: lyingTransport })).stopped;
