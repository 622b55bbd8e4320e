/** The scene of a developer's tools: the test bench, the simulator and `narses dev`. */
import { appendFileSync, mkdirSync } from "node:fs";
import type { Feature, Scene } from "../feature.ts";
import type { Stage } from "../stage.ts";

const RUNNING = /replicas run/;

/** Starts `narses dev` on a stored history, whose operations these keys have signed in turn. */
async function startDev(stage: Stage, operations: number, keys: readonly string[]): Promise<void> {
  await stage.servers.get("dev")?.stop();
  const data = stage.newName();
  const lines = Array.from({ length: operations }, (_, n) => {
    const operation = { type: "add", amount: stage.random.int(1, 100) };
    return `${JSON.stringify({ n, operation, key: keys[n % keys.length] })}\n`;
  });
  mkdirSync(stage.path(data));
  stage.write(`${data}/operations.jsonl`, lines.join(""));
  const dev = stage.start(`narses dev app.ts --data ${data} --port ${await stage.freePort()}`);
  stage.servers.set("dev", dev);
  await dev.printed(RUNNING);
}

const save = (name: string, floor: string, keys: readonly string[]): Feature => ({
  name,
  via: "command",
  floor,
  prepare: (stage, size) => startDev(stage, keys.length === 0 ? 0 : size, keys),
  async run(stage) {
    appendFileSync(stage.path("app.ts"), `\nexport const saved${stage.random.int(0, 1e9)} = true;\n`);
    await stage.servers.get("dev")?.printed(RUNNING);
  },
});

export const development: Scene = {
  name: "development",
  size: 1_000,
  input: "operations",
  setUp: (stage) => stage.library.call("applyOnBench", 1, false),
  features: [
    { name: "no guard", via: "floor", run: (stage, size) => stage.library.call("applyOnBench", size, false) },
    { name: "test bench", via: "library", floor: "no guard", run: (s, n) => s.library.call("applyOnBench", n, true) },
    {
      name: "N/100 simulations",
      via: "library",
      floor: "test bench",
      run: (stage, size) => stage.library.call("simulate", Math.ceil(size / 100)),
    },
    { ...save("an empty save", "", []), via: "floor" },
    save("a save in dev", "an empty save", ["alice"]),
    save("a save with two keys in turn", "an empty save", ["alice", "bob"]),
  ],
};
