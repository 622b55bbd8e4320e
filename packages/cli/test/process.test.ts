/** Tests a command's process when its output pipe closes, and when it receives a second signal. */
import { spawn, spawnSync, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";

const source = new URL("../src/process.ts", import.meta.url);
let directory = "";
beforeAll(() => void (directory = mkdtempSync(join(tmpdir(), "narses-process-"))));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** Runs a command as process 1 of a PID namespace, as in a container. That process ignores unhandled signals. */
const AS_FIRST = ["unshare", "--pid", "--fork"];
const canBeFirst = spawnSync(AS_FIRST[0] ?? "", [...AS_FIRST.slice(1), "true"]).status === 0;

/** Spawns a command with the given body, which can use `surroundings` and must return the exit status. */
function command(name: string, body: string, before: readonly string[] = []): ChildProcess {
  const file = join(directory, `${name}.mts`);
  writeFileSync(
    file,
    `import { runProcess } from ${JSON.stringify(source)};\nawait runProcess(async (_, surroundings) => {\n${body}\n});\n`,
  );
  const [program = "", ...args] = [...before, process.execPath, "--conditions=@narses/source", file];
  return spawn(program, args, { stdio: ["pipe", "pipe", "pipe"] });
}

describe("the process of a command", () => {
  test.each(["stdout", "stderr"] as const)(
    "keeps running when its %s is closed, and still exits with its failure status",
    async (stream) => {
      const child = command(
        `unread-${stream}`,
        `
      surroundings.${stream}.write("first\\n");
      await new Promise((resolve) => process.stdin.once("data", resolve));
      process.stdin.unref();
      for (let i = 0; i < 20; i++) {
        surroundings.${stream}.write("more\\n");
        await new Promise((resolve) => setImmediate(resolve));
      }
      return 4;`,
      );
      await once(child[stream] ?? child, "data");
      child[stream]?.destroy();
      child.stdin?.write("go on\n");
      expect(await once(child, "exit")).toEqual([4, null]);
    },
  );

  const twice = `
      surroundings.signal.addEventListener("abort", () => void surroundings.stdout.write("stopping\\n"));
      surroundings.stdout.write("ready\\n");
      setInterval(() => undefined, 1_000);
      return new Promise(() => undefined);`;

  test("exits at once on a second signal, even while it is handling the first", async () => {
    const child = command("twice", twice);
    expect(await endTwice(child, () => child.kill("SIGTERM"))).toEqual([null, "SIGTERM"]);
  });

  test.runIf(canBeFirst)(
    "exits on a second signal as process 1 of a container too, with the conventional status",
    async () => {
      const child = command("first", twice, AS_FIRST);
      const { pid = 0 } = child;
      // Signal the command itself. `child` is `unshare`, which only waits for it.
      expect(
        await endTwice(child, () =>
          process.kill(Number(readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8")), "SIGTERM"),
        ),
      ).toEqual([143, null]);
    },
  );
});

async function endTwice(child: ChildProcess, ask: () => void): Promise<unknown> {
  const ended = once(child, "exit");
  const printed = child.stdout?.[Symbol.asyncIterator]();
  await printed?.next();
  ask();
  expect(String((await printed?.next())?.value)).toBe("stopping\n");
  ask();
  return ended;
}
