/** Runs the auction of the tutorial, and checks that the manual shows its files as they are. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import {
  connect,
  createCluster,
  createKeyFile,
  encodeReceipt,
  signingKeyFromSeed,
  silentLogger,
  startReplica,
  verifyReceiptBytes,
  type ClusterConfig,
  type RunningReplica,
} from "narses";
import { readReceiptFile } from "@narses/cli";
import { simulate } from "narses/simulator";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { app } from "../../apps/docs/examples/auction/app.ts";
import { takePart, type AuctionClient } from "../../apps/docs/examples/auction/bidder.ts";
import { sealOf, type AuctionEvent, type COMPANIES } from "../../apps/docs/examples/auction/messages.ts";
import * as simulation from "../../apps/docs/examples/auction/simulation.ts";
import { reservePorts } from "../support/ports.ts";

const MANUAL = fileURLToPath(new URL("../../apps/docs/", import.meta.url));

describe("the auction on four replicas", () => {
  /** A phase outlasts the test's timeout, so it ends only when the test moves the replicas' clock. */
  const PHASE_MS = 3_600_000;
  const SALT = "ab".repeat(32);
  let aheadMs = 0;
  const clock = { monotonicMs: () => performance.now(), wallMs: () => Date.now() + aheadMs };
  let directory: string;
  let cluster: ClusterConfig;
  let replicas: readonly RunningReplica[] = [];
  let acme: AuctionClient, birch: AuctionClient, cobalt: AuctionClient, delta: AuctionClient, stranger: AuctionClient;
  const clients: AuctionClient[] = [];

  async function newClient(company?: (typeof COMPANIES)[number]): Promise<AuctionClient> {
    const { seed } = createKeyFile(join(directory, `${company ?? "stranger"}.key`), { kind: "client" });
    const client = await connect({ cluster, app, key: signingKeyFromSeed(seed) });
    clients.push(client);
    if (company !== undefined) await client.submit({ type: "join", company });
    return client;
  }

  /** Opens a lot, and returns a function that waits for its next `count` events of one type. */
  async function open(lot: string): Promise<(type: AuctionEvent["type"], count?: number) => Promise<void>> {
    const events = await stranger.subscribe<AuctionEvent>();
    await acme.submit({ type: "open", lot, phaseMs: PHASE_MS });
    return async (type, count = 1) => {
      let seen = 0;
      while (seen < count) {
        const next = await events.next();
        if (next.done === true) throw new RangeError(`the events of ${lot} ended before "${type}"`);
        if (next.value.event.lot === lot && next.value.event.type === type) seen++;
      }
    };
  }

  function endPhase(): void {
    aheadMs += PHASE_MS;
  }

  const expectRefusal = (answer: Promise<unknown>, code: string): Promise<void> =>
    expect(answer).rejects.toMatchObject({ code: "APP_REJECTED", data: { code } });

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), "narses-tutorial-"));
    const [port = 0] = await reservePorts(4);
    const made = await createCluster(join(directory, "cluster"), { port });
    cluster = made.cluster;
    replicas = await Promise.all(
      made.homes.map((home) => startReplica({ home, app, clock, guard: true, logger: silentLogger })),
    );
    [acme, birch, cobalt, delta, stranger] = await Promise.all([
      newClient("acme"),
      newClient("birch"),
      newClient("cobalt"),
      newClient("delta"),
      newClient(),
    ]);
  });

  afterAll(async () => {
    await Promise.all(clients.map((client) => client.close()));
    await Promise.all(replicas.map((replica) => replica.stop()));
    rmSync(directory, { recursive: true, force: true });
  });

  test("the highest bid wins, and every company gets a receipt that proves it", async () => {
    const lot = "crane";
    const until = await open(lot);
    const answers = Promise.all([
      takePart(acme, { lot, company: "acme", amount: 700 }),
      takePart(birch, { lot, company: "birch", amount: 950 }),
      takePart(cobalt, { lot, company: "cobalt", amount: 820 }),
      takePart(delta, { lot, company: "delta", amount: 640 }),
    ]);
    await until("committed", 4);
    endPhase();
    await until("revealed", 4);
    endPhase();

    const standing = { phase: "closed", winner: { company: "birch", amount: 950 } };
    for (const { result, receipt } of await answers) {
      expect(result).toEqual(standing);
      const bytes = encodeReceipt(receipt, cluster);
      const verified = verifyReceiptBytes(bytes, cluster);
      expect(verified).toMatchObject({ kind: "query", operation: { lot }, result: { status: "ok", value: standing } });
      expect(verified.signers).toHaveLength(2);

      const forged = Buffer.from(bytes);
      forged.write("delta", forged.indexOf("birch"));
      expect(() => verifyReceiptBytes(forged, cluster)).toThrow(expect.objectContaining({ code: "RECEIPT_INVALID" }));
    }
  });

  test("the program bid.ts prints the winner and saves a receipt file", async () => {
    const { argv } = process;
    const cwd = process.cwd();
    const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
    onTestFinished(() => {
      log.mockRestore();
      process.argv = argv;
      process.chdir(cwd);
    });
    process.argv = ["node", "bid.ts", "birch", "truck", "950"];
    process.chdir(directory);

    const until = await open("truck");
    const program = import("../../apps/docs/examples/auction/bid.ts");
    await until("committed");
    endPhase();
    await until("revealed");
    endPhase();
    await program;

    expect(log).toHaveBeenCalledWith("birch wins with 950", "(truck-birch.receipt)");
    const results = readReceiptFile("truck-birch.receipt").map(({ bytes }) => verifyReceiptBytes(bytes, cluster));
    expect(results).toMatchObject([{ result: { value: { winner: { company: "birch", amount: 950 } } } }]);
  });

  test("cheating is refused, an unrevealed bid is ignored, and the earlier commitment wins a tie", async () => {
    const lot = "barge";
    const commit = (client: AuctionClient, company: string, amount: number): Promise<unknown> =>
      client.submit({ type: "commit", lot, seal: sealOf({ lot, company, amount }, SALT) });
    const reveal = (client: AuctionClient, amount: number): Promise<unknown> =>
      client.submit({ type: "reveal", lot, amount, salt: SALT });

    await expectRefusal(acme.query({ type: "standing", lot }), "NO_SUCH_LOT");
    const until = await open(lot);
    await expectRefusal(birch.submit({ type: "open", lot, phaseMs: 1 }), "LOT_EXISTS");
    await expectRefusal(stranger.submit({ type: "join", company: "acme" }), "ALREADY_JOINED");
    await expectRefusal(commit(stranger, "acme", 999), "NOT_JOINED");
    await commit(delta, "birch", 500); // Delta copies the seal of Birch, and gets it ordered first.
    await commit(birch, "birch", 500);
    await commit(acme, "acme", 500);
    await commit(cobalt, "cobalt", 900);
    await expectRefusal(commit(acme, "acme", 600), "ALREADY_COMMITTED");
    await expectRefusal(reveal(acme, 500), "WRONG_PHASE");
    await expectRefusal(acme.submit({ type: "advance", lot }), "TIMER_ONLY");
    await expect(reveal(acme, -1)).rejects.toMatchObject({ code: "OPERATION_INVALID" });

    endPhase();
    await until("revealing");
    await expectRefusal(takePart(acme, { lot, company: "acme", amount: 901 }), "WRONG_PHASE");
    await expectRefusal(reveal(acme, 901), "WRONG_SEAL");
    await reveal(acme, 500);
    await reveal(birch, 500);
    await expectRefusal(reveal(delta, 500), "WRONG_SEAL");

    endPhase();
    await until("closed");
    await expectRefusal(reveal(cobalt, 900), "WRONG_PHASE");
    const { result } = await stranger.query({ type: "standing", lot });
    expect(result).toEqual({ phase: "closed", winner: { company: "birch", amount: 500 } });
  });
});

