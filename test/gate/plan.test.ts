/** Plays several gates in a row on a small invented repository, with a counted clock. */
import { expect, test } from "vitest";
import { treeOf } from "./checkout.ts";
import type { Check } from "./checks.ts";
import type { Options } from "./options.ts";
import { planOf, SELECTED_SECONDS_MAX, type Job } from "./plan.ts";
import { runPlan } from "./pool.ts";
import { Runs } from "./record.ts";

const namesOf = (jobs: readonly Job[]) => jobs.map(({ check }) => check.name).sort();
const ALL = { seed: 1 };

/** Each check but the core is concerned by the source of its name. */
class Repository {
  readonly files = new Map([["page.md", ""]]);
  readonly checks: Check[] = [{ name: "core", command: ["true"], isCore: true }];
  readonly #seconds: Readonly<Record<string, number>>;
  record = "";
  failing = "";
  #clock = 0;

  constructor(seconds: Readonly<Record<string, number>>) {
    this.#seconds = seconds;
    for (const name of Object.keys(seconds)) {
      this.files.set(`${name}.ts`, "");
      this.checks.push({ name, command: ["true"], when: [`${name}.ts`] });
    }
  }

  static async passed(seconds: Readonly<Record<string, number>>) {
    const repository = new Repository(seconds);
    await repository.gate(0, ALL);
    return repository;
  }

  edit(...paths: readonly string[]) {
    for (const path of paths) this.files.set(path, `${this.files.get(path)}.`);
  }

  plan(options: Options = {}) {
    return planOf({ checks: this.checks, risks: [], tree: treeOf(this.files), runs: new Runs(this.record) }, options);
  }

  /** Runs a gate with one slot, and returns the checks in their order. */
  async gate(budget: number, options: Options = {}, slowness = 1) {
    const plan = this.plan(options);
    const runs = new Runs(this.record);
    const ran: string[] = [];
    const end = this.#clock + budget;
    const run = async ({ check: { name }, inputs }: Job) => {
      const seconds = (this.#seconds[name] ?? 10) * slowness;
      this.#clock += seconds;
      ran.push(name);
      const date = `${new Date(this.#clock * 1_000).toISOString().slice(0, 19)}Z`;
      if (name === this.failing) runs.failed(name);
      else runs.passed({ check: name, size: plan.size, commit: "abc", date, seconds }, inputs);
      return seconds;
    };
    await runPlan(plan, { slots: 1, secondsLeft: () => end - this.#clock, run });
    this.record = runs.text(new Set(this.checks.map(({ name }) => name)));
    return ran;
  }
}

const FOUR = { a: 10, b: 10, c: 10, d: 10 };

test("every change counts until its checks have passed", async () => {
  const repository = await Repository.passed(FOUR);
  expect(repository.plan().selected).toEqual([]);
  repository.edit("c.ts");
  repository.edit("d.ts", "page.md");
  expect(namesOf(repository.plan().selected)).toEqual(["c", "d"]);
  repository.failing = "c";
  await repository.gate(0);
  expect(namesOf(repository.plan().selected)).toEqual(["c"]);
});

test("a check that fails in the queue is due, although nothing has changed", async () => {
  const repository = await Repository.passed(FOUR);
  repository.failing = "c";
  await repository.gate(1_000);
  expect(namesOf(repository.plan().selected)).toEqual(["c"]);
});

test("--since selects by its own change", async () => {
  const repository = await Repository.passed(FOUR);
  expect(namesOf(repository.plan({ change: { base: "abc", paths: ["b.ts"] } }).selected)).toEqual(["b"]);
});

test.each([
  ["missing", () => ""],
  ["damaged", (record: string) => record.replaceAll("\t", " ")],
  ["stale", (record: string) => record.replaceAll(/\t[0-9a-f]{12}\t/g, "\t000000000000\t")],
])("a %s record makes every check due, and keeps the core", async (_name, spoil) => {
  const repository = await Repository.passed(FOUR);
  repository.record = spoil(repository.record);
  expect((await repository.gate(0)).sort()).toEqual(["a", "b", "c", "core", "d"]);
});

test("a merge of two records keeps the later pass of each check", async () => {
  const repository = await Repository.passed(FOUR);
  const earlier = repository.record;
  repository.edit("a.ts");
  await repository.gate(0);
  for (const merged of [earlier + repository.record, repository.record + earlier]) {
    repository.record = merged;
    expect(repository.plan().selected).toEqual([]);
  }
});

test("the remaining time goes to the checks that have waited longest", async () => {
  const repository = await Repository.passed(FOUR);
  expect(await repository.gate(30)).toEqual(["core", "a", "b"]);
  expect(await repository.gate(30)).toEqual(["core", "c", "d"]);
});

test("a slower machine starts fewer checks of the queue", async () => {
  const repository = await Repository.passed(FOUR);
  expect(await repository.gate(55, {}, 2)).toEqual(["core", "a"]);
});

test("no check is forgotten, even if it never fits and changes take all the time", async () => {
  const repository = await Repository.passed({ ...FOUR, huge: 5_000 });
  const ran = new Set<string>();
  for (let run = 0; run < 4; run++) {
    repository.edit("a.ts");
    for (const name of await repository.gate(0)) ran.add(name);
  }
  expect([...ran].sort()).toEqual(["a", "b", "c", "core", "d", "huge"]);
});

test("what a large change leaves over runs first in the next gate", async () => {
  const half = SELECTED_SECONDS_MAX / 2;
  const repository = await Repository.passed({ a: half, b: half, c: half, d: half });
  repository.edit("a.ts", "b.ts", "c.ts", "d.ts");
  expect(namesOf(repository.plan().postponed)).toEqual(["d"]);
  expect((await repository.gate(0)).sort()).toEqual(["a", "b", "c", "core"]);
  repository.edit("a.ts", "b.ts", "c.ts");
  expect(namesOf(repository.plan().selected)).toContain("d");
});

test("--all is needed again after any change of code, but not after one of prose", async () => {
  const repository = await Repository.passed(FOUR);
  repository.edit("page.md");
  expect(repository.plan(ALL).selected).toEqual([]);
  expect(repository.plan({ ...ALL, isFresh: true }).selected).toHaveLength(4);
  repository.edit("a.ts");
  await repository.gate(1_000);
  expect(repository.plan(ALL).selected).toHaveLength(4);
});

test("--all repeats only the mended check after a change of a long test, and none after new figures", async () => {
  const repository = new Repository(FOUR);
  const name = "e.long.test.ts";
  repository.files.set(name, "").set("bench/figures.json", "").set("helper.ts", "");
  repository.checks.push({ name, command: ["true"], tests: [name] });
  await repository.gate(0, ALL);
  repository.edit(name, "bench/figures.json");
  expect(namesOf(repository.plan(ALL).selected)).toEqual([name]);
  repository.edit("helper.ts");
  expect(repository.plan(ALL).selected).toHaveLength(5);
});

test("the checks of the stored ports never run at once, and all of them run", async () => {
  const { checks, files } = new Repository(FOUR);
  const locking = checks.map((check) => ({ ...check, hasStoredPorts: check.name !== "core" }));
  const plan = planOf({ checks: locking, risks: [], tree: treeOf(files), runs: new Runs() }, {});
  const steps: string[] = [];
  const run = async ({ check }: Job) => {
    if (check.hasStoredPorts) steps.push("take");
    await Promise.resolve();
    if (check.hasStoredPorts) steps.push("release");
    return 1;
  };
  await runPlan(plan, { slots: 3, secondsLeft: () => 0, run });
  expect(steps).toEqual(Array(4).fill(["take", "release"]).flat());
});
