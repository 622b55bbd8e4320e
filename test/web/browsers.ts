/** Opens many tabs in a real browser. No driver is attached, because a driver would keep every tab visible. */
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { WebSocket } from "ws";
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

function startFirefox(args: readonly string[]): string {
  const profile = temporaryDirectory();
  const lines = Object.entries(FIREFOX_SETTINGS).map(([name, value]) => `user_pref("${name}", ${value});\n`);
  writeFileSync(join(profile, "user.js"), lines.join(""));
  start("firefox-esr", ["--headless", "--no-remote", "--profile", profile, ...args], profile);
  return profile;
}

async function firefox(urls: readonly string[]): Promise<void> {
  startFirefox(urls);
}

/** A page of Playwright is such a tab too. */
export interface Tab {
  /** Returns the value of an expression, which must be a text. */
  evaluate(expression: string): Promise<unknown>;
}

/** Opens one tab that a test can drive. Playwright needs a Firefox of its own, so this uses WebDriver BiDi. */
export async function firefoxTab(url: string): Promise<Tab> {
  const file = join(startFirefox(["--remote-debugging-port=0"]), "WebDriverBiDiServer.json");
  const port = await until(() => existsSync(file) && /"ws_port": (\d+)\s/.exec(readFileSync(file, "utf8"))?.[1]);
  const socket = new WebSocket(`ws://127.0.0.1:${port}/session`);
  onTestFinished(() => socket.terminate());
  await once(socket, "open");
  // Only one call is open at a time, and nothing subscribes to events, so the next message is the answer.
  const call = async <Result>(method: string, params: object): Promise<Result> => {
    socket.send(JSON.stringify({ id: 1, method, params }));
    const text = String((await once(socket, "message"))[0]);
    const { result } = JSON.parse(text) as { result?: Result & { type?: string } };
    if (result === undefined || result.type === "exception") throw new RangeError(`${method} failed: ${text}`);
    return result;
  };
  await call("session.new", { capabilities: {} });
  const { context } = await call<{ context: string }>("browsingContext.create", { type: "tab" });
  await call("browsingContext.navigate", { context, url, wait: "complete" });
  return {
    async evaluate(expression) {
      const params = { expression, target: { context }, awaitPromise: false };
      return (await call<{ result: { value: unknown } }>("script.evaluate", params)).result.value;
    },
  };
}

export const BROWSERS = { Chromium: chromium, Firefox: firefox };
