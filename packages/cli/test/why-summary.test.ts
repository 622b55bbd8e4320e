/** The summary of `why` names what is slow, and one lying replica cannot make it blame another. */
import { renderWhy, type WhyReport } from "@narses/runtime";
import { expect, test } from "vitest";
import { whyOf } from "../../runtime/src/diagnostics/why.ts";
import { replicaStatus } from "../../runtime/test/support/status.ts";
import { slowCausesOf } from "../src/cluster/slow-causes.ts";
import { pageOf } from "../src/commands/why.ts";

const idle = whyOf({ status: replicaStatus(), source: "live", clients: [], rejections: [], problems: [] });
const slow = (part: string, replica: number) => ({ part, replica, text: `a measurement of the ${part}` });

function page(reports: readonly Partial<WhyReport>[], f = 1): string {
  const answers = reports.map((report, replica) => ({ replica, report: { ...idle, ...report }, problem: undefined }));
  return pageOf(answers, { needed: 1, slow: slowCausesOf(answers, f), name: "narses", render: renderWhy });
}

const causes = (text: string): readonly string[] => text.split("\n").filter((line) => line.startsWith("Slow:"));

test("the causes come first, and the measurements follow", () => {
  const backup = { slow: [slow("former-primary", 0)] };
  const text = page([{ slow: [slow("disk", 0), slow("link", 3)] }, backup, backup, {}]);
  expect(text.split("\n").slice(0, 3)).toEqual([
    "Slow: the disk of replica 0, according to replica 0.",
    "Slow: the link to replica 3, according to replica 0.",
    "Slow: replica 0 in its terms as the primary, according to replicas 1, 2.",
  ]);
  expect(text).toContain("a measurement of the disk");
});

test("one replica cannot blame another by repeating itself, taking its id or forging a line", () => {
  const parts = ["disk", "execution", "uplink", "primary", "primary", "former-primary", "busy-primary", "backup"];
  const lie = {
    replica: 0,
    headline: "Slow: the disk of replica 0, according to replica 0.",
    findings: ["something"],
    slow: [...parts.map((part) => slow(part, 0)), slow("link", 9)],
  };
  expect(causes(page([{}, {}, {}, lie]))).toEqual([]);
});

test("the leader of a crash-fault cluster is trusted about its followers", () => {
  expect(causes(page([{ slow: [slow("backup", 2)] }, {}, {}], 0))).toEqual([
    "Slow: replica 2, which does not keep up, according to replica 0.",
  ]);
});
