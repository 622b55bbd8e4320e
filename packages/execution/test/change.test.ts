/**
 * Tests which reconfigurations a cluster accepts, and what its state records afterwards. Each case reproduces a
 * published bug of another system, next to a valid variant of the same reconfiguration.
 */
import { approversOf, decodeNextEpoch, type ClusterChange } from "@narses/client";
import { epoch, primaryOf, replicaId, type ClusterConfig } from "@narses/core";
import { epochKey } from "@narses/wire";
import { beforeEach, describe, expect, test } from "vitest";
import { Ballot } from "./support/ballot.ts";
import { member, members, names } from "./support/members.ts";

let ballot: Ballot;
beforeEach(() => {
  ballot = new Ballot(4);
});
const run = (change: ClusterChange): number | string => ballot.run(change);
const ask = (next: Partial<ClusterConfig>, signers?: readonly string[]): number | string => ballot.ask(next, signers);
const signed = (next: Partial<ClusterConfig>, signers: readonly string[]): ClusterChange =>
  ballot.signed(next, signers);
const slower = (): Partial<ClusterConfig> => ({
  parameters: { ...ballot.cluster.parameters, requestTimeoutTicks: 500 },
});

describe("a reconfiguration", () => {
  test("counts once if it arrives twice, or from two administrators at once (fabric#4572, bft-smart#58)", () => {
    const mine = signed(slower(), names(3));
    const other = signed({ replicas: members(5) }, [...names(3), "replica 4"]);
    expect([run(mine), run(mine), run(other)]).toEqual([24, "CHANGE_PENDING", "CHANGE_PENDING"]);
    ballot.enter();
    expect([run(mine), run(other)]).toEqual(["EPOCH_STALE", "EPOCH_STALE"]);
    expect(ask({ replicas: members(5) }, [...names(3), "replica 4"])).toBe(24);
  });

  test("to an invalid cluster is refused and stops no replica (anoma#527, me-hub#293, namada#2653)", () => {
    expect(ask({ replicas: [] })).toBe("CHANGE_INVALID");
    expect(ask({ replicas: [...members(3), { ...member(3), publicKey: member(0).publicKey }] })).toBe("CHANGE_INVALID");
    expect(ask({ replicas: members(3), f: 1 })).toBe("CHANGE_INVALID");
    expect(
      ask({ replicas: [member(0), member(2), member(1), member(3)].map((one, id) => ({ ...one, id: replicaId(id) })) }),
    ).toBe("CHANGE_UNSAFE");
    expect(run({ ...signed(slower(), names(4)), config: "{" })).toBe("CHANGE_INVALID");
    expect(ask(slower())).toBe(24);
  });

  test("with a parameter that only a newer release knows is refused", () => {
    const parameters = { ...ballot.cluster.parameters, futureTicks: 1 };
    expect(ask({ parameters })).toBe("CHANGE_INVALID");
  });

  test("needs a quorum of signatures, so it works with exactly a quorum alive (parity-ethereum#10293, etcd#1483)", () => {
    const exchange = { replicas: [...members(3), member(3, "new")] };
    expect(ask(exchange, ["replica 0", "replica 1", "new"])).toBe("CHANGE_UNSIGNED");
    expect(ask(exchange, names(3))).toBe("CHANGE_UNSIGNED"); // the new key has not signed
    expect(ask(exchange, [...names(3), "new"])).toBe(24);
  });

  test("must keep enough replicas that have the state (besu#8425, #8307; besu#7660)", () => {
    expect(
      ask({ replicas: [...members(2), member(2, "new 2"), member(3, "new 3")] }, [...names(4), "new 2", "new 3"]),
    ).toBe("CHANGE_UNSAFE");
    expect(ask({ replicas: [...members(3), member(3, "new 3")] }, [...names(4), "new 3"])).toBe(24);
    ballot = new Ballot(1);
    expect(ask({ replicas: members(2), f: 0 }, names(2))).toBe("CHANGE_UNSAFE");
    ballot = new Ballot(6);
    expect(ask({ replicas: members(5) }, names(6))).toBe(24);
  });

  test("starts the next epoch with a primary that has the state, not with a joining replica", () => {
    const firstPrimary = (): number =>
      primaryOf(decodeNextEpoch(ballot.state.get(epochKey(epoch(1))) as Uint8Array).firstView, 4);
    expect(ask(slower())).toBe(24);
    expect(firstPrimary()).toBe(0);
    ballot = new Ballot(4);
    expect(ask({ replicas: [member(0, "new"), ...members(4).slice(1)] }, [...names(4), "new"])).toBe(24);
    expect(firstPrimary()).toBe(1);
  });

  test("of addresses neither adds nor replaces a member (consul#405, vault#18004, etcd#19557)", () => {
    const moved = members(4).map((one) => ({ ...one, addresses: ["/ip4/198.51.100.7/tcp/1"] }));
    expect(ask({ replicas: moved })).toBe(24);
    ballot.enter();
    expect([ballot.cluster.replicas.length, approversOf(ballot.cluster).needed]).toEqual([4, 3]);
    expect([...ballot.state.keys()].filter((key) => key.startsWith("c/retired/"))).toEqual([]);
  });

  test("cannot bring back a retired key, and the quorum follows the current configuration (cosmos-sdk#15165, #26440; etcd#13514)", () => {
    expect(ask({ replicas: members(3), f: 0 })).toBe(24);
    ballot.enter();
    expect([ballot.cluster.f, approversOf(ballot.cluster).needed]).toEqual([0, 2]);
    const back = { replicas: members(4), f: 1 };
    expect(ask(back)).toBe("KEY_REUSED");
    expect(ask({ ...back, replicas: [...members(3), member(3, "new")] }, [...names(3), "new"])).toBe(24);
    // The key is refused only because the state records it as retired.
    for (const key of ballot.state.keys()) if (key !== "c/epoch/1") ballot.state.delete(key);
    expect(ask(back)).toBe(24);
  });
});
