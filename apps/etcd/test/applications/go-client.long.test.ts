/** Tests the locks, elections and software transactions of etcd's Go client, with the program in `go-client`. */
import { expect, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { run } from "../../../../test/support/processes.ts";
import { startServer } from "../support/servers.ts";

test.runIf(hasPrograms("etcd-go-client"))("the Go client's locks, elections and STM work", async () => {
  const { address } = await startServer();
  expect((await run("etcd-go-client", [address])).trim().split("\n")).toEqual([
    "count: 40",
    "while it is held: mutex: Locked by another session",
    "lease of the earlier holder: -1",
    "leader: first",
    "leader: first again",
    "leader: second",
    "accounts: 60 40",
  ]);
});
