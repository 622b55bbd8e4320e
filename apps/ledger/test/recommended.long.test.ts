/**
 * Runs the ledger that the manual recommends, with all its options at once, and with every replica in a process of its
 * own. Every gate runs this test, so it does each thing only once or twice.
 */
import { chmodSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { Child } from "../../../test/support/processes.ts";
import { eventually } from "../../../test/support/wait.ts";
import {
  archive,
  as,
  bankCodeOf,
  changeKey,
  dateOf,
  makeHomes,
  prune,
  RECOMMENDED,
  run,
  site,
  statement,
  stop,
} from "./consortium.ts";
import { PARTIES } from "./four-parties.ts";
import { iban, pain001 } from "./pain001-file.ts";

const PROGRAM = fileURLToPath(new URL("../bin/narses-ledger.js", import.meta.url));
const accountOf = (bank: string) => iban(1, bankCodeOf(bank));

afterAll(stop);

async function start(...args: readonly string[]): Promise<Child> {
  const child = new Child(process.execPath, [PROGRAM, ...args]).logOnFailure();
  await child.printed(/^ready/m);
  return child;
}
const startReplica = (bank: string) => start("start", "--home", site.path(bank));

/** Bank a pays a few euros to b, and the others pay ten more to a. Every file is imported twice. */
async function pay(round: number): Promise<void> {
  for (const bank of PARTIES) {
    const [to, amount] = bank === "a" ? ["b", `${round + 1}.00`] : ["a", `${round + 11}.00`];
    const transfers = [{ id: `round-${round}`, to: accountOf(to), amount, text: `Round ${round}` }];
    site.file(`${bank}/${round}.xml`, pain001(accountOf(bank), transfers, dateOf(round - 9)));
    const line = `import @${bank}/${round}.xml`;
    expect(await as(bank, `${line} --receipts @${bank}/${round}.receipts`)).toMatchObject({ applied: 1 });
    expect(await as(bank, line)).toMatchObject({ applied: 0, replayed: 1 });
  }
}

test("four banks pay each order once, through a lost primary, a new key, pruning and a crash of all", async () => {
  await makeHomes(RECOMMENDED);
  const replicas = await Promise.all(PARTIES.map(startReplica));
  for (const bank of PARTIES) {
    await as(bank, `account create ${accountOf(bank)}`);
    await as("a", `issue ${accountOf(bank)} 100.00 EUR --idempotency-key ${bank}`);
  }
  await pay(0);

  const { replicas: reports } = await as("b", "status");
  const primary: number = reports[1].primary;
  await replicas[primary]?.kill();
  await pay(1);
  replicas[primary] = await startReplica(PARTIES[primary] ?? "");

  await archive();
  await changeKey("d", [accountOf("d")]);
  await prune();
  await Promise.all(replicas.map((replica) => replica.kill()));
  await Promise.all(PARTIES.map(startReplica));
  await pay(2);

  // The old key paid this file, in a block that no replica has any more.
  expect(await as("d", "import @d/0.xml")).toMatchObject({ applied: 0, replayed: 1 });
  await run("verify receipt @d/0.receipts --dir @c");
  await archive();
  const lines = await statement("d", `${accountOf("d")} --archive @history`);
  expect(lines.map(([, , , balance]) => balance)).toEqual(["100.00", "89.00", "77.00", "64.00"]);
  await as("c", "audit");

  const withoutTokens = await site.serve("--dir", site.path("c"), "--state", site.path("statements"));
  expect((await fetch(`${withoutTokens}/api/v1/summary`)).status).toBe(401);
  const token = "t".repeat(32);
  const tokens = site.file("gateway.tokens", `reader ${token}\n`);
  chmodSync(tokens, 0o600);
  const member = ["--dir", site.path("b"), "--key", site.path("b/admin.key")];
  const gateway = await start("serve", "--port", "0", ...member, "--tokens", tokens);
  const [url] = /http:\/\/[^/\s]+/.exec(gateway.stdout) ?? [];
  const route = `${url}/api/v1/accounts/${accountOf("a")}`;
  expect((await fetch(route)).status).toBe(401);
  await eventually(async () => {
    const answer = await (await fetch(route, { headers: { authorization: `Bearer ${token}` } })).json();
    expect(answer).toMatchObject({ result: { holdings: [{ balance: "202.00" }] } });
  });
});
