/** Opens many tabs in a real browser. No driver is attached, because a driver would keep every tab visible. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { Child } from "../support/processes.ts";
import { until } from "../support/wait.ts";

/** The browser's own processes would outlive their parent, so the whole group is killed. */
function start(program: string, args: readonly string[], profile: string): void {
  const child = new Child(program, args, { detached: true, env: { ...process.env, HOME: profile } }).logOnFailure();
  onTestFinished(async () => {
    if (child.isRunning) process.kill(-Number(child.process.pid), "SIGKILL");
    await child.exited;
  });
}

const CHROMIUM_FLAGS = [
  "--headless",
  "--disable-gpu",
  "--no-first-run",
  "--no-proxy-server",
  "--disable-background-networking",
  "--disable-component-update",
  "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
  "--remote-debugging-port=0",
  ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
];

async function chromium(urls: readonly string[]): Promise<void> {
  const profile = temporaryDirectory();
  start("chromium", [...CHROMIUM_FLAGS, `--user-data-dir=${profile}`, "about:blank"], profile);
  const file = join(profile, "DevToolsActivePort");
  const port = await until(() => existsSync(file) && /^\d+(?=\n)/.exec(readFileSync(file, "utf8"))?.[0]);
  for (const url of urls) await (await fetch(`http://127.0.0.1:${port}/json/new?${url}`, { method: "PUT" })).text();
}

const FIREFOX_SETTINGS = {
  "network.dns.disabled": true,
  "network.proxy.type": 0,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "browser.aboutwelcome.enabled": false,
  "browser.shell.checkDefaultBrowser": false,
  "datareporting.policy.dataSubmissionEnabled": false,
};

async function firefox(urls: readonly string[]): Promise<void> {
  const profile = temporaryDirectory();
  const lines = Object.entries(FIREFOX_SETTINGS).map(([name, value]) => `user_pref("${name}", ${value});\n`);
  writeFileSync(join(profile, "user.js"), lines.join(""));
  start("firefox-esr", ["--headless", "--no-remote", "--profile", profile, ...urls], profile);
}

export const BROWSERS = { Chromium: chromium, Firefox: firefox };
