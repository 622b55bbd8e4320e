/** Follows the manual's page on users with the packed tarball, a real OpenID provider and real browsers. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import {
  clusterIdOf,
  connect,
  connectGateway,
  Epochs,
  fromHex,
  generateSeed,
  loadCluster,
  loadKeyFile,
  parseClusterFile,
  signingKeyFromSeed,
  toHex,
  type AsyncSigningKey,
} from "narses";
import { signConsent } from "narses/register";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { openingText, type Settings } from "../../apps/docs/examples/users/messages.ts";
import { open } from "../../apps/docs/examples/users/seal.ts";
import { findChromium, launchChromium } from "../browser/chromium.ts";
import { Follower, type Edit, type Shell } from "../docs/follower.ts";
import { Project } from "../package/project.ts";
import { packedTarball } from "../package/tarball.ts";
import { reservePorts } from "../support/ports.ts";
import { hasPrograms } from "../support/programs.ts";
import { eventually } from "../support/wait.ts";
import { firefoxTab, type Tab } from "./browsers.ts";

const PAGE = fileURLToPath(new URL("../../apps/docs/build/users.md", import.meta.url));
const COMPANIES = ["acme", "birch", "cobalt", "delta"];
const MARKUP = "<img src=x onerror=alert(1)> & <b>bold</b>";
const SECRET = "the premium is 12,000";
const ENDED = "Your login has ended.";

let reader: Follower;
let chromium: Browser;

const local = (port: number): string => `http://127.0.0.1:${port}`;
/** Puts another company's name in the first places where a command has Acme's. */
const named = (company: string, times: number): Edit[] => Array<Edit>(times).fill(["acme", company]);
const port = (from: number, to: number): Edit => [`--port ${from}`, `--port ${to}`];
const address = (from: number, to: number): Edit => [local(from), local(to)];

function shows(tab: Tab, selector: string, ...texts: string[]): Promise<void> {
  const expression = `JSON.stringify([...document.querySelectorAll("${selector}")].map((found) => found.textContent))`;
  return eventually(async () => expect(JSON.parse(String(await tab.evaluate(expression)))).toEqual(texts));
}

/** Waits for a visible button, fills in its form and presses it. The press may leave the page, so it comes last. */
async function press(tab: Tab, label: string, text = ""): Promise<void> {
  const expression = `(() => {
    const button = [...document.querySelectorAll("button")].find((found) => found.textContent === "${label}");
    if (!button?.checkVisibility()) return document.body.innerText;
    if (button.form) button.form.elements[0].value = ${JSON.stringify(text)};
    setTimeout(() => button.click());
    return "pressed ${label}";
  })()`;
  await eventually(async () => expect(await tab.evaluate(expression)).toBe(`pressed ${label}`));
}

/** Each device has its own storage. */
async function newDevice(url: string): Promise<Page> {
  const page = await chromium.newPage();
  await page.goto(url);
  return page;
}

const answerProvider = (tab: Tab, name: string): Promise<void> => press(tab, "Continue", name);
const write = (tab: Tab, text: string): Promise<void> => press(tab, "Write", text);

async function logIn<Own extends Tab>(tab: Own, name: string, company = "acme"): Promise<Own> {
  await press(tab, "Log in");
  await answerProvider(tab, name);
  await shows(tab, "[role=status]", `You are ${name} of ${company}.`);
  return tab;
}

/** Signs with the page's key, as whoever finds the device can. */
async function keyOf(page: Page): Promise<AsyncSigningKey> {
  const stored = `new Promise((resolve) => {
    indexedDB.open("users").onsuccess = ({ target }) =>
      (target.result.transaction("keys").objectStore("keys").get("current").onsuccess = (e) => resolve(e.target.result));
  })`;
  return {
    publicKey: fromHex(await page.evaluate<string>(`${stored}.then((key) => key.publicKey)`)),
    async sign(message) {
      const signing = `(key) => crypto.subtle.sign("Ed25519", key.privateKey, new Uint8Array([${message.join()}]))`;
      return new Uint8Array(
        await page.evaluate<number[]>(`${stored}.then(${signing}).then((b) => [...new Uint8Array(b)])`),
      );
    },
  };
}

const clusterOf = (company: string) => loadCluster(join(reader.directory, company, "cluster.json"));

