/** A state whose pages were split must keep opening, and its snapshot and proof must keep verifying. */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { hasher } from "@narses/crypto";
import { openStateStore, scrubPages } from "@narses/storage";
import { expect, onTestFinished, test } from "vitest";
import { Site } from "../../packages/cli/test/site.ts";
import { LevelBackend, openStateDatabase } from "../../packages/storage/src/state/level-backend.ts";
import { eventually } from "../support/wait.ts";
import { rules } from "./rules.ts";

test("the sample split-pages-1 opens at its checkpoint, and reaches the same head again", async () => {
  const site = new Site();
  onTestFinished(() => site.close());
  const archive = fileURLToPath(new URL("split-pages-1.tar.gz", import.meta.url));
  expect(spawnSync("tar", ["xzf", archive, "-C", site.root]).status).toBe(0);
  const directory = site.path("cluster/replica-0/data/state");

  const backend = new LevelBackend(await openStateDatabase({ directory }));
  const undone: unknown[] = [];
  for await (const [id] of backend.undoPages()) undone.push(typeof id);
  await backend.close();
  expect(undone).toContain("string");
  const state = await openStateStore({ directory, hasher });
  expect([state.durableSeq, state.splitShare?.()]).toEqual([256, 1]);
  for await (const bytes of scrubPages(state)) expect(bytes).toBeGreaterThan(0);
  await state.close();

  expect(await site.ok("snapshot verify @state.snapshot --dir @cluster")).toMatchObject({
    stateRoot: "067fa6a6e470b989c0dab24232e980e2bc0c95e5bdfb1e1b7c92eca7a5d7624d",
  });
  expect(await site.ok("verify state @large.proof --dir @cluster")).toMatchObject({ value: "0".repeat(9_000) });

  site.configure("cluster/replica-0", { listen: [`/ip4/127.0.0.1/tcp/${String(await site.port())}`] });
  await site.start("cluster", { app: rules });
  // As `make-split-pages.ts` printed it.
  const head = { seq: 266, block: "380807cb868dc885a5049f84bd3a105af53218cd70b9fe6926a1a58956db84a4" };
  await eventually(() => expect(site.replicas[0]?.status().head).toMatchObject(head));
});
