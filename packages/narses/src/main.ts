/** The program `narses`: the commands that every application has, and the demo. */
import { runProcess, type Exit, type Register } from "@narses/cli";
import { runCommandLine } from "./command-line.ts";

/** The demo is a separate program. It lies beside this one in every bundle (build/bundle.mjs). */
const DEMO = new URL("./program-demo.js", import.meta.url);

const registerDemo: Register = (program, runner) => {
  const command = program
    .command("demo")
    .description(
      "run a ledger of four replicas on this machine, import a day of payments, and kill the primary half-way",
    )
    .option("--full-speed", "submit payments as fast as possible, instead of slowly enough to watch")
    .option("--keep", "keep the data directories")
    .option(
      "--engine <NAME>",
      "pbft tolerates Byzantine replicas; raft and paxos tolerate only crashes, and need fewer replicas (default: pbft)",
    )
    .option("--replicas <N>", "number of replicas (default: 4, and 3 with raft or paxos)")
    .option(
      "--serve",
      "keep the cluster running, and serve a page on which you can kill replicas, cut them off or make one lie",
    )
    .option("--port <PORT>", "port of that page (default: 7180)");
  runner.run(command, async (_context, _args, flags: object) => {
    const { demo } = (await import(DEMO.href)) as { readonly demo: (flags: object) => Promise<Exit> };
    return demo(flags);
  });
};

await runProcess((argv, surroundings) => runCommandLine(argv, surroundings, { commands: [registerDemo] }));
