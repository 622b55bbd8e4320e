/** One admin starts each kind of decision, and another completes it by pasting the command of `status` into a shell. */
import { execFileSync } from "node:child_process";
import { afterAll, beforeAll, expect, test } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { as, found, run, site, stop, textOf } from "./consortium.ts";
import { PARTIES } from "./four-parties.ts";

const HOSTILE = `it's "$(echo x)" \`echo y\`;  $HOME \\ * ! # é`;
const keyOf = (bank: string): string => JSON.parse(textOf(`${bank}/member.json`)).adminKey;
const runAs = (bank: string, args: readonly string[]) => site.run(...args, "--dir", site.path(bank));

/** Lets a real shell read the line, and returns the arguments that it passes to the program. */
function argumentsOf(line: string): readonly string[] {
  const printed = execFileSync("sh", ["-c", `printf '%s\\0' ${line}`], { encoding: "utf8" });
  const [program, ...args] = printed.split("\0").slice(0, -1);
  expect(program).toBe("narses-ledger");
  return args;
}

/** Starts a decision as admin a, and returns the command with which its line in b's `status` ends. */
async function propose(line: string, ...more: readonly string[]): Promise<string> {
  const { exit, err } = await runAs("a", [...line.split(" "), ...more, "--json"]);
  expect(exit, err).toBe(4);
  const pattern = new RegExp(`^pending: .* Approval ${JSON.parse(err).error.data.id} .*?: (narses-ledger .*)$`, "m");
  return until(async () => pattern.exec((await runAs("b", ["status"])).out)?.[1]);
}

/** An approval of any other operation would leave the first one pending. */
async function complete(command: string): Promise<void> {
  const { exit, err } = await runAs("b", argumentsOf(command));
  expect(exit, `${command}: ${err}`).toBe(0);
  expect(await as("c", "approvals show")).toMatchObject({ pending: [] });
}

const decide = async (line: string, ...more: readonly string[]) => complete(await propose(line, ...more));

beforeAll(() => found());
afterAll(stop);

test("assets and members", async () => {
  await decide(`asset create CZK --decimals 0 --issuer ${keyOf("c")}`, `--name=${HOSTILE}`);
  expect((await as("c", "asset list")).assets).toContainEqual(expect.objectContaining({ code: "CZK", name: HOSTILE }));
  await decide(`asset issuer CZK ${keyOf("d")}`);
  const { publicKey } = await run("key create @clerk.key");
  await decide(`member set ${publicKey} --role member --role member --name=--help`);
  expect((await as("c", `member show ${publicKey}`)).member).toMatchObject({ name: "--help", roles: ["member"] });
  await decide(`member set ${publicKey}`);
  expect((await as("c", `member show ${publicKey}`)).member).toMatchObject({ roles: [] });
});

test("accounts", async () => {
  await decide(`account create c:shop --owner ${keyOf("c")} --name=--json`);
  await decide("account overdraft c:shop --asset EUR --limit 500.5");
  await decide("account freeze c:shop", `--memo=${HOSTILE.padEnd(500, ".")}`);
  const holdings = [{ overdraft: "500.50" }];
  expect(await as("c", "account show c:shop")).toMatchObject({ name: "--json", frozen: true, holdings });
  await decide("account unfreeze c:shop");
  expect((await as("c", "account show c:shop")).frozen).not.toBe(true);
});

test.each([
  ["is too long", "freeze", "'".repeat(500)],
  ["has invisible characters", "unfreeze", "\u202eit's\u200b'\u00a0%s\u{e0041}"],
])("a command that %s comes from `approvals show`", async (_, verb, memo) => {
  const advice = await propose(`account ${verb} c:shop`, `--memo=${memo}`);
  expect(advice).toBe("narses-ledger approvals show");
  const [command = ""] = /narses-ledger .*/.exec((await runAs("b", argumentsOf(advice))).out) ?? [];
  expect(command).toMatch(/^[ -~]+$/);
  await complete(command);
});

test("grants come from the ledger, and their command survives a summary that is too long", async () => {
  const prefixes = Array.from({ length: 40 }, (_, i) => `--grant d=department-number-${100 + i}-of-d:`);
  await as("a", `grants plan @grants.json ${prefixes.join(" ")}`);
  const plan = JSON.parse(textOf("grants.json"));
  // The account can then pass from one key of this party to another.
  plan.parties[2].keys.push(JSON.parse(textOf("clerk.key")).publicKey);
  const command = await propose("grants approve", site.file("grants.json", JSON.stringify(plan)));
  const fingerprint = command.slice(-64);
  expect((await as("b", `grants show --pending ${fingerprint}`)).parties).toEqual(plan.parties);
  for (const line of [`grants approve --pending ${fingerprint.slice(0, 12)}`, `admins set --pending ${fingerprint}`])
    expect(await as("b", line, 4)).toMatchObject({ code: "APPROVAL_UNKNOWN" });
  for (const line of ["grants approve", `grants approve @grants.json --pending ${fingerprint}`, "admins set"])
    await as("b", line, 2);
  await complete(command);
  expect((await as("c", "grants show")).parties).toMatchObject(plan.parties);
});

test("the owner of an account", async () => {
  const { publicKey } = JSON.parse(textOf("clerk.key"));
  await decide(`member set ${publicKey} --role member`);
  await decide(`account owner c:shop ${publicKey}`);
  expect(await as("c", "account show c:shop")).toMatchObject({ owner: publicKey });
});

test("the admins and the number of approvals", async () => {
  const admins = PARTIES.slice(0, 3);
  await decide("admins set", ...admins.flatMap((bank) => ["--admin", site.path(`${bank}/member.json`)]));
  await decide("approvals set 3");
  expect(await as("c", "approvals show")).toMatchObject({ needed: 3, keys: admins.map(keyOf).sort() });
});
