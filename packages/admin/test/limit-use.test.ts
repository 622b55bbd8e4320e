/** Tests what `status` makes of the replicas' reports about their limits. */
import { expect, test } from "vitest";
import { limitsIn, limitsText, limitWarnings } from "../src/cluster/limit-use.ts";
import type { ReplicaReport, ReplicaState } from "../src/cluster/replica-report.ts";

const reports = (...lists: readonly ReplicaState["limits"][]): readonly ReplicaReport[] =>
  lists.map((limits, replica) => ({ replica, status: { limits } as ReplicaState, problem: undefined }));
const slots = (used: number) => ({ name: "slots", used, max: 1_000 });

test("one faulty replica can neither raise the use of a limit, hide it, nor invent a limit", () => {
  const invented = { name: "invented", used: 9, max: 10 };
  const raising = [slots(999), slots(998), invented, invented];
  expect(limitsIn(reports(raising, [slots(20)], [slots(19)], [slots(20)]), { f: 1 })).toEqual([slots(20)]);
  expect(limitsIn(reports([slots(0)], [slots(600)], undefined, [slots(601)]), { f: 1 })).toEqual([slots(600)]);
});

test("every limit has its share, and a warning from one half on", () => {
  const limits = [slots(499), { name: "plan-bytes", used: 500, max: 1_000 }, { name: "keys", used: 1, max: 101 }];
  expect(limitsText(limits)).toBe("limits used: slots 49%, plan-bytes 50%, keys under 1%");
  expect(limitWarnings(limits)).toEqual([expect.stringMatching(/500 of its 1000 plan-bytes.*bundleBytesMax/)]);
});
