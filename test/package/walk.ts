/**
 * The whole way of somebody who builds on Narses: a new project, rules that change while they are written, four
 * processes, and the next version.
 */
import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { JsonProgram, type JsonLine } from "../support/json-program.ts";
import { reservePorts } from "../support/ports.ts";
import { userEnvironment, type Project } from "./project.ts";

/** `installed`: where `narses` is. */
export async function walk(installed: Project): Promise<void> {
  expect(installed.run("npx", "narses", "new", "my-app")).toMatchObject({
    status: 0,
    said: expect.stringContaining("npm run dev") as string,
  });
  const project = installed.within("my-app");
  expect(project.run("npm", "install", "--no-fund", "--no-audit", "--cache", project.path("../.cache"))).toMatchObject({
    status: 0,
  });
  expect(project.run("npm", "test")).toMatchObject({ status: 0 });

  const running: JsonProgram[] = [];
  // Its file, not npx: what is killed is the program.
  const start = (...args: readonly string[]): JsonProgram => {
    const program = new JsonProgram(
      process.execPath,
      [project.path("node_modules/narses/packages/narses/bin/narses.js"), ...args, "--json"],
      { cwd: project.directory, env: userEnvironment() },
    );
    running.push(program);
    return program;
  };
  try {
    const rules = readFileSync(project.path("app.ts"), "utf8");
    const dev = start("dev", "app.ts");
    await dev.next("ready");
    dev.type('{"type": "add", "amount": 5}');
    expect(await dev.next("result")).toMatchObject({ result: 5 });
    project.write("app.ts", rules.replace("if (total < 0)", "if (total < 0 || amount > 100)"));
    expect(await dev.next("ready")).toMatchObject({ executedAgain: 1, refusedNow: [] });
    dev.type('{"type": "add", "amount": 500}');
    expect(await dev.next("refused")).toMatchObject({ code: "TOO_LITTLE" });
    dev.end();
    expect(await dev.exited).toBe(0);

    project.write("app.ts", rules);
    const [port = 0] = await reservePorts(4);
    expect(project.run("npx", "narses", "init", "cluster", "--app", "app.ts", "--port", String(port))).toMatchObject({
      status: 0,
      said: expect.stringContaining("narses start --home") as string,
    });
    const replica = (id: number): JsonProgram =>
      start("start", "--home", `cluster/replica-${id}`, "--app", "rules", "--log-level", "silent");
    const replicas = [0, 1, 2, 3].map(replica);
    const ready = (told: JsonLine): boolean => told["ready"] === true;
    await Promise.all(replicas.map((each) => each.until(ready)));
    expect(
      project.run(
        "npx",
        "narses",
        "submit",
        '{"type": "add", "amount": 7}',
        "--dir",
        "cluster",
        "--receipt",
        "first.receipt",
      ),
    ).toMatchObject({ status: 0 });
    expect(project.run("npx", "narses", "verify", "receipt", "first.receipt", "--dir", "cluster")).toMatchObject({
      status: 0,
      said: expect.stringContaining("valid") as string,
    });

    // Other code on one machine executes nothing, and the error says what to do. The approved rules go on.
    replicas[3]?.kill();
    await replicas[3]?.exited;
    const current = readFileSync(project.path("app.ts"), "utf8");
    project.write("next.ts", current.replace("version: 1", "version: 2"));
    const refused = project.run(
      "npx",
      "narses",
      "start",
      "--home",
      "cluster/replica-3",
      "--app",
      "next.ts",
      "--log-level",
      "silent",
    );
    expect(refused).toMatchObject({
      status: 3,
      said: expect.stringMatching(
        /needs version 1 of the rules with the hash .* Pass their folder to --app/s,
      ) as string,
    });
    await replica(3).until(ready);
    expect(project.run("npx", "narses", "query", '{"type": "total"}', "--dir", "cluster")).toMatchObject({
      status: 0,
      said: expect.stringContaining("7") as string,
    });
  } finally {
    for (const program of running) program.kill();
    await Promise.all(running.map(({ exited }) => exited));
  }
}
