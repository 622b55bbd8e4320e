/** A user's own program on the command kit. It has two generic commands and one of its own, which audits the chain. */
import { defineStateMachine, fetchBlocks, fetchHead, verifyChain, type StateMachine } from "narses";
import {
  addClusterOptions,
  Option,
  registerStart,
  registerStatus,
  runProcess,
  runProgram,
  withConnection,
  type ClientFlags,
  type Product,
  type Register,
} from "narses/cli";

const app: StateMachine = defineStateMachine<unknown, number>({
  apply(_vote, { store }) {
    const votes = ((store.get("votes") as number | undefined) ?? 0) + 1;
    store.put("votes", votes);
    return votes;
  },
});

const product: Product = {
  name: "tally",
  operation: "vote",
  directory: "./tally",
  loadApp: () => Promise.resolve(() => app),
};

const registerAudit: Register = (program, runner) => {
  const command = addClusterOptions(program.command("audit"), { signs: false, reaches: true }).addOption(
    new Option("--replica <N>", "the replica to read from").choices(["0", "1", "2", "3"]).default("0"),
  );
  runner.run(command, ({ output }, _args, flags: ClientFlags & { readonly replica: string }) =>
    withConnection(flags, { anonymous: true }, async ({ client, cluster }) => {
      const { seq } = await fetchHead(client, Number(flags.replica));
      const blocks = fetchBlocks(client, { replica: Number(flags.replica), first: 0, last: seq });
      const { operations } = await verifyChain(blocks, cluster, app);
      output.result({ operations }, `${operations} operations verified`);
      return undefined;
    }),
  );
};

const commands: readonly Register[] = [
  (program, runner) => registerStart(program, runner, product),
  (program, runner) => registerStatus(program, runner, product),
  registerAudit,
];

await runProcess((argv, surroundings) =>
  runProgram(argv, surroundings, { name: "tally", description: "Counts votes.", version: "1", epilogue: "", commands }),
);
