/** Runs `narses demo --serve` as a process. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";

const program = fileURLToPath(new URL("../../packages/narses/bin/narses.js", import.meta.url));

export interface Demo {
  /** The address of the page, as the demo prints it. */
  readonly address: string;
  stop(): Promise<void>;
}

export async function startDemo(port = "0"): Promise<Demo> {
  const demo = spawn(process.execPath, [program, "demo", "--serve", "--port", port], {
    stdio: ["ignore", "pipe", "inherit"],
    env: { ...process.env, NO_COLOR: "1" },
  });
  const address = await new Promise<string>((resolve, reject) => {
    let printed = "";
    demo.stdout.on("data", (chunk: Buffer) => {
      printed += chunk.toString();
      const found = /open (http:\S+)/.exec(printed)?.[1];
      if (found !== undefined) resolve(found);
    });
    demo.once("exit", (status) => reject(new TypeError(`the demo ended with ${String(status)}: ${printed}`)));
  });
  const stop = async (): Promise<void> => {
    if (demo.exitCode !== null) return;
    demo.kill("SIGINT");
    await once(demo, "exit");
  };
  return { address, stop };
}