async function expectNoData(page: Page, gateways: readonly string[]): Promise<void> {
  await shows(page, "[role=status]", ENDED);
  await shows(page, "li");
  await page.reload();
  await shows(page, "[role=status]", ENDED);
  await shows(page, "li");
  const options = { cluster: await clusterOf("acme"), key: await keyOf(page) };
  const denied = { code: "ACCESS_DENIED" };
  for (const url of gateways) {
    const client = await connectGateway({ ...options, url });
    try {
      // Another company's gateway may be a block behind.
      await eventually(() => expect(client.query({ type: "notes" })).rejects.toMatchObject(denied));
      await expect(client.submit({ type: "write", text: "late" })).rejects.toMatchObject(denied);
      await expect(client.events({ from: 1 }).next()).rejects.toMatchObject(denied);
    } finally {
      client.close();
    }
  }
  const askReplicas = async (): Promise<unknown> => {
    await using client = await connect(options);
    return await client.query({ type: "notes" });
  };
  await expect(askReplicas()).rejects.toMatchObject(denied);
}

async function found(): Promise<void> {
  const ports = await reservePorts(4);
  const each = (act: (company: string, id: number) => Promise<unknown>) => Promise.all(COMPANIES.map(act));
  await each(async (company, id) => {
    await reader.follow("member new", ["acme.example:7100", `127.0.0.1:${ports[id]}`], ["acme", company]).ends();
    await reader.follow("new-party.ts", ...named(company, 2)).ends();
    await reader.shell(`cp ${company}/member.json ${company}.json`).ends();
  });
  for (const command of ["narses build", "paste", "narses init"]) await reader.follow(command).ends();
  const [, fingerprint = ""] = /--fingerprint (\S+)/.exec(await reader.follow("member review").ends()) ?? [];
  await each(async (company) => {
    await reader.follow("check-party.ts", ["acme", company]).ends();
    await reader.follow("member join", ["acme", company], ["FINGERPRINT", fingerprint]).ends();
    await reader.follow("narses start", ["acme", company]).prints(/^ready/m);
  });
}

async function ready(shell: Shell): Promise<Shell> {
  await shell.prints(/^ready/m);
  return shell;
}

async function startSite(company: string) {
  const [web = 0, gateway = 0, issuer = 0] = await reservePorts(3);
  const startGateway = (...edits: Edit[]) =>
    ready(reader.follow("narses serve", ...named(company, 2), port(7070, gateway), address(3000, web), ...edits));
  const addresses = [port(3000, web), address(7070, gateway), address(4000, issuer)];
  const startLogin = (...edits: Edit[]) => ready(reader.follow("server.ts", ["acme", company], ...addresses, ...edits));
  const [gatewayShell] = await Promise.all([
    startGateway(),
    ready(reader.follow("provider.ts", ["acme", company], port(4000, issuer), address(3000, web))),
  ]);
  const loginShell = await startLogin();
  return { url: local(web), gateway: local(gateway), gatewayShell, loginShell, startGateway, startLogin };
}

const post = (url: string, body: object): Promise<Response> =>
  fetch(url, { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) });

/** A stranger begins a login with their own key, and Alice follows the link and logs in at the provider. */
async function expectNoForgedLogin(url: string): Promise<void> {
  const key = signingKeyFromSeed(generateSeed());
  const begun = (await (await post(`${url}/login`, { key: toHex(key.publicKey) })).json()) as Record<string, string>;
  const victim = await newDevice(String(begun["url"]));
  const requests: string[] = [];
  victim.on("request", (request) => requests.push(request.url()));
  await answerProvider(victim, "alice");
  await shows(victim, "[role=alert]", "This browser did not begin that login.");
  expect(requests).not.toContain(`${url}/enrol`);

  // Even a code that has leaked enrols only the key for which the login began.
  const { search } = new URL(requests.find((request) => request.includes("code=")) ?? "");
  const { party, sponsor, time } = (await (await fetch(`${url}/settings`)).json()) as Settings;
  const other = signingKeyFromSeed(generateSeed());
  const [attempt, until] = [String(begun["attempt"]), time + 300_000];
  const clusterId = clusterIdOf(await clusterOf("acme"));
  const consent = await signConsent(other, { clusterId, party, sponsor, purpose: attempt, until });
  expect((await post(`${url}/enrol`, { attempt, search, consent })).status).toBe(400);
}

