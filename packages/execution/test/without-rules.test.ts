/**
 * Reproduces published reconfiguration bugs of other systems. Each bug must appear in Narses as soon as the rule that
 * prevents it is removed.
 */
import { Epochs as Known } from "@narses/client";
import { epoch, replicaId, type ClusterConfig } from "@narses/core";
import { expect, test } from "vitest";
import { Ballot } from "./support/ballot.ts";
import { linkOf, own } from "./support/links.ts";
import { clusterOf, keyOf, member, members, names } from "./support/members.ts";
import { without, type Edit, type Rules } from "./support/without-rule.ts";

const CHANGE = "membership/src/change.ts";
const EPOCHS = "client/src/epochs/epochs.ts";
const CHECK_LINK = "client/src/epochs/check-link.ts";
const RUN = "execution/src/reconfiguration/change.ts";

const first = clusterOf(4);
/** Replica 3 is replaced. */
const second: ClusterConfig = { ...first, epoch: epoch(1), replicas: [...members(3), member(3, "new")] };
const { current } = new Known(first);
const whole = await linkOf(current, 24, second, own(0, 1, 3));
const forged = await linkOf(current, 24, second, [
  [0, "a thief"],
  [1, "a thief"],
  [3, "a thief"],
]);

/** Returns the epoch that a holder of the first cluster file reaches with this link, or why the link is refused. */
function epochReached({ Epochs }: Rules, link: Uint8Array): unknown {
  const known = new Epochs(first);
  try {
    known.follow([link], 0);
  } catch (error) {
    return (error as { readonly data: { readonly check: string } }).data.check;
  }
  return known.current.cluster.epoch;
}

interface Row {
  readonly bug: string;
  readonly edit: Edit;
  readonly play: (rules: Rules) => unknown;
  readonly right: unknown;
  readonly wrong: unknown;
}

