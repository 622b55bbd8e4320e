/** Finds the names that a node had before it was registered with the same ID under a new one. */
import type { Steps } from "@narses/coordination/gateway";
import { allNodes, nodeOf, ownerOfNode, type NodeRecord } from "../state-machine/catalog-records.ts";
import { partOf } from "../state-machine/names.ts";
import { indexOfTopic, TOPIC } from "../state-machine/topics.ts";
import type { View } from "../state-machine/work.ts";

/** The owner is a part of the identity, so that nobody gains anything by copying the ID of another's node. */
const identityOf = (node: NodeRecord): string => `${ownerOfNode(node)}/${partOf(node.spec.id)}`;

export class FormerNames {
  /** The identities that several nodes had at this index. It spares a repeated registration the walk over all nodes. */
  #shared = { index: 0, identities: new Set<string>() };

  /** Only older records count, so two registrations at the same time cannot remove each other. */
  *of(view: View, name: string): Steps<string[]> {
    const node = nodeOf(view.store, name);
    if (node === undefined || node.spec.id === "") return [];
    const [own, index] = [identityOf(node), indexOfTopic(view, TOPIC.nodes)];
    if (this.#shared.index === index && !this.#shared.identities.has(own)) return [];
    const [seen, identities] = [new Set<string>(), new Set<string>()];
    const names: string[] = [];
    for (const other of allNodes(view.store)) {
      const identity = identityOf(other);
      if (seen.has(identity)) identities.add(identity);
      seen.add(identity);
      if (identity === own && other.modifyIndex < node.modifyIndex) names.push(other.spec.name);
      yield identity.length;
    }
    this.#shared = { index, identities };
    return names;
  }
}
