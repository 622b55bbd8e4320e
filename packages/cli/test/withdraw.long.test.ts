/** Plans expire and can be withdrawn, with real replicas and the real commands. */
import { readFileSync, writeFileSync } from "node:fs";
import { changeTo, signChange, withExpiry, type AppClient } from "@narses/client";
import { afterEach, expect, test } from "vitest";
import { readPlan, writePlan } from "../../admin/src/change/plan-file.ts";
import { keyOf } from "../src/change/signer-key.ts";
import { withConnection } from "../src/connection.ts";
import { EXIT } from "../src/failure.ts";
import { Site } from "./site.ts";

const DAY_MS = 86_400_000;
let site: Site;
afterEach(() => site.close());

async function planned(
  name: string,
  signers: readonly number[],
  flags = "",
): Promise<Readonly<Record<string, unknown>>> {
  const plan = await site.ok(`cluster plan @${name} --dir @old${flags}`);
  for (const id of signers) await site.ok(`cluster sign @${name} --home @old/replica-${id}`);
  return plan;
}

test.each(["open", "listed"] as const)(
  "a plan cannot be applied once too few signatures remain: clients %s",
  async (clients) => {
    site = new Site();
    await site.createCluster({ clients });
    await planned("plan", [0, 1, 2, 3]);
    const directory = clients === "open" ? "" : " --dir @old";
    await site.expectOutput(
      `cluster withdraw @plan --home @old/replica-0${directory}`,
      0,
      /CAN STILL BE APPLIED until 1 more/,
    );
    await site.expectOutput(
      "cluster withdraw @plan --key @old/admin.key --dir @old",
      EXIT.setup,
      /does not approve changes/,
    );
    expect(await site.ok("cluster withdraw @plan --key @old/replica-1/replica.key --dir @old")).toMatchObject({
      applicable: false,
    });
    await site.expectOutput("cluster apply @plan --dir @old", EXIT.refused, /leaves 2 of the 3 signatures/);
    await site.change("old", "--expires 1h");
    await site.expectOutput(
      "cluster withdraw @plan --home @old/replica-2 --dir @old",
      EXIT.refused,
      /has already been applied/,
    );
    await site.ok("verify chain --dir @old --app @app.mjs");
  },
  120_000,
);

test("a plan expires after a week by default, and its file cannot be made to last longer", async () => {
  site = new Site();
  await site.createCluster();
  const { expires } = await planned("plan", [0, 1, 2]);
  expect(Math.round((Date.parse(String(expires)) - Date.now()) / DAY_MS)).toBe(7);
  const json = JSON.parse(readFileSync(site.path("plan"), "utf8")) as object;
  for (const altered of [undefined, "2999-01-01T00:00:00.000Z"]) {
    writeFileSync(site.path("altered"), JSON.stringify({ ...json, expires: altered }));
    await site.expectOutput("cluster apply @altered --dir @old", EXIT.refused, /0 of the 3 signatures/);
  }

  const [plan] = await readPlan(site.path("plan"));
  let change = withExpiry(changeTo(plan.next), Date.now() - DAY_MS);
  for (const id of [0, 1, 2])
    change = signChange(plan.clusterId, change, await keyOf({ home: site.path(`old/replica-${id}`), timeout: 1 }));
  writePlan(site.path("expired"), [{ ...plan, change }]);
  await site.expectOutput("cluster sign @expired --home @old/replica-3", EXIT.refused, /expired at/);
  await site.expectOutput("cluster apply @expired --dir @old", EXIT.refused, /expired at/);
  const direct = withConnection({ dir: site.path("old"), timeout: 60 }, {}, ({ client }) =>
    (client as AppClient).change(change),
  );
  await expect(direct).rejects.toMatchObject({ data: { code: "CHANGE_EXPIRED" } });

  await planned("lasting", [0, 1, 2], " --expires never");
  expect(Object.keys(JSON.parse(readFileSync(site.path("lasting"), "utf8")) as object)).toEqual([
    "clusterId",
    "next",
    "signatures",
    "trial",
  ]);
  await site.ok("cluster apply @lasting --dir @old");
}, 120_000);
