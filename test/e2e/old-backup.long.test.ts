/**
 * A replica's data directory is rolled back to an earlier copy, as by a restored backup or a VM snapshot. The replica
 * has forgotten the votes that it sent since. It must detect and report this, sign nothing that could contradict those
 * votes, and finally vote again. The other replicas record every message that it ever signed.
 */
import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parseWhyReport, type WhyReport } from "@narses/runtime";
import type { EngineSilence } from "@narses/core";
import { makeHomes, type HomesOptions } from "./homes.ts";
import { Seats, until, type Message } from "./seats.ts";
import { reservePorts } from "../support/ports.ts";

const N = 4;
const K = 16;
const L = 2 * K;
const TIMEOUT_MS = 600_000;
const TIMEOUTS = {
  requestTimeoutTicks: 40,
  disconnectTimeoutTicks: 40,
  viewChangeTimeoutTicks: 40,
  backoffExponentMax: 3,
};

interface SignedSlot {
  readonly what: string;
  readonly view: number;
  readonly seq: number;
}

/** Returns the votes, proposals and checkpoints in a message, if `signer` signed it. */
function signedSlotsOf(message: Message, signer: number): readonly SignedSlot[] {
  if (!("signed" in message) || message.signed.body.sender !== signer) return [];
  switch (message.type) {
    case "votes":
      return message.signed.body.votes.map(({ phase, view, seq }) => ({ what: phase, view, seq }));
    case "pre-prepare":
    case "checkpoint": {
      const { body } = message.signed;
      return [{ what: message.type, view: "view" in body ? body.view : Infinity, seq: body.seq }];
    }
    default:
      return [];
  }
}

class Scene {
  readonly seats: Seats;
  readonly victim: number;
  /** What the victim has signed and sent since the old copy was restored. */
  sentSinceRestore: readonly SignedSlot[] = [];

  private constructor(seats: Seats, victim: number) {
    this.seats = seats;
    this.victim = victim;
  }

  static async of(victim: number, parameters: HomesOptions["parameters"]): Promise<Scene> {
    const listen = await reservePorts(N);
    const seats = await Seats.of(
      await makeHomes({ listen, parameters: { checkpointInterval: K, logWindow: L, ...TIMEOUTS, ...parameters } }),
    );
    const scene = new Scene(seats, victim);
    await scene.run();
    await Promise.all([0, 1, 2, 3].filter((id) => id !== victim).map((id) => seats.seat(id)));
    return scene;
  }

