/** Runs the manual's example of paging from its rules file, on a replica and a mirror. */
import { readFileSync } from "node:fs";
import { createCluster, follow, type LiveAnswer } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { Site } from "../../packages/cli/test/site.ts";
import { project } from "../../packages/rules/test/project.ts";
import { Random } from "../../packages/simulator/src/base/random.ts";
import { linkZod } from "../support/rules-project.ts";
import { eventually } from "../support/wait.ts";
import { examplesOf } from "./examples.ts";
import { root } from "./pages.ts";

const PAGE = "apps/docs/build/tables.md";
const PAGE_ROWS = 20;

type Rows = readonly { readonly id: string; readonly cursor: string }[];
const idsOf = (rows: unknown) => (rows as Rows | undefined)?.map(({ id }) => id) ?? ["no answer"];

const example = (part: string): string =>
  examplesOf(PAGE, readFileSync(root + PAGE, "utf8")).find(({ code }) => code.includes(part))?.code ?? "";

/** Stores 45 posts, and opens the example's two pages. `scores` is the test's own copy of the table. */
async function openList() {
  const { directory, path, load } = project({ "app.ts": example("const posts"), "more.ts": example("showMore") });
  linkZod(directory);
  const app = await load();
  const site = new Site();
  onTestFinished(() => site.close());
  await createCluster(site.path("old"), {
    replicas: 1,
    port: await site.port(),
    app,
    parameters: { orderedKeys: true },
  });
  await site.start("old", { app });
  const mirror = await follow({ cluster: site.path("old/cluster.json"), app });
  onTestFinished(() => mirror.close());

  const scores = new Map<string, number>();
  async function rate(id: string, score: number | undefined): Promise<void> {
    await mirror.submit(score === undefined ? { type: "remove", id } : { type: "rate", id, score });
    if (score === undefined) scores.delete(id);
    else scores.set(id, score);
  }
  const ranking = () => [...scores].sort(([a, x], [b, y]) => y - x || (a < b ? 1 : -1)).map(([id]) => id);
  await Promise.all(Array.from({ length: 45 }, (_, i) => rate(`p${i}`, i % 15)));

  const boundary = ((await mirror.query({ type: "best" })).result as Rows).at(-1) as Rows[number];
  const { showMore } = (await import(path("more.ts"))) as { showMore: (...parts: unknown[]) => void };
  const pages: string[][] = [];
  showMore(mirror, boundary.cursor, (page: number, { result }: { result: unknown }) => (pages[page] = idsOf(result)));
  return { mirror, scores, rate, ranking, boundary, pages };
}

test.each([1, 2])("two live pages show every row exactly once while rows come and go, with seed %i", async (seed) => {
  const random = new Random(`paging/${seed}`);
  const { scores, rate, ranking, boundary, pages } = await openList();
  const lastScore = scores.get(boundary.id) ?? 0;
  const isPinned = ([id, score]: [string, number]) => score > lastScore || (score === lastScore && id >= boundary.id);
  const sizes = new Set<number>();
  for (let step = 0; step < 120; step++) {
    if (step === 20) await rate(boundary.id, undefined);
    else await rate(`p${random.int(0, 70)}`, random.chance(0.35) ? undefined : random.int(0, 14));
    const size = [...scores].filter(isPinned).length;
    const expected = [ranking().slice(0, size), ranking().slice(size, size + PAGE_ROWS)];
    await eventually(() => expect(pages).toEqual(expected), { pollMs: 2 });
    sizes.add(size);
  }
  expect(Math.min(...sizes)).toBeLessThan(PAGE_ROWS);
  expect(Math.max(...sizes)).toBeGreaterThan(PAGE_ROWS);
});

test("a full live page is refused once a row joins it, and its two halves show all rows", async () => {
  const { mirror, rate, ranking, boundary } = await openList();
  const watch = (ends: object) => {
    const answers: LiveAnswer<unknown>[] = [];
    mirror.live({ type: "best", ...ends }, (answer) => void answers.push(answer));
    return () => answers.at(-1);
  };
  const whole = watch({ throughCursor: boundary.cursor });
  await Promise.all(Array.from({ length: 81 }, (_, i) => rate(`new${i}`, 100 + i)));
  await rate(boundary.id, undefined);
  await eventually(() => expect(idsOf(whole()?.result)).toEqual(ranking().slice(0, 100)));

  // This row lies beyond the hundredth, so only the look for a further key has read its place.
  await rate(boundary.id, Number(boundary.id.slice(1)) % 15);
  await eventually(() => expect(mirror.client.refusalOf(whole()?.error)?.code).toBe("RANGE_TOO_LONG"));
  const splitAt = mirror.client.refusalOf(whole()?.error)?.data["splitAt"];
  const halves = [watch({ throughCursor: splitAt }), watch({ after: splitAt, throughCursor: boundary.cursor })];
  await eventually(() => expect(halves.flatMap((half) => idsOf(half()?.result))).toEqual(ranking().slice(0, 101)));

  await rate(boundary.id, undefined);
  await eventually(() => expect(idsOf(whole()?.result)).toEqual(ranking().slice(0, 100)));
});
