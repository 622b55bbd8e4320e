/**
 * Plays users whose keys the counter enrols and removes all the time, in a run with the feature "parties". A member
 * forwards their ordered questions to replicas that may lag, and repeats old ones. The oracle `parties` judges each result.
 */
import { requestId, toHex, type Bundle, type SigningKey } from "@narses/core";
import { encodePayload } from "@narses/wire";
import type { Random } from "../base/random.ts";
import { Violation } from "../base/violation.ts";
import type { SimBlock } from "../engine/app.ts";
import type { World } from "../world.ts";
import { VISITORS, type ClusterSetup } from "./cluster-setup.ts";
import { isEnrolled } from "./counter-app.ts";

const VISIT_MEAN_US = 60_000;
const REPEAT_PROBABILITY = 0.3;
const DENIED = "!ACCESS_DENIED";

export class Visitors {
  private readonly world: World;
  private readonly setup: ClusterSetup;
  private readonly random: Random;
  private readonly keys: readonly SigningKey[];
  private readonly sent: Bundle[] = [];
  /** The last slot that was judged, and the counter after it. An old cluster begins with an unknown counter. */
  private judgedSeq = 0;
  private count: number | undefined;
  private hasBegun = false;

  constructor(world: World, setup: ClusterSetup) {
    this.world = world;
    this.setup = setup;
    this.random = world.random.split("visitors");
    this.keys = VISITORS.map((name) => setup.cryptography.signingKey(name));
  }

  /** Call this once the first client exists, which forwards the bundles. */
  begin(): void {
    if (this.hasBegun) return;
    this.hasBegun = true;
    this.visit();
  }

  /** Call this for each block of a correct replica. The oracle `execution` checks that a refused id never executes. */
  onBlock({ header, batch, results }: SimBlock): void {
    if (header.seq <= this.judgedSeq) return;
    this.judgedSeq = header.seq;
    const settings = this.world.book.at(header.seq);
    for (const [index, bundle] of (batch?.bundles ?? []).entries()) {
      const visitor = this.keys.findIndex(({ publicKey }) => toHex(publicKey) === toHex(bundle.publicKey));
      for (const word of results[index]?.split(" ") ?? []) {
        const result = word.slice(word.indexOf(":") + 1);
        const counted = /^\d+/.exec(result)?.[0];
        if (counted !== undefined) this.count = Math.max(this.count ?? 0, Number(counted));
        if (this.count === undefined || (counted === undefined && result !== DENIED)) continue;
        const isStranger =
          settings.parameters.admitsByParty === true && visitor >= 0 && !isEnrolled(visitor, this.count);
        if (result === DENIED) this.world.features?.occurred("parties", settings);
        if (isStranger === (result === DENIED)) continue;
        const who = `a key ${isStranger ? "without" : "with"} a party`;
        this.world.failure ??= new Violation("safety", "parties", `${who} got ${result} in slot ${header.seq}`);
      }
    }
  }

  private visit(): void {
    const { world, random, sent } = this;
    const [member] = world.clients;
    if (member === undefined || world.healed) return;
    const bundle = sent.length > 0 && random.chance(REPEAT_PROBABILITY) ? random.pick(sent) : this.sign(member);
    // One replica often judges the key otherwise than the primary does.
    world.sendBundle(member, random.pick(world.nodes).id, bundle);
    world.scheduler.after(random.exponential(VISIT_MEAN_US), () => this.visit());
  }

  private sign(member: World["clients"][number]): Bundle {
    const { sent, random } = this;
    const operations = [{ kind: "query", payload: encodePayload(null) }] as const;
    // A visitor gives up on its older questions, but keeps a few of them open to a late repetition.
    const ids = { session: 0, ridFirst: requestId(sent.length + 1), ackLow: Math.max(0, sent.length - 8) };
    const bundle = this.setup.rosters.of(0).codec.makeBundle({ ...ids, key: random.pick(this.keys), operations });
    sent.push(bundle);
    this.world.onSubmitted(member, bundle);
    return bundle;
  }
}
