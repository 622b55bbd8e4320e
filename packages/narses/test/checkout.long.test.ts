/**
 * Commands in a checkout: they start from a bundle, and never from one of sources that have changed since. Tried in a
 * copy, which may be edited.
 */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { beforeAll, expect, test } from "vitest";
import { Child, type Ended } from "../../../test/support/processes.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const root = fileURLToPath(new URL("../../../", import.meta.url));
const copy = suiteDirectory();
const edited = join(copy, "packages/core/src/protocol/quorum.ts");
const cache = join(copy, "node_modules/.cache/narses");

beforeAll(() => {
  const isSource = (path: string): boolean => !/\/(?:dist|test|\.cache)$/.test(path);
  for (const part of ["packages", "apps", "package.json"])
    cpSync(join(root, part), join(copy, part), { recursive: true, verbatimSymlinks: true, filter: isSource });
  mkdirSync(join(copy, "node_modules"));
  for (const name of readdirSync(join(root, "node_modules")))
    if (name !== ".cache") symlinkSync(join(root, "node_modules", name), join(copy, "node_modules", name));
});

function run(bin: string, ...args: readonly string[]): Promise<Ended> {
  return new Child(process.execPath, [join(copy, bin), ...args], { cwd: copy }).ended();
}

const sim = (): Promise<Ended> =>
  run(
    "packages/simulator/bin/narses-sim.js",
    "1",
    "--n",
    "4",
    "--faults",
    "none",
    "--chaos",
    "50",
    "--depth",
    "engine",
  );
const bundles = (): readonly string[] => readdirSync(cache).filter((name) => /^[0-9a-f]{16}$/.test(name));

test("programs started at once share the sources' bundle, a saved file makes another, a mistake is named by file and line", async () => {
  const first = await Promise.all([
    run("apps/ledger/bin/narses-ledger.js", "--version"),
    run("apps/ledger/bin/narses-ledger.js", "--help"),
    sim(),
  ]);
  expect(first.map(({ status, stderr }) => [status, stderr])).toEqual([
    [0, ""],
    [0, ""],
    [0, ""],
  ]);
  const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { readonly version: string };
  expect(first[0].stdout).toBe(`${version}\n`);
  const again = await sim();
  expect(again.stdout).toBe(first[2].stdout);
  const texts = bundles().flatMap((name) =>
    readdirSync(join(cache, name)).map((file) => readFileSync(join(cache, name, file), "utf8")),
  );
  expect(
    [...new Set(texts.flatMap((text) => text.match(/zod\/v4\/locales\/(?!index)[\w-]+/g) ?? []))],
    "every command would load them",
  ).toEqual(["zod/v4/locales/en"]);

  const original = readFileSync(edited, "utf8");
  const before = bundles();
  writeFileSync(
    edited,
    `${original}\nprocess.stderr.write("changed\\n");\n`.replace(
      "process",
      "(globalThis as never as { process: { stderr: { write(text: string): void } } }).process",
    ),
  );
  expect(await run("apps/ledger/bin/narses-ledger.js", "--version")).toMatchObject({ status: 0, stderr: "changed\n" });

  writeFileSync(edited, `${original}\nconst = 1;\n`);
  const broken = await run("apps/ledger/bin/narses-ledger.js", "--version");
  expect(broken).toMatchObject({ status: 1, stdout: "" });
  expect(broken.stderr).toMatch(/^cannot bundle the sources[^]*packages\/core\/src\/protocol\/quorum\.ts:\d+:\d+/);

  writeFileSync(edited, original);
  expect(await run("apps/ledger/bin/narses-ledger.js", "--version")).toMatchObject({ status: 0, stderr: "" });
  expect(bundles().filter((name) => before.includes(name))).toEqual([]); // nobody runs from them any more
  expect(existsSync(join(cache, "stamp.json"))).toBe(true);
}, 600_000);
