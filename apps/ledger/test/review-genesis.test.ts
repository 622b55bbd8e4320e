/** A dishonest assembler changes the genesis before any party sees it, so all parties get the same fingerprint. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { runCommandLine } from "../src/cli/program.ts";
import type { LedgerGenesis } from "../src/state-machine/genesis.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const directory = suiteDirectory();
const read = (file: string) => JSON.parse(readFileSync(join(directory, file), "utf8"));
const NAMES = ["acme", "birch", "cobalt", "delta"];

async function ledger(line: string) {
  let text = "";
  const stream = { write: (more: string) => void (text += more) };
  const argv = line.split(" ").map((word) => (word.startsWith("@") ? join(directory, word.slice(1)) : word));
  const { signal } = new AbortController();
  const exit = await runCommandLine(argv, { stdout: stream, stderr: stream, env: {}, signal });
  return { exit, text };
}

const stranger = (name: string) => ({ name, publicKey: read("elm/member.json").adminKey, roles: ["admin" as const] });

function review(change: (genesis: LedgerGenesis) => Partial<LedgerGenesis>) {
  const cluster = read("all/cluster.json");
  const genesis = { ...cluster.genesis, ...change(cluster.genesis) };
  writeFileSync(join(directory, "sent.json"), JSON.stringify({ ...cluster, genesis }));
  return ledger("member review @acme --cluster @sent.json");
}

beforeAll(async () => {
  for (const name of [...NAMES, "elm"]) await ledger(`member new @${name} --host ${name}.example`);
  const members = NAMES.map((name) => `--member @${name}/member.json --grant ${name}=${name}:`);
  await ledger(`init @all ${members.join(" ")} --asset EUR:2:acme --asset CZK:2:acme`);
});

test("the review of an honest file names the approvals and the issuers, without a warning", async () => {
  const { text } = await review(() => ({}));
  expect(text).toMatch(/needs 2 of the 4 admins\nissuer of EUR +"acme" \w{64} \(yours\)/);
  expect(text).toMatch(/^grant +"birch" may open 1000000 accounts under birch:$/m);
  expect(text).not.toContain("WARNING");
});

test("a party does not join a ledger whose grants would not be in force", async () => {
  writeFileSync(join(directory, "low.json"), JSON.stringify({ ...read("all/cluster.json"), appVersion: 3 }));
  const refused = { exit: 3, text: expect.stringContaining("would not be in force") };
  expect(await ledger("member review @acme --cluster @low.json")).toEqual(refused);
});

test("a party is warned of missing grants, and does not join if they list a stranger's key for it", async () => {
  expect((await review(() => ({ parties: undefined }))).text).toMatch(/WARNING +there are no grants/);
  const { publicKey } = stranger("acme");
  const widened = await review(({ parties = [] }) => ({
    parties: parties.map((party, i) => (i === 0 ? { ...party, keys: [...party.keys, publicKey] } : party)),
  }));
  expect(widened).toEqual({ exit: 3, text: expect.stringContaining("exactly the keys of your member.json") });
});

test.each([
  ["instead of", 1],
  ["beside", 0],
])("a party does not join if a stranger has its name %s its own key", async (_, dropped) => {
  const refused = { exit: 3, text: expect.stringContaining('must give the name "acme" to your key') };
  expect(await review(({ members }) => ({ members: [...members.slice(dropped), stranger("acme")] }))).toEqual(refused);
  const { fingerprint } = JSON.parse((await ledger("member review @birch --cluster @sent.json --json")).text);
  expect(await ledger(`member join @acme --cluster @sent.json --fingerprint ${fingerprint}`)).toEqual(refused);
  expect(existsSync(join(directory, "acme/replica.json"))).toBe(false);
});

test("a founder is warned of the issuer when it reviews and when it joins", async () => {
  const { fingerprint } = JSON.parse((await ledger("member review @delta --cluster @all/cluster.json --json")).text);
  for (const command of ["review", `join --fingerprint ${fingerprint}`]) {
    const { text } = await ledger(`member ${command} @delta --cluster @all/cluster.json`);
    expect(text).toMatch(/^warning: the issuer "acme" .* alone can create any amount of EUR, CZK/m);
    expect(text).toMatch(/^note: any 2 of the 4 admins can take/m);
  }
});

test("a party does not join a ledger that could never leave rules 2", async () => {
  expect(await review(() => ({ ledger: 2, parties: undefined, strict: undefined }))).toEqual({
    exit: 3,
    text: expect.stringContaining("names rules 2"),
  });
});

test("the review warns if one party could approve admin operations alone", async () => {
  expect((await review(() => ({ approvals: undefined }))).text).toMatch(/WARNING .* approve any admin operation/);
  const { text } = await review(({ members }) => ({ members: [...members, stranger("audit")] }));
  expect(text).toMatch(/WARNING +there are more admins than replicas/);
});
