/** Runs `bench peers`, in which PBFT, Raft, etcd and CometBFT take turns under the same loads. */
import { median, type Metric, type Outcome, type Table } from "@narses/lab";
import { COMET_BFT } from "./cometbft.ts";
import { ETCD } from "./etcd.ts";
import { PeerCluster, versionOf } from "./peer.ts";
import { prepareCheckout } from "./program.ts";
import { BASELINES, ratiosOfRounds } from "./ratios.ts";
import { FIGURES, warmUpSection, warningsOf, type Rounds, type Turn } from "./rounds.ts";
import { CLIENTS, onRaft, openStage, saturating, shapeOf, type BenchOptions, type Shape } from "./shapes.ts";
import { takeTurns, type Contender } from "./turns.ts";
import { USERS_PER_CLIENT } from "./web-users.ts";

const PBFT = "Narses PBFT";
const TURN_MS = 1_000;

interface Load {
  readonly name: string;
  readonly clients: number;
  readonly inFlight: number;
  readonly throughGateway?: boolean;
  /** The length of a turn, if the default would give each user too few operations. */
  readonly turnMs?: number;
  /** The first row also gives the ratios of PBFT to its peers. */
  readonly rows: readonly [keyof Turn, ...(keyof Turn)[]];
}

type Systems = ReadonlyMap<string, (shape: Shape) => Promise<Contender>>;
type Measured = Load & { readonly rounds: Rounds };

const saturated = (name: string, { inFlight }: Shape, rows: Load["rows"]): Load => ({
  name: `${name}, ${CLIENTS * inFlight} in flight`,
  clients: CLIENTS,
  inFlight,
  rows,
});

const UNBUNDLED = shapeOf(4, 1, 128);
const BUNDLED = shapeOf(4, 100, 128);
const SINGLE: Load = { name: "one at a time", clients: 1, inFlight: 1, rows: ["p50", "p99", "cpuUs"] };
const ALONE_ROWS: Load["rows"] = ["rate", "p50", "cpuUs", "mainThreadUs"];
const ALONE = saturated("eight keys, each operation signed alone", UNBUNDLED, ALONE_ROWS);
const USERS = CLIENTS * UNBUNDLED.inFlight;
const BUNDLES = saturated("bundles of 100", BUNDLED, ["rate", "cpuUs", "mainThreadUs", "rssMb"]);

function loadsOfUsers(users: number): readonly Load[] {
  const ofUsers = { clients: users, inFlight: 1, rows: ALONE_ROWS, turnMs: 2 * TURN_MS };
  const throughGateway = `${USERS_PER_CLIENT * users} users through a gateway, ${users} in flight`;
  return [
    { ...ofUsers, name: `${users} users with their own connections` },
    { ...ofUsers, name: throughGateway, throughGateway: true },
  ];
}

function systemsOf({ program, onlyRatios, baseline: checkout }: BenchOptions): { systems: Systems; notes: string[] } {
  const systems = new Map([[PBFT, (shape: Shape): Promise<Contender> => openStage(program, shape)]]);
  if (checkout !== undefined) {
    for (const name of BASELINES) systems.set(name, (shape) => openStage(program, shape, { checkout }));
    if (onlyRatios) return { systems, notes: [] };
  }
  if (!onlyRatios) systems.set("Narses Raft", (shape) => openStage(program, onRaft(shape)));
  const notes = Object.entries({ etcd: ETCD, ...(!onlyRatios && { CometBFT: COMET_BFT }) }).map(([name, peer]) => {
    const found = versionOf(peer);
    if ("absent" in found) return `${name} was not measured, because ${found.absent}.`;
    systems.set(name, () => PeerCluster.open(peer, program));
    return `${name} had version ${found.version}.`;
  });
  return { systems, notes };
}

/** Starts one cluster of each system, which serves all the loads. */
async function measure(
  systems: Systems,
  shape: Shape,
  loads: readonly Load[],
  options: BenchOptions,
): Promise<readonly Measured[]> {
  const running = new Map<string, Contender>();
  try {
    for (const [name, open] of systems) {
      options.progress(`starting ${name}`);
      await open(shape).then(
        (contender) => running.set(name, contender),
        (error: unknown) => options.progress(`${name} failed: ${String(error).slice(0, 300)}`),
      );
    }
    const measured: Measured[] = [];
    for (const load of loads) {
      const request = { ...saturating({ ...shape, inFlight: load.inFlight }), durationMs: load.turnMs ?? TURN_MS };
      const plan = { ...load, request, isFirst: measured.length === 0, runsAlone: true };
      measured.push({ ...load, rounds: await takeTurns(running, plan, options) });
    }
    return measured;
  } finally {
    for (const contender of running.values()) await contender.close();
  }
}

/** The table of all figures has the warnings of the rounds. */
const headlineOf = (measured: readonly Measured[], peers: readonly string[]): Table => ({
  title: `Four PBFT replicas relative to ${peers.join(" and ")}`,
  columns: ["load", "measure", ...peers.map((peer) => `times ${peer}'s`)],
  rows: measured.map(({ name, rows: [of], rounds }) => [
    name,
    of === "rate" ? "rate" : "median latency",
    ...peers.map((peer) => median(rounds.ratios(PBFT, peer, of))),
  ]),
});

/** A system that is absent, fails or stays cold is noted below the table, and the rest continue. */
export async function sideBySide(options: BenchOptions): Promise<Outcome> {
  if (options.baseline !== undefined) await prepareCheckout(options.baseline);
  const { systems, notes } = systemsOf(options);
  // A tiny run only shows that each load works, so a few users are enough.
  const users = loadsOfUsers(options.tiny ? CLIENTS : USERS);
  // Lone operations come first. They take the most slots, so they warm up the code that runs once per slot.
  const measured = [
    ...(await measure(systems, UNBUNDLED, [SINGLE, ALONE, ...users], options)),
    ...(await measure(systems, BUNDLED, [BUNDLES], options)),
  ].reverse();
  const all = measured.map(({ rounds }) => rounds);
  const shown = [...systems.keys()].filter((name) => !BASELINES.includes(name));
  const metrics: Record<string, Metric> = {};
  for (const { name, rows, rounds } of measured) {
    for (const system of shown) {
      for (const of of rows) {
        const value = rounds.median(system, of);
        if (!Number.isNaN(value)) metrics[`${system}, ${name}, ${FIGURES[of].unit}`] = { ...FIGURES[of], value };
      }
    }
  }
  const table = {
    title: "Operations of 128 bytes",
    columns: ["load", "measure", ...shown],
    rows: measured.flatMap(({ name, rows, rounds }) =>
      rows.map((of, i) => [i === 0 ? name : "", FIGURES[of].unit, ...shown.map((system) => rounds.median(system, of))]),
    ),
    note: [...notes, ...warningsOf(all, shown)].join(" "),
  };
  const peers = ["CometBFT", "etcd"].filter((name) => systems.has(name));
  return {
    summary: peers.length > 0 ? [headlineOf(measured, peers), table] : [table],
    sections: [...(options.baseline === undefined ? [] : [ratiosOfRounds(PBFT, all)]), warmUpSection(all)],
    metrics,
  };
}
