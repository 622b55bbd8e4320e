/** Reaches each behaviour of the executor. */
import { changeTo, configDigestOf, signChange, withPredecessor } from "@narses/client";
import { epoch } from "@narses/core";
import { encodePayload } from "@narses/wire";
import { dated } from "../../../packages/core/src/protocol/idempotency.ts";
import { apply, testCluster } from "../../../packages/execution/test/support/cluster.ts";
import { times, type Script } from "./recorder.ts";

const job = (units: number, bytes = 0) => apply({ type: "job", units, bytes });

export const EXECUTOR_SCRIPTS: readonly Script[] = [
  {
    rows: ["executor.emitsEventsOnce"],
    run({ bundle, order }) {
      const twice = bundle("alice", job(1));
      order(twice);
      order(twice);
    },
  },
  {
    rows: ["executor.takesIdempotencyKeys", "executor.countsIdempotencyKeys", "executor.datesAttempts"],
    run({ bundle, order, time }) {
      const keyed = (key: number, calledMs: number) => ({
        ...job(1),
        idempotency: dated(new Uint8Array(32).fill(key), calledMs),
      });
      order(bundle("alice", keyed(1, time)));
      order(bundle("alice", keyed(1, time - 5_000)));
      order(bundle("alice", keyed(2, time - 3 * 86_400_000)));
    },
  },
  {
    rows: ["executor.sharesWork"],
    run: ({ bundle, order }) => order(bundle("bob", job(249_000), job(249_000)), bundle("alice", job(10_000))),
  },
  {
    rows: ["executor.defersLargeResults", "executor.countsRepeatedResults"],
    run({ bundle, order }) {
      const small = bundle("bob", job(1));
      const large = bundle("carol", job(1, 32_000));
      order(small, large);
      const copies = times(600, () => small);
      order(large, ...copies);
      order(bundle("alice", job(1, 100_000)), ...copies);
    },
  },
  {
    rows: ["executor.reservesRoomForPriority"],
    run({ bundle, order }) {
      const small = bundle("bob", job(1));
      order(small);
      order(bundle("carol", job(249_000)), bundle("alice", job(249_000)));
      order(bundle("alice", job(1, 100_000)), ...times(600, () => small));
    },
  },
  {
    rows: ["executor.refusesPlainly"],
    run: ({ send }) => send("alice", { type: "job", units: times(2_000, () => 0), bytes: 0 }),
  },
];

export const STEP_SCRIPT: Script = {
  rows: ["executor.chainsSteps", "executor.itemisesResults"],
  run({ bundle, order, wait, cluster, clusterId }) {
    const step = withPredecessor(changeTo({ ...cluster, epoch: epoch(1) }), configDigestOf(cluster));
    const signed = testCluster().signingKeys.reduce((change, key) => signChange(clusterId, change, key), step);
    const question = { kind: "query", payload: encodePayload(null) } as const;
    order(bundle("bob", question, question));
    order(bundle("alice", { kind: "change", payload: encodePayload(signed) }));
    wait(1);
  },
};

export const PARTY_SCRIPT: Script = {
  rows: ["executor.namesCallersParty"],
  cluster: { reads: "application", parameters: { admitsByParty: true } },
  run: ({ send }) => send("alice", null),
};

export const TIMER_SCRIPT: Script = {
  rows: ["executor.itemisesResults"],
  run({ send, wait }) {
    send("alice", null);
    wait(10);
    send("bob", null);
  },
};

export const MIGRATION_SCRIPT: Script = {
  rows: ["executor.letsUpgradeSchedule"],
  run({ upgrade, wait }) {
    upgrade(2);
    wait(3);
  },
};
