/** Implements `snapshot restore`. Its output warns that creating a new cluster does not repair the old one. */
import { basename } from "node:path";
import {
  fingerprintOf,
  loadMember,
  restoreCluster,
  restoreHome,
  type NewClusterOptions,
  type RestoredHome,
} from "@narses/host";
import { CommandError, EXIT, usage } from "../failure.ts";
import { clusterPath as oldPath, readPassphrase } from "../options.ts";
import { readCluster, requireHome } from "../locations.ts";
import type { Product } from "../product.ts";
import { argument, type Args, type CommandContext } from "../context.ts";
import { joiningSteps } from "../founding/text.ts";
import { fields } from "../table.ts";
import { approvalBeside } from "./approval.ts";
import { megabytes, originText, progressOf, snapshotFields } from "./format.ts";
import { loopbackWarnings, runningWarnings } from "./successor-warnings.ts";
import type { SnapshotFlags } from "./flags.ts";

export async function restore(
  context: CommandContext,
  args: Args,
  flags: SnapshotFlags,
  product: Product,
): Promise<undefined> {
  const file = argument(args, 0);
  if ((flags.home === undefined) === (flags.newCluster === undefined))
    throw usage("pass either --home, to restore a replica, or --new-cluster, if the old cluster is lost", "home");
  await (flags.home === undefined
    ? intoNewCluster(context, file, flags.newCluster ?? "", { flags, product })
    : intoHome(context, file, flags.home, product));
  return undefined;
}

const startLine = ({ name, loadApp }: Product, home: string, more = ""): string =>
  `${name} start --home ${home}${loadApp === undefined ? " --app FILE" : ""}${more}`;

function homeText(home: string, restored: RestoredHome, product: Product): string {
  if (restored.as === "member")
    return (
      `${fields([["restored", `into ${home}`], ...snapshotFields(restored)])}\n` +
      "The replica will fetch the later changes from the others, and serve requests without voting. " +
      "It votes again once it cannot contradict a vote that it has forgotten.\n" +
      `Start it once with: ${startLine(product, home, " --rejoin")}`
    );
  const { origin, stateRoot, pages, bytes } = restored;
  const rows = [
    ["restored", `into ${home}, as the initial state of its cluster`],
    ["cluster", originText(origin)],
    ["state root", stateRoot],
    ["size", `${megabytes(bytes)}, ${pages} pages kept`],
  ] as const;
  return (
    `${fields(rows)}\nEvery replica must show this state root. Start it with: ` +
    `${startLine(product, home)} (once with --rejoin, if it has run before)`
  );
}

async function intoHome(
  { output, signal }: CommandContext,
  file: string,
  home: string,
  product: Product,
): Promise<void> {
  requireHome(home);
  const restored = await restoreHome(home, file, { onProgress: progressOf(output, "restoring"), signal });
  output.result({ file, home, ...restored }, homeText(home, restored, product));
}

interface Wanted {
  readonly flags: SnapshotFlags;
  readonly product: Product;
}

/** Returns the options of a new cluster from the flags. */
export async function newClusterOf({
  reason,
  replicas,
  host,
  port,
  member,
  passphraseFile,
}: SnapshotFlags): Promise<Omit<NewClusterOptions, "cluster">> {
  if (reason === undefined)
    throw usage(
      "--reason is required: it records permanently in the new cluster file why the old cluster was replaced",
      "reason",
    );
  const passphrase = readPassphrase(passphraseFile);
  const topology = {
    ...(replicas !== undefined && { replicas }),
    ...(host !== undefined && { hosts: host }),
    ...(port !== undefined && { port }),
    ...(member !== undefined && { members: await Promise.all(member.map(loadMember)) }),
  };
  return { reason, ...topology, ...(passphrase !== undefined && { passphrase }) };
}

async function intoNewCluster(context: CommandContext, file: string, directory: string, wanted: Wanted): Promise<void> {
  const made = await restoreCluster(directory, file, {
    ...(await newClusterOf(wanted.flags)),
    cluster: await readCluster(wanted.flags),
  });
  const { value, text } = await fillHomes(context, { ...made, file, directory }, wanted);
  context.output.result(value, text);
}

