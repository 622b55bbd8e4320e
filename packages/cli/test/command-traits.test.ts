/** A command gets special treatment because it declares so, and never because of its name. */
import { Command } from "commander";
import { expect, test } from "vitest";
import { createRunner, type CommandContext } from "../src/context.ts";

test.each([
  ["start", {}, 0],
  ["watch", { isServer: true }, 1],
])("a program's own command %s with the traits %o has %i handlers for SIGHUP", async (name, traits, expected) => {
  const command = new Command(name);
  const before = process.listenerCount("SIGHUP");
  let added: number | undefined;
  const handler = async (): Promise<undefined> => {
    added = process.listenerCount("SIGHUP") - before;
  };
  createRunner(() => ({}) as CommandContext).run(command, handler, traits);
  await command.parseAsync([], { from: "user" });
  expect([added, process.listenerCount("SIGHUP")]).toEqual([expected, before]);
});
