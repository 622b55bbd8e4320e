/** Makes the transports over which production clients reach the simulated replicas. */
import { toHex, type ClientTransport, type ClusterConfig } from "@narses/core";
import { CallForger } from "../adversaries/call-forger.ts";
import type { Process } from "../base/process.ts";
import type { Random } from "../base/random.ts";
import { READER } from "../clients/real-clients.ts";
import { lateReadIn } from "../epochs/late-reads.ts";
import { SimClientTransport, type Caller, type Listener } from "../links/client-transport.ts";
import { CLIENT_ENDPOINT, type World } from "../world.ts";
import type { ClusterSetup } from "./cluster-setup.ts";
import type { ReplicaNode } from "./replica-node.ts";
import { falsifyAnswers } from "./replies.ts";

export class ClientTransports {
  private readonly world: World;
  private readonly rosters: ClusterSetup["rosters"];
  private count = 0;

  constructor(world: World, { rosters }: ClusterSetup) {
    this.world = world;
    this.rosters = rosters;
  }

  from(endpoint: number, process: Process, cluster: ClusterConfig, works: boolean): ClientTransport {
    const random = this.world.random.split(`transport ${this.count++}`);
    const onForgedLink = (): void => this.world.note(undefined, "# is told of an epoch that does not follow");
    const callForger = new CallForger(this.rosters.of(0).codec, random, onForgedLink);
    const listenerOf = (node: ReplicaNode): Listener => {
      const isWatched = endpoint === CLIENT_ENDPOINT + READER && !node.byzantine;
      const accept: Listener["accept"] = (caller) => {
        const served = node.byzantine && node.policies.length > 0 ? this.lyingTo(node, caller, random) : caller;
        return node.accept(`endpoint ${endpoint}`, isWatched ? this.watchingReads(node, caller) : served);
      };
      return callForger.around({ endpoint: node.options.index, accept }, node.policies.length > 0);
    };
    return new SimClientTransport({
      network: this.world.network,
      process,
      random,
      endpoint,
      cluster: works ? cluster : { ...cluster, replicas: [] },
      find: ({ publicKey }) => {
        const holders = (this.world.nodes as ReplicaNode[]).filter(
          (node) => toHex(node.options.signingKey.publicKey) === publicKey,
        );
        return holders.length === 0 ? undefined : listenerOf(random.pick(holders));
      },
    });
  }

  /** Half of the answers stay true, so that a client also gets results that a Byzantine replica has supported. */
  private lyingTo(node: ReplicaNode, caller: Caller, random: Random): Caller {
    const { coverage } = this.world;
    return {
      ...caller,
      deliver: (frame) => {
        const forger = { codec: this.rosters.of(node.epoch).codec, signer: node.options.signer, random, coverage };
        caller.deliver(random.chance(0.5) ? frame : falsifyAnswers(frame, forger));
      },
    };
  }

  private watchingReads(node: ReplicaNode, caller: Caller): Caller {
    return {
      ...caller,
      deliver: (frame) => {
        this.world.failure ??= lateReadIn(frame, node.name, this.rosters.of(node.epoch).codec, this.world.book);
        caller.deliver(frame);
      },
    };
  }
}
