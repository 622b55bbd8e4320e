/**
 * An ordinary replica: `logging-program.ts HOME`. It logs to standard output, which is the default. Its application is
 * written like those in the READMEs, so it destructures operations and queries without validating them.
 */
import { defineStateMachine } from "@narses/core";
import { startReplica } from "@narses/host";

const app = defineStateMachine<{ readonly add: number }, number, { readonly of: string }>({
  genesis: (_data, store) => store.put("total", 0),
  apply({ add }, { store }) {
    const total = (store.get("total") as number) + add;
    store.put("total", total);
    return total;
  },
  query: ({ of }, { store }) => store.get(of),
});

const replica = await startReplica({ home: process.argv[2] ?? "", app });
// The test holds the other end of standard input, so this process dies when the test ends for any reason.
process.stdin
  .resume()
  .once("end", () => process.kill(process.pid, "SIGKILL"))
  .unref();
process.stdout.write("ready\n");
await replica.stopped;