type NewCluster = Awaited<ReturnType<typeof restoreCluster>> & { readonly file: string; readonly directory: string };

/** Restores the initial state into the homes that stay on this machine, and returns the report on the new cluster. */
export async function fillHomes(
  { output, signal }: CommandContext,
  made: NewCluster,
  { flags, product }: Wanted,
): Promise<{ readonly value: object; readonly text: string; readonly warnings: readonly string[] }> {
  const { host, passphraseFile } = flags;
  const unlock = passphraseFile === undefined ? "" : ` --passphrase-file ${passphraseFile}`;
  const { file, directory, origin, homes, clusterPath, created } = made;
  const approval = approvalBeside(clusterPath);
  const isHere = host === undefined || host.length < 2;
  const roots = new Set<string>();
  for (const home of isHere ? homes : []) {
    const restored = await restoreHome(home, file, { onProgress: progressOf(output, `${home}: restoring`), signal });
    if (restored.as === "genesis") roots.add(restored.stateRoot);
  }
  const [stateRoot = null] = roots;
  if (roots.size > 1) {
    const message =
      `the homes in ${directory} have different states: ${[...roots].join(", ")}; ` +
      "test this machine's memory and disk";
    throw new CommandError("DATA_CORRUPT", EXIT.internal, message);
  }
  const old = await readCluster(flags);
  const warnings = [...(await runningWarnings(old, signal)), ...loopbackWarnings(old, made.cluster)];
  const hasMembers = flags.member !== undefined;
  const fingerprint = fingerprintOf(made.cluster);
  const joining = hasMembers ? joiningSteps(product, clusterPath, fingerprint, ` --snapshot ${basename(file)}`) : [];
  const next = isHere
    ? homes.map((home) => `  ${startLine(product, home, unlock)} &`)
    : homes.flatMap((home, i) => [
        `  scp -r ${home} ${file} ${(host[i] ?? "").replace(/:\d+$/, "")}:`,
        `  # there: ${product.name} snapshot restore ${basename(file)} --home replica-${i}, ` +
          `then ${startLine(product, `replica-${i}`, unlock)}`,
      ]);
  const text = [
    output.style("yellow", `A NEW CLUSTER, NOT A REPAIR: ${clusterPath}`),
    `It ${originText(origin)}.`,
    ...(approval === "unsigned"
      ? ["- It is NOT APPROVED until those who could reconfigure the old cluster have signed for it."]
      : []),
    `- It lacks whatever the old cluster executed after block ${origin.seq}, ` +
      "so receipts for later blocks are void. Contact the clients that hold such receipts.",
    "- The old cluster must not continue, or the two histories will diverge. Stop its replicas and keep their disks.",
    "- Clients need the new cluster.json, and start new sessions. " +
      "A client with an unanswered operation should check the state before it submits again.",
    "- Blocks count from 1 again. Old receipts verify with the old cluster.json: keep it.",
    `- Keep ${file} permanently: every new member, and every replica that loses its disk, must start from it.`,
    "- Rights within the application stay with the old keys: keep the old admin.key, and pass it with --key.",
    ...(passphraseFile === undefined && !hasMembers
      ? ["- The new keys are not encrypted, even if the old ones were. Encrypting them requires --passphrase-file."]
      : []),
    "Next:",
    `  ${product.name} recover sign ${directory} --cluster ${oldPath(flags)} --key FILE    # each ` +
      (made.cluster.admins === undefined ? "old replica.key" : "administrator"),
    ...next,
    ...joining,
    ...warnings.map((warning) => output.style("yellow", `warning: ${warning}`)),
  ].join("\n");
  return {
    value: {
      file,
      directory,
      cluster: clusterPath,
      replicas: homes,
      created,
      origin,
      stateRoot,
      approval,
      fingerprint,
      ...(warnings.length > 0 && { warnings }),
    },
    text,
    warnings,
  };
}
