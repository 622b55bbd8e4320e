/** An image gets only named files, whichever ignore file its builder reads. */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { createKeyFile } from "@narses/crypto";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Site } from "./site.ts";

const packages = {
  "node_modules/narses": { resolved: "file:vendor/narses.tgz" },
  "node_modules/own": { resolved: "own", link: true },
};
const NEEDED = {
  "app.mjs": 'export { app } from "./src/my rules.js";',
  "own/index.js": "",
  "own/package.json": "{}",
  "package-lock.json": JSON.stringify({ packages }),
  "package.json": "{}",
  "src/my rules.js": "export const app = { apply: () => null };",
  "src/package.json": '{ "type": "module" }',
  "tables/rates.csv": "",
  "vendor/narses.tgz": "",
};
const OTHERS = { "src/credentials.json": "{}", "own/password": "", ".npmrc": "", words: "", "odd/*": "" };

const site = new Site();
const previous = process.cwd();
beforeAll(async () => {
  process.chdir(site.root);
  for (const [file, text] of Object.entries({ ...NEEDED, ...OTHERS })) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  await site.ok("init @cluster --name bank --replicas 1 --host bank-0.bank");
  symlinkSync("cluster/admin.key", "harmless");
});
afterAll(async () => {
  process.chdir(previous);
  await site.close();
});

test.each(["compose", "kubernetes"])(
  "the image of deploy %s gets only the files that the application needs",
  async (platform) => {
    await site.ok(`deploy ${platform} ${platform} --dir cluster --app @app.mjs --include tables`);
    const copies = readFileSync(`${platform}/Dockerfile`, "utf8").match(/(?<=^(?:COPY|ADD) ).*/gm) ?? [];
    expect(copies.flatMap((line) => (JSON.parse(line) as string[]).slice(0, -1)).sort()).toEqual(Object.keys(NEEDED));
    expect(copies).toContain('["src/my rules.js","src/package.json","/app/src/"]');
    const ignored = readFileSync(`${platform}/Dockerfile.dockerignore`, "utf8").match(/^[^#\n].*/gm);
    expect(ignored).toEqual(["*", ...Object.keys(NEEDED).map((file) => `!${file}`)]);
  },
);

test("the image's build opens the files that a strict umask has closed", async () => {
  await site.ok("deploy compose strict --dir cluster --app @app.mjs");
  const steps = readFileSync("strict/Dockerfile", "utf8").match(/(?<=^RUN ).*/gm) ?? [];
  mkdirSync("image/src", { recursive: true, mode: 0o700 });
  writeFileSync("image/src/app.js", "", { mode: 0o600 });
  execFileSync("sh", ["-ec", ["npm() { :; }", ...steps].join("\n")], { cwd: "image" });
  expect(["image/src", "image/src/app.js"].map((path) => statSync(path).mode & 0o777)).toEqual([0o755, 0o644]);
});

test("a replica's container does not see the other keys in its home", async () => {
  mkdirSync("cluster/replica-0/gateways");
  for (const file of ["admin.key", "gateways/0.key"]) writeFileSync(`cluster/replica-0/${file}`, "");
  await site.ok("deploy compose founder --dir cluster/replica-0 --app @app.mjs");
  const hidden = readFileSync("founder/compose.yaml", "utf8").match(/(?<=source: \/dev\/null, target: ")[^"]+/g);
  expect(hidden).toEqual(["/replica/admin.key", "/replica/gateways/0.key"]);
});

test.each([
  ["backup.json", (file: string) => createKeyFile(file, { kind: "client" })],
  ["locked.json", (file: string) => createKeyFile(file, { kind: "client", passphrase: "words" })],
  ["passphrase.txt", (file: string) => writeFileSync(file, "words")],
])("deploy finds the secret in %s", async (file, write) => {
  write(file);
  await site.expectOutput(`deploy compose refused --dir cluster --app @app.mjs --include ${file}`, 2, /like a secret/);
});

test.each([
  ["cluster", /admin.key looks like a secret/],
  ["harmless", /looks like a secret/],
  [".npmrc", /looks like a secret/],
  ["words --passphrase-file words", /looks like a secret/],
  ["odd", /as a pattern/],
  ["..", /is not in the working directory/],
])("deploy refuses --include %s", async (flags, refusal) => {
  await site.expectOutput(`deploy compose refused --dir cluster --app @app.mjs --include ${flags}`, 2, refusal);
});
