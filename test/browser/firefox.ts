/** Drives a Firefox that accepts a test's own certificate. Playwright needs a Firefox of its own, so this uses BiDi. */
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { temporaryDirectory } from "../support/directories.ts";
import { Child } from "../support/processes.ts";
import { until } from "../support/wait.ts";

const OFFLINE = 'user_pref("network.dns.disabled", true);\nuser_pref("network.proxy.type", 0);\n';

/** Opens the page, and returns a function that evaluates an expression in it. */
export async function openInFirefox(url: string): Promise<(expression: string) => Promise<unknown>> {
  const profile = temporaryDirectory();
  writeFileSync(join(profile, "user.js"), OFFLINE);
  const args = ["--headless", "--no-remote", "--profile", profile, "--remote-debugging-port=0"];
  const child = new Child("firefox-esr", args, { detached: true, env: { ...process.env, HOME: profile } });
  onTestFinished(async () => {
    // The browser's own processes would outlive their parent, so the whole group is killed.
    if (child.isRunning) process.kill(-Number(child.process.pid), "SIGKILL");
    await child.exited;
  });
  const file = join(profile, "WebDriverBiDiServer.json");
  const port = await until(() => existsSync(file) && /"ws_port": (\d+)\s/.exec(readFileSync(file, "utf8"))?.[1]);
  const socket = new WebSocket(`ws://127.0.0.1:${port}/session`);
  onTestFinished(() => socket.terminate());
  await once(socket, "open");
  const call = async <Result>(method: string, params: object): Promise<Result> => {
    socket.send(JSON.stringify({ id: 1, method, params }));
    const text = String((await once(socket, "message"))[0]);
    const { result } = JSON.parse(text) as { result?: Result & { type?: string } };
    if (result === undefined || result.type === "exception") throw new RangeError(`${method} failed: ${text}`);
    return result;
  };
  await call("session.new", { capabilities: { alwaysMatch: { acceptInsecureCerts: true } } });
  const { context } = await call<{ context: string }>("browsingContext.create", { type: "tab" });
  await call("browsingContext.navigate", { context, url, wait: "complete" });
  return async (expression) => {
    const params = { expression, target: { context }, awaitPromise: false };
    return (await call<{ result: { value: unknown } }>("script.evaluate", params)).result.value;
  };
}
