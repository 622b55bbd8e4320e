/** Reads the homes, lets a platform describe its files, and writes them. */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { makeSyncedDirectory, writeSynced } from "@narses/storage";
import { checkRulesFile } from "@narses/core";
import { loadHomeFiles, type HomeFiles } from "@narses/host";
import type { Command } from "commander";
import type { CommandContext } from "../context.ts";
import { CommandError, EXIT, usage } from "../failure.ts";
import { homesIn } from "../locations.ts";
import { refuseUncheckedCode } from "../founding/rules.ts";
import { appOf } from "../product.ts";
import { plural } from "../table.ts";
import { composeFiles } from "./compose.ts";
import {
  addressesOf,
  jobsOf,
  labelOf,
  socketOf,
  type Deployment,
  type HostDeployment,
  type Platform,
  type Written,
} from "./deployment.ts";
import { imageContents } from "./image-contents.ts";
import { archiveOf, gatewaysOf, isEncrypted, snapshotOf } from "./jobs.ts";
import { kubernetesFiles } from "./kubernetes.ts";
import { systemdFiles } from "./systemd.ts";

const noHome = (directory: string): CommandError =>
  usage(
    `--dir ${directory} holds no home of a replica; pass a directory of \`init\`, or one that \`member join\` has completed`,
    "dir",
  );

function filesFor(platform: Platform, deployment: HostDeployment): Written {
  if (platform !== "kubernetes") return (platform === "systemd" ? systemdFiles : composeFiles)(deployment);
  const [first, ...others] = deployment.homes;
  if (first === undefined) throw noHome(deployment.flags.dir);
  return kubernetesFiles({ ...deployment, homes: [first, ...others] });
}

async function readHomes(directory: string): Promise<readonly HomeFiles[]> {
  const found: readonly HomeFiles[] = await Promise.all(homesIn(directory).map((home) => loadHomeFiles(home)));
  const [first, ...others] = found.toSorted((a, b) => a.self - b.self);
  if (first === undefined) return [];
  const misfit = others.find(
    ({ self, epochs }, index) =>
      epochs.clusterId !== first.epochs.clusterId || self === (others[index - 1] ?? first).self,
  );
  if (misfit !== undefined)
    throw usage(
      `${misfit.home} belongs to another cluster than ${first.home}, or repeats a replica id; move it away`,
      "dir",
    );
  return [first, ...others];
}

function requireOwnFiles(home: HomeFiles, homes: readonly HomeFiles[], platform: Platform): void {
  if (!existsSync(home.keyPath))
    throw usage(`replica ${home.self} has no key at ${home.keyPath}; pass only the homes that you run`, "dir");
  // Each pod has its own volumes, and each unit may go to the host of its replica.
  const hostOf = (each: HomeFiles): string => socketOf(addressesOf(each)[0] ?? "").host;
  const neighbours = homes.filter(
    (each) => platform !== "kubernetes" && each !== home && hostOf(each) === hostOf(home),
  );
  for (const field of ["keyPath", "dataDirectory", "markerDirectory"] as const) {
    const other = neighbours.find((each) => each[field] === home[field]);
    if (other !== undefined)
      throw usage(
        `replica ${home.self} shares ${home[field]} with replica ${other.self}; give each its own in replica.json`,
        "dir",
      );
  }
}

export async function deploy(
  { output }: CommandContext,
  {
    platform,
    program,
    ...given
  }: Pick<Deployment, "out" | "flags" | "product"> & { readonly platform: Platform; readonly program: Command },
): Promise<undefined> {
  const { out, flags, product } = given;
  const homes = await readHomes(flags.dir);
  for (const home of homes) requireOwnFiles(home, homes, platform);
  const app = await appOf(product, flags);
  for (const home of homes) {
    const { cluster } = home.epochs.current;
    if (app !== undefined && cluster.appHash !== undefined) checkRulesFile(app, cluster);
    refuseUncheckedCode(home, flags, product);
  }
  if (homes.some(({ keyPath }) => isEncrypted(keyPath)) && flags.passphraseFile === undefined)
    throw usage("the keys are encrypted, so the replicas need --passphrase-file to start", "passphrase-file");
  const setting = { platform, program, flags, homes };
  const others = { gateways: await gatewaysOf(setting), snapshot: await snapshotOf(setting), archive: undefined };
  const jobs = { ...others, archive: await archiveOf(setting, jobsOf(others)) };
  const all = jobsOf(jobs);
  const cluster = (homes[0] ?? all[0])?.cluster;
  if (cluster === undefined || !existsSync(flags.dir)) throw noHome(flags.dir);
  const jobFiles = all.flatMap(({ files }) => files);
  const contents = platform === "systemd" ? [] : await imageContents({ flags, homes }, jobFiles);
  const deployment = { ...given, ...jobs, homes, contents, name: labelOf(cluster.name) };
  const { files, commands, warnings = [], archiveLog } = filesFor(platform, deployment);
  const paths = [...files].map(([file, text]) => ({ path: join(out, file), text }));
  const edited = paths.find(({ path, text }) => existsSync(path) && readFileSync(path, "utf8") !== text);
  if (edited !== undefined && flags.force !== true) {
    const problem = `${edited.path} exists with other contents, which may be your edits; nothing was written`;
    throw new CommandError(
      "FILE_EXISTS",
      EXIT.setup,
      `${problem}. Choose another directory and compare the two, or pass --force`,
      {
        file: edited.path,
      },
    );
  }
  for (const { path, text } of paths) {
    makeSyncedDirectory(dirname(path));
    writeSynced(path, text);
  }
  for (const warning of warnings) output.note(`warning: ${warning}`);
  const hasArchive = jobs.archive !== undefined;
  const keyAdvice = "At each start, the archive logs its key for keepBlocks.archive in replica.json. Read it with:";
  const lines = [
    `${out}/ has the files for ${plural(homes.length, "replica")}, ${plural(jobs.gateways.length, "gateway")} (--gateway), ` +
      `${jobs.snapshot === undefined ? "no" : "a"} daily snapshot (--snapshot) and ${hasArchive ? "an" : "no"} archive (--archive). Next:`,
    ...commands.map((command) => `  ${command}`),
    ...(hasArchive ? [keyAdvice, `  ${archiveLog}`] : []),
  ];
  output.result(
    { files: paths.map(({ path }) => path), commands, warnings, ...(hasArchive && { archiveLog }) },
    lines.join("\n"),
  );
  return undefined;
}