  get #home(): string {
    return this.seats.homes.homes[this.victim] ?? "";
  }

  run(): Promise<void> {
    return this.seats.spawn(this.victim).ready;
  }

  async kill(): Promise<void> {
    const { process, ended } = this.seats.child(this.victim);
    process.kill("SIGKILL");
    await ended;
  }

  async order(operations: number): Promise<void> {
    for (let i = 0; i < operations; i++) await this.seats.add();
  }

  /** Waits until the victim votes and lets it take part in some slots, so that it has votes to forget. */
  async caughtUp(): Promise<void> {
    await until("the victim to take part", async () => {
      const reported = await this.seats.tryStatus(this.victim);
      return reported?.engine.silence === undefined && reported?.engine.active === true;
    });
    await this.order(4);
    await this.seats.oneHead();
  }

  /** Copies the victim's data directory, runs `goOn`, and then restarts the victim from that copy. */
  async restoreAfter(goOn: () => Promise<void>): Promise<void> {
    await this.kill();
    await cp(join(this.#home, "data"), join(this.#home, "backup"), { recursive: true });
    await this.run();
    await this.caughtUp();
    await goOn();
    await this.seats.oneHead();
    await this.kill();
    await rm(join(this.#home, "data"), { recursive: true });
    await cp(join(this.#home, "backup"), join(this.#home, "data"), { recursive: true });
    const received: SignedSlot[] = [];
    this.sentSinceRestore = received;
    // Others may relay what it signed before.
    this.seats.onMessage = (message, from) =>
      void (from === this.victim && received.push(...signedSlotsOf(message, this.victim)));
    // The others soon end the amnesia with a view change. It has to wait until `expectAmnesiaDetected` has looked.
    this.seats.delivers = ({ type }) => type !== "view-change";
    await this.run();
  }

  async silence(): Promise<EngineSilence | undefined> {
    return (await this.seats.tryStatus(this.victim))?.engine.silence;
  }

  async why(): Promise<WhyReport> {
    return parseWhyReport(await (await this.seats.connect()).call(this.victim, "why"));
  }

  async expectAmnesiaDetected(): Promise<{ readonly view: number; readonly seq: number }> {
    await until("the victim to learn its floor", async () => (await this.silence())?.floor !== undefined);
    const floor = (await this.silence())?.floor;
    if (floor === undefined) throw new TypeError("the victim reports no floor");
    const { headline } = await this.why();
    expect(headline).toMatch(
      /^Replica \d does not vote, because (replica \d holds .* signed by this replica, which its log lacks: an old copy of the data directory\?|its data directory is an old copy: it ends in view \d+, but .*replica\.voted records view \d+)/,
    );
    expect(headline).toContain(
      `votes again in a view after ${floor.view}, or in view ${floor.view} when its stable checkpoint is at ${floor.seq} or above`,
    );
    expect(this.sentSinceRestore).toEqual([]);
    this.seats.delivers = () => true;
    return floor;
  }

  async expectConsistent(floor: { readonly view: number; readonly seq: number }): Promise<void> {
    const { seats, sentSinceRestore } = this;
    expect(
      sentSinceRestore.filter(({ seq, view }) => view < floor.view || (view === floor.view && seq <= floor.seq)),
    ).toEqual([]);
    expect(await seats.acknowledged()).toEqual(Array.from({ length: seats.submitted }, (_, i) => i + 1));
    const head = await seats.oneHead();
    expect((await seats.status(0)).head.stateRoot).toBe(head.stateRoot);
    expect(seats.contradictions).toEqual([]);
  }

  /** Stops another replica, so that nothing is decided without the victim's votes. */
  async expectItsVotesCount(): Promise<void> {
    await this.seats.unseat(2);
    await this.order(2);
    expect(this.sentSinceRestore.length).toBeGreaterThan(0);
    await this.seats.seat(2);
  }
}

async function withScene(
  victim: number,
  parameters: HomesOptions["parameters"],
  play: (scene: Scene) => Promise<void>,
): Promise<void> {
  const scene = await Scene.of(victim, parameters);
  try {
    await play(scene);
  } finally {
    await scene.seats.stop();
  }
}

test(
  "a primary that is rolled back a few slots within its view signs nothing until the others have changed the view on its behalf",
  () =>
    // Without terms, the victim is still the primary when it is rolled back.
    withScene(0, { proposalDelayTicksMax: 0 }, async (scene) => {
      const { seats } = scene;
      await scene.order(5);
      await scene.restoreAfter(() => scene.order(6));
      const floor = await scene.expectAmnesiaDetected();
      await until("the victim to vote again", async () => {
        await seats.add();
        return (await scene.silence()) === undefined;
      });
      await scene.expectItsVotesCount();
      await scene.expectConsistent(floor);
    }),
  TIMEOUT_MS,
);

test(
  "with a rotating primary, a backup that is rolled back across checkpoints and views follows without voting, and then votes again",
  () =>
    withScene(3, { rotationCheckpoints: 1 }, async (scene) => {
      const { seats } = scene;
      await scene.order(K + 4);
      await scene.restoreAfter(() => scene.order(4 * K));
      const floor = await scene.expectAmnesiaDetected();
      await until("the victim to vote again", async () => {
        await seats.add();
        return (await scene.silence()) === undefined;
      });
      await scene.expectItsVotesCount();
      await scene.expectConsistent(floor);
    }),
  TIMEOUT_MS,
);
