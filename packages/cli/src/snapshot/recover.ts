/** Implements `recover plan`, `recover sign`, `recover merge` and `recover verify`. */
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { assert, traitsOf } from "@narses/core";
import {
  mergeRecovery,
  recoverCluster,
  recoveryApproval,
  signRecovery,
  type RecoveredCluster,
  type RecoveryApproval,
} from "@narses/host";
import { readArchive } from "@narses/admin";
import { keyFileOf, keyOf } from "../change/signer-key.ts";
import { EXIT, usage, type Exit } from "../failure.ts";
import { readCluster } from "../locations.ts";
import { appOf, type AppFlags, type Product } from "../product.ts";
import { readReceiptFile } from "../receipts/receipt-file.ts";
import type { CommandContext } from "../context.ts";
import { count, fields, plural } from "../table.ts";
import { fillHomes, newClusterOf } from "./restore.ts";
import { originText } from "./format.ts";
import { recordSuccessor, refuseSecondSuccessor } from "./signed-successors.ts";
import { runningWarnings } from "./successor-warnings.ts";
import type { SnapshotFlags } from "./flags.ts";

export interface RecoverFlags extends SnapshotFlags, AppFlags {
  readonly survivor?: readonly string[];
  readonly snapshot?: readonly string[];
  readonly archive?: readonly string[];
  readonly receipt?: readonly string[];
  readonly trustLog?: boolean;
  readonly until?: number;
  readonly trustState?: boolean;
  readonly secondSuccessor?: boolean;
  readonly accept?: number;
  readonly from?: readonly string[];
}

function findingsText(
  {
    origin: { seq, block, stateRoot },
    findings: { base, compared, trustedFrom, lastSeen, changeDropped, damage },
  }: RecoveredCluster,
  logs: string,
): string {
  const none =
    Object.keys(damage).length > 0
      ? "SUCH BLOCKS MAY BE IN THE DAMAGED DATA listed below"
      : "the sources contain no trace of such blocks";
  const unchecked =
    `results of blocks ${compared + 1} to ${seq}: they match the original results only if this is the application ` +
    "that the old cluster ran; a recent receipt can confirm that (--receipt FILE)";
  const seen =
    lastSeen > seq ? `slots ${seq + 1} to ${lastSeen} were in progress or decided, and are LEFT OUT${logs}` : none;
  return fields([
    [
      "began with",
      `the state after block ${base.seq}, ` +
        `from ${base.source}${base.proven ? "" : ", TAKEN ON TRUST: no quorum has signed it"}`,
    ],
    ["executed again", `${plural(seq - base.seq, "block")}, up to block ${seq} ${block}`],
    ...(compared < seq ? [["NOT COMPARED", unchecked] as const] : []),
    ...(trustedFrom === null
      ? []
      : [
          [
            "ON TRUST",
            `blocks from ${trustedFrom} on come from the survivors' logs: with fewer than a quorum of survivors, ` +
              "different blocks may have been decided",
          ] as const,
        ]),
    ["old state root", stateRoot],
    ["may be void", `receipts for blocks after ${seq}: ${seen}; the lost replicas may have had later blocks`],
    ...(changeDropped
      ? [
          [
            "left out",
            "a reconfiguration that was decided but had not taken effect: repeat it in the new cluster",
          ] as const,
        ]
      : []),
    ...Object.entries(damage).map(([name, problem]) => ["damaged", `${name}: ${problem}`] as const),
  ]);
}

export async function plan(
  context: CommandContext,
  directory: string,
  flags: RecoverFlags,
  product: Product,
): Promise<undefined> {
  const { survivor: survivors, snapshot: snapshots, until, trustState, trustLog } = flags;
  if ((survivors ?? snapshots ?? flags.archive) === undefined)
    throw usage("pass every source that remains: --survivor HOME, --snapshot FILE, --archive DIR", "survivor");
  const wanted = await newClusterOf(flags);
  const cluster = await readCluster(flags);
  const app = await appOf(product, flags);
  assert(app !== undefined, "a program has a state machine or takes --app");
  if (trustLog === true && traitsOf(cluster).certifiesBlocks)
    throw usage(
      "--trust-log is only for Raft and Multi-Paxos; in this cluster, commit certificates prove what was decided",
      "trust-log",
    );
  const archives = await Promise.all(
    (flags.archive ?? []).map((archive) => readArchive(archive, cluster, { salvage: true })),
  );
  const receipts = (flags.receipt ?? []).flatMap((file) => readReceiptFile(file).map(({ bytes }) => bytes));
  const onBlock = (seq: number): void => {
    context.signal.throwIfAborted();
    if (seq % 20 === 0) context.output.progress(`executed block ${count(seq)} again`, seq % 1_000 === 0);
  };
  const made = await recoverCluster(directory, {
    ...wanted,
    cluster,
    app,
    survivors,
    snapshots,
    archives,
    receipts,
    until,
    trustState,
    trustLog,
    onBlock,
  });
  const findings = findingsText(
    made,
    traitsOf(cluster).certifiesBlocks || trustLog === true ? "" : " (--trust-log includes them)",
  );
  const { value, text, warnings } = await fillHomes(context, { ...made, directory }, { flags, product }).catch(
    async (error: unknown) => {
      // Remove the new directory, so that the same command can be run again.
      await rm(directory, { recursive: true, force: true });
      throw error;
    },
  );
  const forSigners = [findings, ...warnings.map((warning) => `warning: ${warning}`)].join("\n");
  await writeFile(join(directory, "findings.txt"), `${forSigners}\n`, { flush: true });
  context.output.result({ ...value, ...made.findings }, `${findings}\n\n${text}`);
  return undefined;
}

