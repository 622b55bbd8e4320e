/** Gets the help of most commands without starting a process. */
import { runCommandLine as runNarses } from "narses/cli";
import { runCommandLine as runEtcd } from "../../apps/etcd/src/cli/program.ts";
import { runCommandLine as runLedger } from "../../apps/ledger/src/cli/program.ts";
import { runCommandLine as runZooKeeper } from "../../apps/zookeeper/src/cli/program.ts";
import { runCommandLine as runConsul } from "../../apps/consul/src/cli/program.ts";
import type { HelpOf } from "./command-flags.ts";

const APPLICATIONS: Readonly<Record<string, typeof runLedger>> = {
  "narses-etcd": runEtcd,
  "narses-ledger": runLedger,
  "narses-zookeeper": runZooKeeper,
  "narses-consul": runConsul,
};

export const helpInProcess: HelpOf = async (program, words) => {
  // The program `narses` adds `demo` to the commands of the kit.
  const isInKit = program === "narses" && words.length > 0 && words[0] !== "demo";
  const run = isInKit ? runNarses : APPLICATIONS[program];
  if (run === undefined) return undefined;
  const written: string[] = [];
  const stdout = { write: (text: string) => written.push(text) > 0 };
  const surroundings = { stdout, stderr: stdout, env: {}, signal: new AbortController().signal };
  await run([...words, "--help"], surroundings);
  return written.join("");
};