/** Returns all texts and byte strings within a value. */
function leavesOf(value: unknown): Buffer[] {
  if (typeof value === "string" || value instanceof Uint8Array) return [Buffer.from(value)];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(leavesOf) : [];
}

/** Reads every block and the whole state with a company's reader key. */
async function readAsOperator(company: string) {
  const key = signingKeyFromSeed(loadKeyFile(join(reader.directory, `${company}-gateway.key`)).seed);
  await using client = await connect({ cluster: await clusterOf(company), key });
  const { seq } = await client.query({ type: "notes" });
  const blocks = await Array.fromAsync(client.blocks({ from: 1, to: seq }));
  const { entries } = await client.readRange({ limit: 200 });
  expect(entries.length).toBeLessThan(200);
  const identities = [readFileSync(join(reader.directory, `${company}.age`), "utf8").trim()];
  return { blocks, entries, identities };
}

/** Asks a login server to open a note, and returns the HTTP status. */
async function askToOpen(url: string, row: string, signer: AsyncSigningKey, claimed = signer): Promise<number> {
  const { sponsor, time } = (await (await fetch(`${url}/settings`)).json()) as Settings;
  const until = time + 60_000;
  const signature = toHex(new Uint8Array(await signer.sign(openingText(sponsor, row, until))));
  return (await post(`${url}/open`, { row, reader: toHex(claimed.publicKey), until, signature })).status;
}

