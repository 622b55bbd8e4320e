/** Runs a service of several parties on a test bench, and lets one of them send whatever it likes. */
import { createHash } from "node:crypto";
import { AppRejection, signingKeyFromSeed, toHex, type Application } from "narses";
import { createTestBench, testKey } from "narses/testing";
import { expect } from "vitest";

const replicaKey = (id: number) => signingKeyFromSeed(new Uint8Array(32).fill(id + 1));
export const publicKeyOf = (id: number) => toHex(replicaKey(id).publicKey);

/** A party signs as NAME with its gateway's key, and as NAME-admin with its admin key. */
export const partyOf = (name: string, prefixes: string[], rights: string[] = []) => ({
  name,
  keys: [testKey(name), testKey(`${name}-admin`)],
  prefixes,
  rights,
});

export interface Grants {
  number: number;
  quotaBytes: number;
  parties: (ReturnType<typeof partyOf> & { lifetimes?: string[] })[];
  repair?: string;
}

interface Answer {
  grants: Grants;
  ballot: { number: number; cluster: string; votes: { replica: string; turns: number }[] };
}

/** Blocks hold signatures over this, so the tests spell the format out. */
function fingerprintOf({ number, quotaBytes, parties, repair }: Grants): string {
  const rows = parties.map(({ name, keys, prefixes, rights, lifetimes }) => [
    name,
    keys,
    prefixes,
    rights,
    ...(lifetimes ? [lifetimes] : []),
  ]);
  return createHash("sha256")
    .update(JSON.stringify([number, quotaBytes, rows, ...(repair === undefined ? [] : [repair])]))
    .digest("hex");
}

/** A test reconfigures or restores the cluster by changing `cluster`. Operations reach the replicas unchecked. */
export async function foundService<Op, Result, Meta>(
  { operation: _schema, ...app }: Application<Op, Result, unknown, Meta>,
  genesis: object,
  version = 3,
) {
  const cluster = { id: "ab".repeat(32), f: 1, replicaKeys: [0, 1, 2, 3].map(publicKeyOf) };
  const inCluster: Application<Op, Result, unknown, Meta> = {
    ...app,
    apply: (op, context) => app.apply(op, Object.assign({}, context, { membership: { f: cluster.f, cluster } })),
  };
  const bench = await createTestBench(inCluster, { genesis, version, guard: false });
  const ask = () => bench.query("grants") as Answer;
  const service = {
    bench,
    cluster,
    grants: () => ask().grants,
    propose: (changes: Partial<Grants>): Grants => ({ ...ask().grants, number: ask().ballot.number + 1, ...changes }),
    approval(id: number, proposal: Grants | null) {
      const { ballot } = ask();
      const replica = publicKeyOf(id);
      const last = ballot.votes.find((vote) => vote.replica === replica && ballot.cluster === cluster.id);
      const signed = [cluster.id, ballot.number, (last?.turns ?? 0) + 1, proposal && fingerprintOf(proposal)];
      const signature = replicaKey(id).sign(Buffer.from(`narses/service-grants\0${JSON.stringify(signed)}`));
      return { type: "approve-grants", replica, proposal, signature };
    },
    /** Returns the result, or the code of the refusal. */
    send(operation: unknown, as = "alice"): unknown {
      try {
        return bench.apply(operation as Op, { as });
      } catch (error) {
        if (!(error instanceof AppRejection)) throw error;
        return error.code;
      }
    },
    approve: (id: number, proposal: Grants | null): unknown => service.send(service.approval(id, proposal)),
    decide(changes: Partial<Grants>): void {
      const proposal = service.propose(changes);
      expect([service.approve(0, proposal), service.approve(1, proposal)]).toEqual([false, true]);
    },
  };
  return service;
}

export type Choose = <const Value>(...values: readonly Value[]) => Value;

/** Draws the fields of each type of operation. A new type does not compile until it has an entry. */
export type Draws<Op extends { type: string }> = {
  [Type in Op["type"]]: () => Omit<Op & { type: Type }, "type">;
};

export function chooser(seed: number): Choose {
  let draws = 0;
  return (...values) =>
    values[createHash("sha256").update(`${seed}/${draws++}`).digest().readUInt32BE() % values.length]!;
}

interface Misconduct {
  readonly choose: Choose;
  readonly draws: Readonly<Record<string, () => object>>;
  /** The types that make up half of all operations. */
  readonly frequent: readonly string[];
  /** Returns everything that mallory must not change. */
  readonly observe: () => unknown;
}

/** Mallory has replica 3, the retired replica 4, two client keys and a retired one. She has seen a withdrawn approval. */
export function misbehave<Op, Result, Meta>(
  service: Awaited<ReturnType<typeof foundService<Op, Result, Meta>>>,
  { choose, draws, frequent, observe }: Misconduct,
): void {
  const takeover = service.propose({ quotaBytes: 1, parties: [partyOf("mallory", ["/"])] });
  const withdrawn = service.approval(0, takeover);
  expect([service.send(withdrawn), service.approve(0, null)]).toEqual([false, false]);
  const approval = () => {
    const own = service.approval(choose(3, 3, 4), choose(takeover, takeover, null));
    return choose(own, own, withdrawn, { ...own, replica: publicKeyOf(1) });
  };
  const all: Misconduct["draws"] = { ...draws, "approve-grants": approval };
  const [before, grants] = [observe(), service.grants()];
  let accepted = 0;
  for (let step = 0; step < 400; step++) {
    const type = choose(choose(...frequent), choose(...Object.keys(all)));
    const as = choose("mallory", "mallory", "mallory-admin", "mallory-retired");
    const outcome = service.send({ type, ...all[type]!() }, as);
    expect(outcome).not.toBe("OPERATION_INVALID");
    if (typeof outcome !== "string") accepted++;
    if (as === "mallory-retired" && grants.parties.length > 0 && type !== "adopt" && type !== "approve-grants")
      expect(outcome).toMatch(/^(PERMISSION_DENIED|NO_AUTH|FORBIDDEN)$/);
    service.bench.outage(choose(0, 0, 0, 0, 0, 400 * 86_400_000));
    service.bench.advance(choose(0, 0, 0, 700));
    expect(observe(), `mallory gained something by ${type} in step ${step}`).toEqual(before);
  }
  expect(service.grants()).toEqual(grants);
  expect(accepted).toBeGreaterThan(25);
}
