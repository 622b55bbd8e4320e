/** Reads the homes, lets a platform describe its files, and writes them. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { loadHomeFiles, type HomeFiles } from "@narses/host";
import type { Command } from "commander";
import type { CommandContext } from "../context.ts";
import { CommandError, EXIT, usage } from "../failure.ts";
import { homesIn } from "../locations.ts";
import { appOf } from "../product.ts";
import { plural } from "../table.ts";
import { composeFiles } from "./compose.ts";
import { labelOf, type Deployment, type Platform } from "./deployment.ts";
import { imageContents } from "./image-contents.ts";
import { gatewaysOf, isEncrypted, snapshotOf } from "./jobs.ts";
import { kubernetesFiles } from "./kubernetes.ts";
import { systemdFiles } from "./systemd.ts";

const PLATFORMS = { systemd: systemdFiles, compose: composeFiles, kubernetes: kubernetesFiles } as const;

async function readHomes(directory: string): Promise<Deployment["homes"]> {
  const found: readonly HomeFiles[] = await Promise.all(homesIn(directory).map((home) => loadHomeFiles(home)));
  const [first, ...others] = found.toSorted((a, b) => a.self - b.self);
  if (first === undefined)
    throw usage(
      `--dir ${directory} holds no home of a replica; pass a directory of \`init\`, or one that \`member join\` has completed`,
      "dir",
    );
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
  await appOf(product, flags);
  if (homes.some(({ keyPath }) => isEncrypted(keyPath)) && flags.passphraseFile === undefined)
    throw usage("the keys are encrypted, so the replicas need --passphrase-file to start", "passphrase-file");
  const setting = { platform, program, flags, homes };
  const jobs = { gateways: await gatewaysOf(setting), snapshot: await snapshotOf(setting) };
  const contents = platform === "systemd" ? [] : await imageContents({ flags, homes });
  const {
    files,
    commands,
    warnings = [],
  } = PLATFORMS[platform]({ ...given, ...jobs, homes, contents, name: labelOf(homes[0].cluster.name) });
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
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  for (const warning of warnings) output.note(`warning: ${warning}`);
  const lines = [
    `${out}/ has the files for ${plural(homes.length, "replica")}. Next:`,
    ...commands.map((command) => `  ${command}`),
  ];
  output.result({ files: paths.map(({ path }) => path), commands, warnings }, lines.join("\n"));
  return undefined;
}
