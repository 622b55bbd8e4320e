/** Tests how the help groups commands. */
import { expect, test } from "vitest";
import { runCommandLine } from "../../narses/src/command-line.ts";
import type { Register } from "../src/program.ts";

/** Returns the names under each heading that lists commands. */
async function groupsOf(words: readonly string[], ...commands: Register[]): Promise<readonly (readonly string[])[]> {
  let text = "";
  const stream = { write: (more: string) => void (text += more) };
  const surroundings = { stdout: stream, stderr: stream, env: {}, signal: new AbortController().signal };
  await runCommandLine([...words, "--help"], surroundings, { commands });
  const sections = text.split("\n\n").filter((section) => section.startsWith("Commands"));
  return sections.map((section) => section.match(/(?<=^ {2})\w+/gm) ?? []);
}

test("a program's own command joins those of the application, unless it names a group", async () => {
  const groups = await groupsOf([], (program) => {
    program.command("vote");
    program.command("recount").helpGroup("Commands for auditors:");
  });
  expect(groups).toContainEqual(["submit", "query", "read", "events", "block", "timers", "vote"]);
  expect(groups).toContainEqual(["snapshot", "archive", "recover", "drill"]);
  expect(groups.at(-1)).toEqual(["recount"]);
});

test("the commands of `cluster` stay in one list", async () => {
  expect(await groupsOf(["cluster"])).toEqual([expect.arrayContaining(["member", "plan", "status"])]);
});
