/** Runs the checks of `doctor`, and prints what they found. */
import type { StateMachine } from "@narses/core";
import {
  dryStart,
  loadHome,
  loadHomeFiles,
  PRUNING_PAUSED,
  pruningOf,
  type HomeFiles,
  type ReplicaHome,
} from "@narses/host";
import type { CommandContext } from "../context.ts";
import { EXIT, failureOf, type Exit } from "../failure.ts";
import { readPassphrase } from "../options.ts";
import { appOf, type AppFlags, type Product } from "../product.ts";
import { plural } from "../table.ts";
import { checkCluster } from "./cluster.ts";
import { attempt, finding, type Finding } from "./finding.ts";
import { checkHome } from "./home.ts";
import { checkMachine } from "./machine.ts";
import { checkPeers } from "./peers.ts";

export interface DoctorFlags extends AppFlags {
  readonly home?: string;
  readonly passphraseFile?: string;
  readonly timeout: number;
  readonly clients?: "open";
}

const COLOURS = { ok: "green", warning: "yellow", failure: "red" } as const;

function checkStart(home: ReplicaHome, app: StateMachine | undefined): Promise<Finding> {
  return attempt("start", async () => {
    const damage = await dryStart(home, app);
    if (damage !== undefined) return finding("start", "warning", `${damage.message}. The next start repairs this`);
    const more = app === undefined ? "; pass --app to check the application's version too" : "";
    return finding("start", "ok", `the files and the data pass the checks of a start${more}`);
  });
}

async function checkReplica(
  { output, signal }: CommandContext,
  home: HomeFiles,
  flags: DoctorFlags,
  app: StateMachine | undefined,
): Promise<readonly Finding[]> {
  let opened: ReplicaHome | undefined;
  const keyFinding = await attempt("replica key", async () => {
    opened = await loadHome(home.home, readPassphrase(flags.passphraseFile));
    return finding(
      "replica key",
      "ok",
      `it can be read, and belongs to replica ${home.self} of ${JSON.stringify(home.cluster.name)}`,
    );
  });
  const own = [...(await checkHome(home))];
  if (opened !== undefined) own.push(await checkStart(opened, app));
  output.progress(`asking the peers for up to ${flags.timeout} s`, false);
  return [keyFinding, ...own, ...(await checkPeers(home, opened?.signingKey, flags.timeout * 1_000, signal))];
}

export async function doctor(context: CommandContext, flags: DoctorFlags, product: Product): Promise<Exit> {
  const { output } = context;
  const findings: Finding[] = [];
  const unreadable = (error: unknown): undefined =>
    void findings.push(finding("home", "failure", failureOf(error).message));
  const home = flags.home === undefined ? undefined : await loadHomeFiles(flags.home).catch(unreadable);
  findings.unshift(...(await checkMachine(home?.dataDirectory ?? ".", home?.diskReserveBytes ?? 0)));
  let app = flags.app === undefined && home !== undefined ? await appOf(product, flags) : undefined;
  if (flags.app !== undefined)
    findings.push(
      await attempt("application", async () => {
        app = await appOf(product, flags);
        return finding("application", "ok", `${flags.app} loads`);
      }),
    );
  if (home !== undefined) {
    findings.push(...(await checkReplica(context, home, flags, app)));
    findings.push(...checkCluster(home, product, flags.clients === "open"));
    if (pruningOf(home.keepBlocks, product.keepBlocksByDefault)?.isPaused === true)
      findings.push(finding("pruning", "failure", PRUNING_PAUSED));
    const own = await product.checkHome?.({ ...flags, dir: home.home, key: home.keyPath }, context.signal);
    findings.push(...(own ?? []));
  }
  const [failures = 0, warnings = 0] = ["failure", "warning"].map(
    (wanted) => findings.filter(({ level }) => level === wanted).length,
  );
  const width = Math.max(...findings.map(({ check }) => check.length));
  const lines = findings.map(
    ({ check, level, text }) => `${output.style(COLOURS[level], level.padEnd(7))}  ${check.padEnd(width)}  ${text}`,
  );
  const more = flags.home === undefined ? " Pass --home to check a replica's keys, ports, peers and clock too." : "";
  output.result(
    { failures, warnings, findings },
    [...lines, "", `${plural(failures, "failure")} and ${plural(warnings, "warning")}.${more}`].join("\n"),
  );
  return failures === 0 ? EXIT.ok : EXIT.setup;
}
