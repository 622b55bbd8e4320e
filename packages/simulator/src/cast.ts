/** Decides which replicas of a run are faulty, and how. */
import { replicaId } from "@narses/core";
import { actByAct } from "./adversaries/act-by-act.ts";
import { weightedPolicies, needsWholeReplica, POLICIES } from "./adversaries/index.ts";
import { Conspiracy } from "./adversaries/conspiracy.ts";
import { policyId } from "./coverage/catalogue.ts";
import { watchPolicy } from "./coverage/watch-policy.ts";
import { isOn } from "./features/features.ts";
import type { RunPlan } from "./options.ts";
import type { Random } from "./base/random.ts";
import type { World } from "./world.ts";

/** Creates the nodes, adversaries and clients. Returns one line for each faulty replica, with its kind of fault. */
export function assemble(world: World): readonly string[] {
  const { plan } = world;
  const { n } = plan.quorums;
  const random = world.random.split("cast");
  const ids = Array.from({ length: n }, (_, id) => replicaId(id));
  // Half of the runs make the first primaries faulty, because a faulty primary does the most harm.
  const order = random.chance(0.5) || isOn(plan.features, "leases", 0) ? ids : random.shuffle(ids);
  const villains = new Set(order.slice(0, plan.byzantine));
  const conspiracy = new Conspiracy(
    random,
    ids.filter((id) => !villains.has(id)),
  );
  const cast: string[] = [];
  for (const id of ids) {
    if (!villains.has(id)) {
      world.addNode(id, "", "none");
      continue;
    }
    const fault = plan.faultyAs.length === 0 ? "liar" : random.pick(plan.faultyAs);
    if (fault !== "liar") {
      cast.push(`r${id}: ${fault}`);
      world.addNode(id, "", fault);
      continue;
    }
    const roles = drawRoles(world, random);
    cast.push(`r${id}: ${roles.join(", ")}`);
    const twins = roles.includes("twins") ? ["a", "b"] : [""];
    for (const suffix of twins) {
      const node = world.addNode(id, suffix, "liar");
      for (const role of roles) {
        if (role === "twins") continue;
        const powers = world.powersOf(node, conspiracy, `${node.name} ${role}`);
        node.policies.push(
          actByAct(
            watchPolicy(POLICIES[role](powers), () => world.coverage.sometimes(policyId(role))),
            powers.random,
          ),
        );
      }
    }
  }
  for (let i = 0; i < plan.clients; i++) world.addClient(undefined);
  for (const habit of plan.habits) world.addClient(habit);
  if (plan.changes !== undefined) world.addAdministrator();
  return cast;
}

function drawRoles({ plan, clientBytes }: World, random: Random): readonly RunPlan["policies"][number][] {
  const usable = weightedPolicies(
    plan.policies.filter((name) => clientBytes !== undefined || !needsWholeReplica(name)),
  );
  const first = random.pick(usable);
  const second = random.pick(usable);
  return first === second || random.chance(0.6) ? [first] : [first, second];
}