/** Explains what the signatures prove when there are fewer than a reconfiguration would need. */
function shortfallText({ old, signed }: RecoveryApproval): string {
  const worth =
    old.admins === undefined && signed.length > old.f
      ? `More than f = ${old.f} replicas have signed, so at least one honest replica has. ` +
        "The others could still sign for a different successor."
      : "So few signatures prove nothing under the rules of the old cluster.";
  const accept = signed.length > 0 ? `, and verify with --accept ${signed.length}` : "";
  return (
    `${worth}\nLet the other signers sign their own copies of the directory, and add those with \`recover merge\`. If their keys are lost, the new cluster still runs: ` +
    `confirm its id with people whom you trust${accept}.`
  );
}

/** Prints the state of the approval, and returns whether there are enough signatures. */
function printApproval(
  { output }: CommandContext,
  approval: RecoveryApproval,
  accept: number = approval.needed,
  warnings: readonly string[] = [],
): boolean {
  const { cluster, clusterId, origin, old, signed, missing, needed } = approval;
  const approved = signed.length >= needed;
  const valid = signed.length >= accept;
  const rules = [
    "engine",
    "f",
    "admins",
    "clients",
    "clientKeys",
    "reads",
    "appVersion",
    "appHash",
    "parameters",
  ] as const;
  const changed = rules.filter((field) => !isDeepStrictEqual(cluster[field], old[field]));
  const verdict = approved
    ? output.style("green", "approved")
    : output.style("yellow", valid ? "NOT APPROVED, accepted as you asked" : "NOT APPROVED");
  const text = fields([
    [
      "recovery",
      `${verdict}: signed by ${plural(signed.length, old.admins === undefined ? "replica" : "administrator")} of ` +
        `epoch ${old.epoch}; signatures required: ${needed}`,
    ],
    ["new cluster", clusterId],
    ["origin", originText(origin)],
    ["old state root", origin.stateRoot],
    ["void", `receipts of the old cluster for blocks after ${origin.seq}`],
    ...cluster.replicas.map(
      ({ id, publicKey, addresses }) => [`replica ${id}`, `${publicKey} ${addresses.join(" ")}`] as const,
    ),
    ...changed.map(
      (field) =>
        [
          "changed",
          `${field}: ${JSON.stringify(old[field] ?? null)} → ${JSON.stringify(cluster[field] ?? null)}`,
        ] as const,
    ),
    ...signed.map((key) => ["signed", key] as const),
    ...missing.map((key) => ["not signed", key] as const),
  ]);
  output.result(
    {
      valid,
      approved,
      clusterId,
      origin,
      epoch: old.epoch,
      changed,
      signed,
      missing,
      needed,
      ...(warnings.length > 0 && { warnings }),
    },
    approved ? text : `${text}\n${shortfallText(approval)}`,
  );
  for (const warning of warnings) output.note(`warning: ${warning}`);
  return valid;
}

export async function sign(context: CommandContext, directory: string, flags: RecoverFlags): Promise<undefined> {
  const old = await readCluster(flags);
  const key = await keyOf(flags);
  if (flags.secondSuccessor !== true)
    await refuseSecondSuccessor(keyFileOf(flags), await recoveryApproval(directory, old));
  const approval = await signRecovery(directory, old, key);
  const warnings = [
    ...(await recordSuccessor(keyFileOf(flags), approval)),
    // A signer may reach a replica that the planner could not.
    ...(await runningWarnings(old, context.signal)),
  ];
  printApproval(context, approval, approval.needed, warnings);
  return undefined;
}

export async function merge(context: CommandContext, directory: string, flags: RecoverFlags): Promise<undefined> {
  printApproval(context, await mergeRecovery(directory, await readCluster(flags), flags.from ?? []));
  return undefined;
}

export async function verify(context: CommandContext, directory: string, flags: RecoverFlags): Promise<Exit> {
  return printApproval(context, await recoveryApproval(directory, await readCluster(flags)), flags.accept)
    ? EXIT.ok
    : EXIT.unverified;
}
