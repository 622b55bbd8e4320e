/**
 * Kills real processes between persisting a record and sending its message. A replica sends itself SIGKILL at a crash
 * point (see program-options.ts), as primary and as backup, and is restarted with the next crash point. The other
 * replicas record every message that it ever signed. NARSES_E2E=full runs every moment of every row, and the default
 * runs two of each. packages/runtime/test/crash-points.long.test.ts does the same for every single disk operation.
 */
import { describe, expect, test } from "vitest";
import { FULL } from "../support/size.ts";
import { MOMENTS, TRUNCATION_MOMENTS, type CrashSpec, type Row } from "./program-options.ts";
import { makeHomes } from "./homes.ts";
import { Seats, until, type Child } from "./seats.ts";
import { reservePorts } from "../support/ports.ts";

const N = 4;
const TIMEOUT_MS = 900_000;
/** The number of operations or view changes within which a crash point must be reached. */
const TRIES_MAX = 60;

const momentsOf = (row: Row): readonly CrashSpec["moment"][] => {
  if (row === "truncation") return FULL ? TRUNCATION_MOMENTS : ["synced, nothing sent", "cut written, not synced"];
  return FULL ? MOMENTS : ["written, not synced", "sent to one peer"];
};
const specs = (...rows: readonly Row[]): readonly CrashSpec[] =>
  rows.flatMap((row) => momentsOf(row).map((moment) => ({ row, moment })));

async function opened(parameters: Parameters<typeof makeHomes>[0]["parameters"]): Promise<Seats> {
  return Seats.of(
    await makeHomes({
      listen: await reservePorts(N),
      parameters: { checkpointInterval: 2, logWindow: 64, pipelineDepth: 4, ...parameters },
    }),
  );
}

/** Calls `drive` until the victim has killed itself. `drive` must lead to the crash point sooner or later. */
async function killedBy(child: Child, { row, moment }: CrashSpec, drive: () => Promise<unknown>): Promise<void> {
  await child.ready;
  for (let i = 0; !child.gone(); i++) {
    if (i >= TRIES_MAX) throw new RangeError(`the crash point "${row}, ${moment}" was never reached`);
    await Promise.race([child.ended, drive()]);
  }
  const { how, output } = await child.ended;
  expect(how, `${row}, ${moment}: ${output}`).toBe("SIGKILL");
}

/**
 * Checks that each operation took effect once, all replicas have the same verified chain, and no replica contradicted
 * itself.
 */
async function expectConsistent(seats: Seats): Promise<void> {
  expect(await seats.acknowledged()).toEqual(Array.from({ length: seats.submitted }, (_, i) => i + 1));
  const head = await seats.oneHead();
  for (let id = 0; id < N; id++) {
    // After a state transfer, a replica downloads the older blocks in the background.
    await until(`every block at replica ${id}`, async () => (await seats.status(id)).backfill === null);
    expect(await seats.verifiedChain(id, head.seq)).toBe(head.block);
  }
  expect(seats.contradictions).toEqual([]);
}

describe("kill -9 at persist/send boundaries, real processes", () => {
  test(
    "a primary or backup that is killed in the normal case resumes without contradicting itself, and the view stays",
    async () => {
      const patient = 60_000;
      // The long timestamp delay keeps a proposal acceptable until its primary is back, since no view change would
      // replace it.
      const seats = await opened({
        requestTimeoutTicks: patient,
        disconnectTimeoutTicks: patient,
        viewChangeTimeoutTicks: patient,
        proposalDelayTicksMax: 0,
        timestampDelayMs: 600_000,
      });
      try {
        const plan = [
          { victim: 0, list: specs("PRE-PREPARE", "COMMIT", "CHECKPOINT", "truncation") },
          { victim: 2, list: specs("PREPARE", "COMMIT", "CHECKPOINT", "truncation") },
        ];
        for (let id = 1; id < N; id++) await seats.seat(id);
        for (const { victim, list } of plan) {
          // With exactly a quorum running, nothing is decided until the victim has sent the message of its row, however
          // slow it is.
          await seats.unseat(victim);
          await seats.unseat(3);
          for (const spec of list) await killedBy(seats.spawn(victim, spec), spec, () => seats.add());
          await seats.spawn(victim).ready;
          await seats.seat(3);
        }
        await seats.add();
        await expectConsistent(seats);
        for (let id = 0; id < N; id++) expect((await seats.status(id)).engine.view, seats.warnings.join("\n")).toBe(0);
      } finally {
        await seats.stop();
      }
    },
    TIMEOUT_MS,
  );

  test(
    "an old primary, new primary or backup that is killed during a view change never contradicts itself",
    async () => {
      const seats = await opened({
        requestTimeoutTicks: 30,
        disconnectTimeoutTicks: 30,
        viewChangeTimeoutTicks: 30,
        backoffExponentMax: 3,
      });
      try {
        for (let id = 1; id < N; id++) await seats.seat(id);
        /** Drops the primary's proposals until another view has begun. */
        const depose = async (child: Child): Promise<void> => {
          const left = seats.view;
          seats.delivers = (message) => message.type !== "pre-prepare" || message.signed.body.view > left;
          void seats.add();
          await until(
            "another view",
            () =>
              child.gone() ||
              seats.seated.every((replica) => {
                const { engine } = replica.status();
                return engine.view > left && engine.active;
              }),
          );
          seats.delivers = () => true;
          if (!child.gone()) await Promise.race([child.ended, seats.add()]);
        };
        for (const spec of specs(
          "VIEW-CHANGE by a backup",
          "NEW-VIEW, its sender",
          "NEW-VIEW, a receiver",
          "VIEW-CHANGE by the primary",
        )) {
          const child = seats.spawn(0, spec);
          await killedBy(child, spec, () => depose(child));
        }
        await seats.spawn(0).ready;
        await seats.add();
        await expectConsistent(seats);
      } finally {
        await seats.stop();
      }
    },
    TIMEOUT_MS,
  );
});
