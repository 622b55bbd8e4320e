/** Connects the scripted clients to the replicas, and lets a Byzantine replica falsify its replies to them. */
import type { Bundle, Digest, ReplicaId } from "@narses/core";
import { encodePayload, type Codec } from "@narses/wire";
import type { Random } from "../base/random.ts";
import type { ClientBytes, SimClient } from "../clients/client.ts";
import type { Reader } from "../clients/reader.ts";
import type { Accepted } from "../links/client-transport.ts";
import { CLIENT_ENDPOINT, type World } from "../world.ts";
import { AttestedAnswers } from "./attested-answers.ts";
import { restrictsReading, type ClusterSetup } from "./cluster-setup.ts";
import type { ReplicaNode } from "./replica-node.ts";
import { errorCodeOf, falsifyAnswers } from "./replies.ts";
import { RestrictedReading } from "./restricted-reading.ts";

export class ScriptedLinks implements ClientBytes {
  private readonly world: World;
  private readonly rosters: ClusterSetup["rosters"];
  private readonly random: Random;
  private readonly leaseReader: Reader | undefined;
  private readonly restricted: RestrictedReading | undefined;
  /** The open connections, keyed by client index and node name. */
  private readonly links = new Map<string, Accepted | undefined>();
  private readonly submitted = new Map<Digest, Bundle>();
  private readonly answers = new Map<SimClient, AttestedAnswers>();
  private calls = 0;

  constructor(world: World, setup: ClusterSetup, random: Random, leaseReader: Reader | undefined) {
    this.world = world;
    this.rosters = setup.rosters;
    this.random = random;
    this.leaseReader = leaseReader;
    const isRestricted = restrictsReading(world.plan) || world.plan.reads !== undefined;
    this.restricted = isRestricted ? new RestrictedReading(world, setup) : undefined;
  }

  send(client: SimClient, to: ReplicaId, frame: Uint8Array): void {
    for (const node of this.world.nodes as ReplicaNode[]) if (node.id === to) this.sendToNode(client, node, frame);
  }

  call(client: SimClient, to: ReplicaId, method: string, params: Uint8Array): number {
    this.send(client, to, this.nextCall(method, params));
    return this.calls;
  }

  sendBundle(client: SimClient, to: ReplicaId, bundle: Bundle): void {
    this.submitted.set(bundle.digest, bundle);
    this.send(client, to, bundle.bytes);
  }

  private nextCall(method: string, params: Uint8Array): Uint8Array {
    return this.rosters.of(0).codec.encodeClient({ type: "call", id: ++this.calls, method, params });
  }

  private sendToNode(client: SimClient, node: ReplicaNode, frame: Uint8Array): void {
    const { index } = client.options;
    this.world.network.send(CLIENT_ENDPOINT + index, node.options.index, frame.length, () =>
      this.links.get(`${index} ${node.name}`)?.receive(frame),
    );
  }

  /** Connects every client to a node. Each asks for its session, so that replies come back over this connection. */
  connect(node: ReplicaNode): void {
    for (const client of this.world.clients) {
      const { index, key } = client.options;
      const deliver = (frame: Uint8Array): void => {
        const codec = this.rosters.of(node.epoch).codec;
        const forger = { codec, signer: node.options.signer, random: this.random, coverage: this.world.coverage };
        // A true reply gets a write acknowledged that only one correct replica has executed, which tests mirrors most.
        const isHelping = this.world.plan.mirrors !== undefined && this.random.chance(0.7);
        const sent = node.byzantine && node.policies.length > 0 && !isHelping ? falsifyAnswers(frame, forger) : frame;
        this.world.network.send(node.options.index, CLIENT_ENDPOINT + index, sent.length, () => {
          const decoded = codec.decodeToClient(sent);
          prover?.(decoded);
          this.toClient(client, node, decoded);
        });
      };
      const link = node.accept(`client ${index}`, { deliver, closed: () => undefined });
      const prover = this.restricted?.proverFor(index, node, link);
      this.links.set(`${index} ${node.name}`, link);
      this.sendToNode(client, node, this.nextCall("session", encodePayload({ client: key.id })));
    }
    this.restricted?.connectOutsider(node);
  }

  private toClient(client: SimClient, from: ReplicaNode, decoded: ReturnType<Codec["decodeToClient"]>): void {
    if (!decoded.ok) return;
    const message = decoded.value;
    switch (message.type) {
      case "executed":
        return client.onNotice(from.id, message.bundleDigest, message.seq);
      case "refused":
        return from.byzantine ? undefined : client.onRefused(message.code);
      case "call-result":
        if (message.ok) this.leaseReader?.onResult(from.id, message.id, message.value);
        return message.ok || from.byzantine ? undefined : client.onRefused(errorCodeOf(message.value));
      case "answers":
        return this.answers
          .getOrInsertComputed(client, () => new AttestedAnswers(client, this.submitted))
          .take(from.id, message.answers);
    }
  }
}
