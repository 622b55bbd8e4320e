/** Tests what one lying replica can do to the list of old clients. */
import { expect, test } from "vitest";
import { oldClientsIn } from "../src/cluster/old-clients.ts";
import type { ReplicaReport } from "../src/cluster/replica-report.ts";

test("one replica can neither invent a client, nor call it too old, nor give it another key", () => {
  const real = { client: "11".repeat(32), isProven: false, isBehind: false, agoMs: 9_000 };
  const invented = { ...real, client: "22".repeat(32) };
  const lists = [[{ ...real, key: "33".repeat(32), isBehind: true, agoMs: 0 }, invented, invented], [real], [real]];
  const reports = lists.map((oldClients, replica) => ({ replica, status: { oldClients } }) as unknown as ReplicaReport);
  expect(oldClientsIn(reports, { f: 1 })).toEqual([real]);
});