const BUGS: readonly Row[] = [
  {
    bug: "a leaving replica's signature does not count for its last epoch, which never ends (SmartBFT#599, fabric#5024)",
    edit: {
      file: CHECK_LINK,
      find: "checkCheckpointSigners(decoded.value, before, before.quorums.strong);",
      replace: `const nextConfig = decodeNextEpoch(provenValue(header, epochKey(before.cluster.epoch + 1), proof)).config;
        checkCheckpointSigners(decoded.value, { ...before, keyOf: (replica) => require("@narses/crypto").verifyingKey(Buffer.from(nextConfig.replicas[replica].publicKey, "hex")) }, before.quorums.strong);`,
    },
    play: (rules) => epochReached(rules, whole),
    right: 1,
    wrong: "checkpoint-signature",
  },
  {
    bug: "an epoch that no quorum signed is accepted (diem#3130, tendermint/spec#326)",
    edit: {
      file: CHECK_LINK,
      find: "checkCheckpointSigners(decoded.value, before, before.quorums.strong);",
      replace: "",
    },
    play: (rules) => epochReached(rules, forged),
    right: "checkpoint-signature",
    wrong: 1,
  },
  {
    bug: "a signature from before a key rotation is checked against the new key (cosmos-sdk#15165)",
    edit: {
      file: EPOCHS,
      find: "this.of(epochNamedIn(bytes)) ?? this.current",
      replace: "this.current",
    },
    play({ Epochs }) {
      const known = new Epochs(first);
      known.add(whole);
      return known.in(whole).keyOf(replicaId(3)).verify(whole, keyOf("replica 3").sign(whole));
    },
    right: true,
    wrong: false,
  },
  {
    bug: "a cluster file that was saved later still names removed replicas (fabric-x-orderer#640)",
    edit: { file: EPOCHS, find: "for (const link of links) this.#append(link);", replace: "" },
    play({ Epochs }) {
      const known = new Epochs(first);
      known.add(whole);
      return new Epochs(known.file).current.cluster.replicas[3]?.publicKey === member(3, "new").publicKey;
    },
    right: true,
    wrong: false,
  },
  {
    bug: "a second change moves the end of an epoch, or the same one that comes twice (fabric#4572, bft-smart#58)",
    edit: { file: RUN, find: "if (planned !== undefined) return", replace: "if (false) return" },
    play(rules) {
      const ballot = new Ballot(4, rules);
      const change = ballot.signed(
        { parameters: { ...ballot.cluster.parameters, requestTimeoutTicks: 500 } },
        names(3),
      );
      return [ballot.run(change, 5), ballot.run(change, 9)];
    },
    right: [24, "CHANGE_PENDING"],
    wrong: [24, 32],
  },
  {
    bug: "a removed key returns, and its old signatures count again (fabric#3992, cosmos-sdk#26440)",
    edit: { file: CHANGE, find: "if (newKeys.some(isRetired)) return", replace: "if (false) return" },
    play(rules) {
      const ballot = new Ballot(5, rules);
      ballot.ask({ replicas: members(4) });
      ballot.enter();
      return ballot.ask({ replicas: members(5) }, names(5));
    },
    right: "KEY_REUSED",
    wrong: 24,
  },
  {
    bug: "replicas swap their ids (me-hub#293, namada#2653)",
    edit: { file: CHANGE, find: "if (moved !== undefined) return", replace: "if (false) return" },
    play: (rules) =>
      new Ballot(7, rules).ask({
        replicas: [0, 2, 1, 3, 4, 5, 6].map((from, id) => ({ ...member(from), id: replicaId(id) })),
      }),
    right: "CHANGE_UNSAFE",
    wrong: 24,
  },
  {
    bug: "so many replicas join that no quorum has the state (besu#8425, #8307)",
    edit: { file: CHANGE, find: "if (stay < strong && !takesSecond) return", replace: "if (false) return" },
    play: (rules) =>
      new Ballot(4, rules).ask({ replicas: [...members(2), member(2, "a"), member(3, "b")] }, [...names(4), "a", "b"]),
    right: "CHANGE_UNSAFE",
    wrong: 24,
  },
  {
    bug: "fewer replicas than a quorum can change the membership (parity-ethereum#10293, etcd#1483)",
    edit: { file: CHANGE, find: "if (approvals < needed) return", replace: "if (false) return" },
    play: (rules) => new Ballot(4, rules).ask({ replicas: second.replicas }, ["replica 0", "replica 1", "new"]),
    right: "CHANGE_UNSIGNED",
    wrong: 24,
  },
  {
    bug: "a member is identified by its address, so one that moves counts as new (etcd#19557, consul#405, vault#18004)",
    edit: {
      file: CHANGE,
      find: "filter(({ publicKey }, id) => publicKey === current.replicas[id]?.publicKey)",
      replace: "filter(({ addresses }, id) => String(addresses) === String(current.replicas[id]?.addresses))",
    },
    play: (rules) =>
      new Ballot(4, rules).ask({
        replicas: members(4).map((one) => ({ ...one, addresses: ["/ip4/198.51.100.7/tcp/1"] })),
      }),
    right: 24,
    wrong: "CHANGE_UNSAFE",
  },
  {
    bug: "a replica whose program lacks the new rules keeps running the old ones (cosmos-sdk#10188, gaia#3004)",
    edit: {
      file: "execution/src/executor/app-version.ts",
      find: "if (appVersion > version) {",
      replace: "if (false) {",
    },
    play({ checkAppVersion }) {
      try {
        return checkAppVersion({ get: () => undefined }, { apply: () => null }, { appVersion: 2 });
      } catch (error) {
        return (error as { readonly code: string }).code;
      }
    },
    right: "APP_VERSION",
    wrong: undefined,
  },
];

test.each(BUGS.map((row) => [row.bug, row] as const))("%s", (_bug, { edit, play, right, wrong }) => {
  expect([play(without()), play(without(edit))]).toEqual([right, wrong]);
});