test.each([1, 2])("the auction survives the simulation with seed %i", async (seed) => {
  const results = new Set<unknown>();
  const observed: typeof app = {
    ...simulation.app,
    apply(op, context) {
      const result = simulation.app.apply(op, context);
      results.add(result);
      return result;
    },
  };
  const { outcome, detail } = await simulate(observed, {
    seed,
    replicas: 4,
    faults: "all",
    operation: simulation.operation,
  });
  expect(outcome, detail).toBe("ok");
  expect(results).toContain("closed");
});

test("every marked code block in the manual equals its file, and every file of the auction is shown", () => {
  const pagesUnder = (folder: string): readonly string[] =>
    readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.name === "node_modules" || entry.name.startsWith(".")) return [];
      if (entry.isDirectory()) return pagesUnder(path);
      return path.endsWith(".md") ? [path] : [];
    });
  const shown: string[] = [];
  for (const page of pagesUnder(MANUAL)) {
    const marked = readFileSync(page, "utf8").matchAll(/^<!-- file: (\S+) -->\n+(?:```\w+\n([^]*?)^```$)?/gm);
    for (const [, file = "", code] of marked) {
      expect(code, `${file} in ${page}`).toBe(readFileSync(join(MANUAL, file), "utf8"));
      shown.push(file);
    }
  }
  for (const name of readdirSync(join(MANUAL, "examples/auction"))) expect(shown).toContain(`examples/auction/${name}`);
});