describe.runIf(hasPrograms("chromium", "firefox-esr"))("the example with logins", () => {
  const project = new Project();

  beforeAll(async () => {
    reader = new Follower([PAGE], project.directory);
    reader.prelude = "export CLIENT_SECRET=secret-of-this-test";
    await reader.follow("mkdir notes").ends();
    reader.directory = join(project.directory, "notes");
    await reader.follow("npm init").ends();
    await reader.follow("npm install", ["/path/to/narses-VERSION.tgz", await packedTarball()]).ends();
    await reader.follow("cp node_modules").ends();
    chromium = await launchChromium(findChromium() ?? "");
  });
  afterEach(() => reader.stopAll());
  afterAll(async () => {
    await chromium?.close();
    project.dispose();
  });

  test("runs under `narses dev`, also after a save", async () => {
    const [web = 0, , gateway = 0] = await reservePorts(3);
    const dev = reader.follow("narses dev", port(7070, gateway), address(3000, web));
    await Promise.all([
      dev.prints(/log in /),
      ready(reader.follow("node dev.ts", port(3000, web), address(7070, gateway))),
    ]);
    const page = await logIn(await newDevice(local(web)), "dora");
    await write(page, "hello");
    await shows(page, "li", "dora of acme: hello");
    dev.process.stdin.write('.key alice\n{"type": "removeUser", "name": "dora"}\n');
    await shows(page, "[role=status]", ENDED);

    await reader.shell("echo 'export const saved = true;' >> app.ts").ends();
    await dev.prints(/replayed/);
    await page.reload();
    await logIn(page, "emil");
    await page.close();
  });

  test("hides a note that two of four companies share from the operator of a third", async () => {
    // Each founding needs a folder of its own, and shares the installed packages.
    const notes = reader.directory;
    await reader.shell("mkdir sealed && cp *.ts index.html package.json sealed && ln -s ../node_modules sealed").ends();
    reader.directory = join(notes, "sealed");
    onTestFinished(() => void (reader.directory = notes));
    await found();
    await reader.shell("sed -i.old s/age1/age2/ delta.party").ends();
    await reader.follow("check-party.ts", ["acme", "delta"]).ends(/do not join/, 1);
    const [acme, birch, cobalt] = await Promise.all([startSite("acme"), startSite("birch"), startSite("cobalt")]);
    async function newUser(url: string, name: string, company: string): Promise<Page> {
      await reader.follow("echo alice", ["alice", name], ["acme", company]).ends();
      const page = await logIn(await newDevice(url), name, company);
      onTestFinished(() => page.close());
      return page;
    }
    const alice = await newUser(acme.url, "alice", "acme");
    const bob = await newUser(birch.url, "bob", "birch");
    const carol = await newUser(cobalt.url, "carol", "cobalt");
    await write(alice, "in plain text");
    await shows(alice, "li", "alice of acme: in plain text");
    await alice.getByLabel("birch").check();
    await write(alice, SECRET);
    const heading = "alice of acme, sealed to acme and birch";
    for (const page of [alice, bob]) await shows(page, "li:first-child", `${heading}: ${SECRET}`);
    await shows(carol, "li:first-child", heading);

    const { blocks, entries, identities } = await readAsOperator("cobalt");
    for (const leaves of [leavesOf(blocks), leavesOf(entries)]) {
      const has = (text: string): boolean => leaves.some((leaf) => leaf.includes(text));
      expect(["in plain text", "age-encryption.org", SECRET].map(has)).toEqual([true, true, false]);
    }
    const { key, value } = entries.find((entry) => entry.key.startsWith("sealed/")) ?? expect.unreachable();
    const { writer, sealed } = value as { writer: string; sealed: Uint8Array };
    const row = key.slice("sealed/".length);
    await expect(open(sealed, { writer, id: row }, identities)).rejects.toThrow("no identity matched");

    const [own, foreign] = [await keyOf(bob), await keyOf(carol)];
    expect({
      recipient: await askToOpen(birch.url, row, own),
      atItsOwnServer: await askToOpen(cobalt.url, row, foreign),
      atTheRecipientsServer: await askToOpen(birch.url, row, foreign),
      inTheRecipientsName: await askToOpen(birch.url, row, foreign, own),
    }).toEqual({ recipient: 200, atItsOwnServer: 422, atTheRecipientsServer: 403, inTheRecipientsName: 403 });
  });

  test("lets one of four companies add a user, replace keys and remove the user, without an epoch", async () => {
    await found();
    const [acme, birch] = await Promise.all([startSite("acme"), startSite("birch")]);
    const gateways = [acme.gateway, birch.gateway];
    await reader.follow("echo alice").ends();
    await reader.follow("echo alice", ["alice", "bob"], ["acme", "birch"]).ends();
    await reader.follow("echo alice", ["alice", "carol"]).ends();
    const bob = await logIn(await firefoxTab(birch.url), "bob", "birch");

    const laptop = await logIn(await newDevice(acme.url), "alice");
    await write(laptop, MARKUP);
    await shows(bob, "li", `alice of acme: ${MARKUP}`);
    await expectNoForgedLogin(acme.url);
    await laptop.reload();
    await write(bob, "hello");
    const notes = ["bob of birch: hello", `alice of acme: ${MARKUP}`];
    await shows(laptop, "li", ...notes);
    expect((await post(`${acme.gateway}/submit`, { type: "write", text: "unsigned" })).ok).toBe(false);

    const phone = await logIn(await newDevice(acme.url), "alice");
    await shows(phone, "li", ...notes);
    await expectNoData(laptop, gateways);

    await reader.follow("sed -i").ends();
    await reader.follow('"removeUser"').ends(/"removed"/);
    await expectNoData(phone, gateways);
    await press(phone, "Log in");
    await answerProvider(phone, "alice");
    await shows(phone, "[role=alert]", "The login failed: the provider has not confirmed it.");

    const carol = await logIn(laptop, "carol");
    await reader.follow("new-key.ts acme login").ends();
    await reader.follow("cat replace.json").ends(/"replaced"/);
    await expectNoData(carol, gateways);
    await reader.follow('"removeUser"').ends(/ACCESS_DENIED/, 3);
    await reader.follow("new-key.ts acme login", ["login acme-login", "gateway acme-gateway"]).ends();
    await reader.follow("cat replace.json").ends(/"replaced"/);
    await Promise.all([acme.loginShell.stop("SIGTERM"), acme.gatewayShell.stop("SIGTERM")]);
    await acme.startGateway(["gateway.key", "gateway-2.key"]);
    await acme.startLogin(["server.ts", "server.ts --key acme-login-2.key"]);
    await write(await logIn(carol, "carol"), "back again");
    await shows(bob, "li", "carol of acme: back again", ...notes);

    await reader.follow("new-key.ts acme bot").ends();
    await reader.follow("cat bot.json").ends(/"added"/);
    await reader.follow("Claims close").ends();
    await shows(bob, "li:first-child", "the bot reminder of acme: Claims close on Friday.");
    await reader.follow("removeWorker").ends(/"removed"/);
    await reader.follow("Claims close").ends(/ACCESS_DENIED/, 3);

    const cluster = parseClusterFile(await (await fetch(`${birch.gateway}/cluster`)).text());
    expect(new Epochs(cluster).current.cluster.epoch).toBe(0);
    expect(reader.notRun.filter((command) => !/dev/.test(command))).toEqual([]);
  });
});
