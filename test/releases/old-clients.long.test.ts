/** Runs the real client of every release against today's replicas. Each works, or has nothing executed. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { AppClient, NarsesError } from "narses";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { Site } from "../../packages/cli/test/site.ts";
import { eventually } from "../support/wait.ts";
import { hasHistory } from "./history.ts";
import { clientOf, type Open } from "./programs.ts";

const RELEASES = ["0.1", "0.2", "0.3", "0.4", "0.5", "0.6", "0.7"] as const;
type Release = (typeof RELEASES)[number];
const openers = new Map<Release, Open>();

/** Connects every release that can read the founding file, and checks that those are the expected ones. */
async function connectAll(site: Site, profile: Release) {
  const clients: [Release, AppClient][] = [];
  for (const [release, open] of openers) {
    const opening = open(readFileSync(site.path("first.json"), "utf8"));
    if (release < profile) await expect(opening).rejects.toMatchObject({ code: "CONFIG_INVALID" });
    else clients.push([release, await opening]);
  }
  onTestFinished(async () => void (await Promise.all(clients.map(([, client]) => client.close()))));
  return clients;
}

/** Each client submits, and exactly the operations of `oldest` and later releases must execute. */
async function expectServed(site: Site, clients: [Release, AppClient][], oldest: Release) {
  const before = (await site.submit("old", 1)).result as number;
  const attempts = clients.map(async ([release, client]) => {
    if (release >= oldest) return void (await client.submit(0, { timeoutMs: 100_000 }));
    await eventually(async () => {
      const error = await client.submit(0, { timeoutMs: 3_000 }).catch((failure: unknown) => failure);
      expect((error as NarsesError).message, release).toContain(`upgrade it to Narses ${oldest}`);
    });
  });
  await Promise.all(attempts);
  const served = clients.filter(([release]) => release >= oldest).length;
  expect((await site.submit("old", 1)).result).toBe(before + served + 1);
}

const LIMITS = "--set requestTimeoutTicks=7000";
const CLUSTERS: { profile: Release; engine?: "raft"; plans: [flags: string, oldest: Release][] }[] = [
  {
    profile: "0.1",
    plans: [
      [LIMITS, "0.2"],
      ["--upgrade", "0.5"],
    ],
  },
  {
    profile: "0.2",
    plans: [
      [LIMITS, "0.2"],
      ["--set eventsOnce=true", "0.3"],
    ],
  },
  { profile: "0.3", engine: "raft", plans: [["--set workMax=250000", "0.4"]] },
  { profile: "0.4", plans: [["--upgrade", "0.5"]] },
  { profile: "0.5", plans: [[LIMITS, "0.5"]] },
];

describe.runIf(hasHistory())("with the history of the repository", () => {
  const root = mkdtempSync(join(tmpdir(), "narses-releases-"));
  beforeAll(async () => {
    for (const release of RELEASES) openers.set(release, await clientOf(release, join(root, release)));
  }, 900_000);
  afterAll(() => rmSync(root, { recursive: true, force: true }), 300_000);

  test.each(CLUSTERS)(
    "a cluster of profile $profile serves the clients that can read it",
    async ({ profile, engine, plans }) => {
      const site = new Site();
      onTestFinished(() => site.close());
      vi.stubEnv("NARSES_PROFILE", profile);
      await site.createCluster(engine && { engine }).finally(() => vi.unstubAllEnvs());
      const running = await connectAll(site, profile);
      await expectServed(site, running, profile);
      const old = running.filter(([release]) => release < "0.6");
      const { warnings } = await site.ok(`cluster plan @look.plan --dir @old --upgrade ${LIMITS}`);
      expect(String(warnings).match(/\(connected/g)?.length ?? 0).toBe(profile === "0.5" ? 0 : old.length);

      for (const [flags, oldest] of plans) {
        rmSync(site.path("old.plan"), { force: true });
        await site.change("old", flags);
        const late = await connectAll(site, profile);
        const all = [...running, ...late];
        await expectServed(site, all, oldest);
        const behind = all.filter(([release]) => release < oldest).map(([, { id }]) => id);
        await eventually(async () => {
          const seen = (await site.ok("status --dir @old"))["oldClients"] as { client: string; isBehind: boolean }[];
          expect(seen.flatMap(({ client, isBehind }) => (isBehind ? client : [])).sort()).toEqual(behind.sort());
        });
        await Promise.all(late.map(([, client]) => client.close()));
      }
    },
    600_000,
  );
});
