/** Tests the prompt commands of `narses dev`. */
import { expect, test } from "vitest";
import { runPromptLines } from "../src/dev/run-prompt.ts";

async function* typed(...lines: readonly string[]): AsyncGenerator<string> {
  yield* lines;
}

test("a replica can be started while an operation waits for it; operations stay in order", async () => {
  const printed: string[] = [];
  let start = (): void => undefined;
  const started = new Promise<void>((resolve) => (start = resolve));
  const done = new Promise<void>((resolve) => {
    const session = {
      submit: async (operation: unknown) => started.then(() => ({ result: operation, seq: 1, receipt: "" })),
      query: async () => ({ result: "asked after it", seq: 1, receipt: "" }),
      key: "admin",
      description: () => Promise.reject(new Error("no line asks for it")),
      status: async () => [],
      killOrStart: async () => start(),
    };
    const report = (event: string, text: string): void => {
      printed.push(`${event}: ${text}`);
      if (printed.length === 3) resolve();
    };
    const fail = (error: unknown): void => report("refused", String(error));
    void runPromptLines(typed("5", '? "total"', ".start 2"), {
      session,
      screen: { report, fail, prompt: undefined },
      typed: true,
    });
  });
  await done;
  expect(printed).toEqual(["start: replica 2 runs", "result: 5   (block 1)", 'result: "asked after it"   (block 1)']);
});
