/** Tests what `status` makes of the replicas' reports about a migration. */
import { expect, test } from "vitest";
import { migrationOf, migrationText } from "../src/cluster/migration.ts";
import type { ReplicaState } from "../src/cluster/replica-report.ts";

const of = (...reported: readonly ReplicaState["migration"][]) =>
  migrationOf(
    reported.map((migration, replica) => ({ replica, status: { migration } as ReplicaState, problem: undefined })),
    { f: 1 },
  );
const running = { ran: 5, failed: 0, pending: 1 };
const stopped = { ran: 5, failed: 1, pending: 0 };

test("one faulty replica can invent neither a migration, its end nor a failure, and cannot hide one", () => {
  const lie = { ran: 999, failed: 7, pending: 0 };
  expect(of(lie, undefined, undefined, undefined)).toBeUndefined();
  expect([of(lie, running, running, running), of(lie, running)]).toEqual([running, running]);
  expect(of({ ran: 0, failed: 0, pending: 9 }, stopped, stopped)).toEqual(stopped);
});

test("a migration with a failed timer is never called done", () => {
  const states = [running, stopped, { ...stopped, failed: 0 }].map((one) => migrationText(one).split(":")[0]);
  expect(states).toEqual(["migration under way", "migration stopped", "migration done"]);
});
