/**
 * Runs `bench mirrors`, which compares reads from a mirror with ordered reads, and measures what mirrors cost a replica.
 * The cases take turns on one cluster, so a change in the machine's load affects them alike.
 */
import { NarsesError } from "@narses/core";
import { figure, median, type Metric, type Outcome } from "@narses/lab";
import type { FollowRequest, LoadRequest } from "./load-spec.ts";
import { withStage, type BenchOptions } from "./shapes.ts";
import { Stage, type Usage } from "./stage.ts";

const N = 4;
const CONCURRENT = 64;
const MIRRORS = [0, 1, 16, 64] as const;
/** The default of `connect`. The client bundles concurrent calls, which makes ordered reads as cheap as they get. */
const BUNDLES_IN_FLIGHT = 4;

interface Plan {
  readonly warmUpMs: number;
  readonly measureMs: number;
  readonly repeats: number;
}

interface Case {
  readonly name: string;
  readonly mirrors: number;
  readonly inFlight: number;
  readonly reads?: "ordered" | "mirror";
}

const READS: readonly Case[] = [
  { name: "ordered", mirrors: 0, inFlight: CONCURRENT, reads: "ordered" },
  { name: "from a mirror", mirrors: 1, inFlight: CONCURRENT, reads: "mirror" },
];
const WRITES: readonly Case[] = MIRRORS.flatMap((mirrors) =>
  [1, CONCURRENT].map((inFlight) => ({ name: `${inFlight} in flight, ${mirrors} following`, mirrors, inFlight })),
);

function planOf({ quick, tiny }: Pick<BenchOptions, "quick" | "tiny">): Plan {
  if (tiny) return { warmUpMs: 100, measureMs: 300, repeats: 1 };
  return { warmUpMs: 1_500, measureMs: 1_000, repeats: quick ? 1 : 3 };
}

/** Returns the measurements of each case. The first turn warms the processes up and is not counted. */
async function inTurns(stage: Stage, cases: readonly Case[], options: BenchOptions): Promise<readonly Usage[][]> {
  const { warmUpMs, measureMs, repeats } = planOf(options);
  const usages = cases.map((): Usage[] => []);
  const follow = (mirrors: number): Promise<void> =>
    stage.load.call("follow", { cluster: stage.homes.cluster, mirrors } satisfies FollowRequest);
  let following = 0;
  for (let turn = 0; turn <= repeats; turn++) {
    for (const [i, { name, mirrors, inFlight, reads }] of cases.entries()) {
      if (mirrors !== following) await follow(mirrors);
      following = mirrors;
      const request: LoadRequest = {
        arrival: { type: "closed", inFlight },
        unit: 1,
        payloadBytes: 128,
        durationMs: turn === 0 ? warmUpMs : measureMs,
        ...(reads !== undefined && { reads }),
      };
      const { load, usage } = await stage.measure(request);
      if (load.failed > 0) throw new NarsesError("CALL_FAILED", `${name}: ${String(load.firstFailure)}`);
      options.progress(`${name}: ${figure(load.operations)} calls, ${figure(totalUs(usage))} µs of CPU each`);
      if (turn > 0) usages[i]?.push(usage);
    }
  }
  await follow(0);
  return usages;
}

const totalUs = ({ serversUs, clientUs }: Usage): number => serversUs + clientUs;
const replicaUs = ({ serversUs }: Usage): number => serversUs / N;
const cpu = (value: number): Metric => ({ value, unit: "µs", kind: "cpu", better: "lower" });

export function mirrors(options: BenchOptions): Promise<Outcome> {
  const opening = Stage.open({ program: options.program, n: N, bundlesInFlight: BUNDLES_IN_FLIGHT });
  return withStage(opening, async (stage) => {
    await stage.connect(1);
    const rowsOf = async (cases: readonly Case[], cost: typeof totalUs): Promise<(readonly [string, number])[]> => {
      const usages = await inTurns(stage, cases, options);
      return cases.map(({ name }, i) => [name, median(usages[i]?.map(cost) ?? [])]);
    };
    const reads = await rowsOf(READS, totalUs);
    const writes = await rowsOf(WRITES, replicaUs);
    const tables = [
      {
        title: `${CONCURRENT} concurrent linearizable reads, ${N} PBFT replicas, no writes`,
        columns: ["read", "CPU µs per read, replicas and reader"],
        rows: reads,
      },
      {
        title: "Writes of 128 bytes from one client, while mirrors follow",
        columns: ["writes and mirrors", "CPU µs per write, mean of the replicas"],
        rows: writes,
      },
    ];
    return {
      summary: tables,
      metrics: Object.fromEntries([...reads, ...writes].map(([name, us]) => [`${name} CPU`, cpu(us)])),
    };
  });
}
