/** The reports that the demo's Reset has cleared stay away when the same replica lies again. */
import { expect, test } from "vitest";
import { reportsAgainst, sinceReset } from "../src/demo/cleared-reports.ts";
import type { DemoReplica } from "../src/gateway/api.ts";

const reported = (names: readonly string[], rejected: number, distrusted: number) => ({
  evidence: names.map((name) => ({ name, heldBy: [0] })),
  distrust: distrusted === 0 ? [] : [{ replica: 1, code: "RESULT_DIFFERS", count: distrusted }],
  replicas: [
    {
      replica: 0,
      rejections:
        rejected === 0 ? [] : [{ from: 1, message: "state", code: "STATE_INVALID", detail: "", count: rejected }],
    },
  ],
});
const statesWith = (liar: Partial<DemoReplica>): readonly DemoReplica[] =>
  [0, 1].map((replica) => ({ replica, state: "running", cutOff: false, ...(replica === 1 && liar) }));

const OLD = reported(["replica-1-old"], 3, 5);
const NONE = reported([], 0, 0);

test("only what is reported after a reset is shown", () => {
  expect(sinceReset(OLD, statesWith({}))).toEqual(OLD);
  expect(sinceReset(OLD, statesWith({ pardoned: true }))).toEqual(NONE);
  const lyingAgain = statesWith({ pardoned: false, cleared: reportsAgainst(1, OLD) });
  expect(sinceReset(OLD, lyingAgain)).toEqual(NONE);
  const later = reported(["replica-1-old", "replica-1-new"], 4, 7);
  expect(sinceReset(later, lyingAgain)).toEqual(reported(["replica-1-new"], 1, 2));
});
