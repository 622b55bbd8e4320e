/** Implements `member new`, `member review` and `member join`. */
import { join as joinPath } from "node:path";
import { clusterIdOf, Epochs } from "@narses/client";
import { originOf, type ClusterConfig } from "@narses/core";
import {
  clientKeysOf,
  createParty,
  fingerprintOf,
  joinCluster,
  loadCluster,
  openAccessOf,
  placeIn,
  restoreHome,
  type MemberFile,
} from "@narses/host";
import { genesisNotices, noticesAsFounded } from "../cluster/notices.ts";
import { noticeLines, visible } from "@narses/admin";
import type { CommandContext } from "../context.ts";
import { usage } from "../failure.ts";
import { readPassphrase } from "../options.ts";
import { appExample, type Product } from "../product.ts";
import { originText, progressOf } from "../snapshot/format.ts";
import { departuresOf, reviewText, type GenesisFindings } from "./text.ts";

/** Each command requires the options that it needs. */
export interface PartyFlags {
  readonly host: string;
  readonly websocketPort?: number;
  readonly name?: string;
  readonly as?: number;
  readonly passphraseFile?: string;
  readonly cluster?: string;
  readonly fingerprint: string;
  readonly snapshot?: string;
}

function startLine(product: Product, home: string, { passphraseFile }: PartyFlags): string {
  const unlock = passphraseFile === undefined ? "" : ` --passphrase-file ${passphraseFile}`;
  return `${product.name} start --home ${home}${appExample(product)}${unlock}`;
}

export async function create(
  { output }: CommandContext,
  home: string,
  flags: PartyFlags,
  product: Product,
): Promise<undefined> {
  const { host, websocketPort, name, as: id } = flags;
  if ((id === undefined) !== (flags.cluster === undefined))
    throw usage("to join a running cluster, pass both --cluster and --as; to found a new one, pass neither", "as");
  const joins = id === undefined ? undefined : { id, cluster: await loadCluster(String(flags.cluster)) };
  const { clientKeyFiles = [] } = product;
  const passphrase = readPassphrase(flags.passphraseFile);
  const member = createParty(home, { host, websocketPort, name, passphrase, clientKeyFiles, joins });
  const file = joinPath(home, "member.json");
  const notices = joins && (await noticesAsFounded(product, joins.cluster));
  const next =
    joins === undefined
      ? [`Whoever assembles the cluster runs: ${product.name} init DIR --member FILE --member FILE …`]
      : [
          `If the cluster already has a replica ${joins.id}, a plan with this file REPLACES it.`,
          `The cluster's fingerprint is ${fingerprintOf(joins.cluster)}; compare it with a party that you trust.`,
          `Start the replica, which waits until a plan admits it: ${startLine(product, home, flags)}`,
          `Whoever plans the change runs: ${product.name} cluster plan change.json --member FILE`,
          ...noticeLines(notices ?? [], new Epochs(joins.cluster).current.cluster),
        ];
  const lines = [
    `${home}/ holds the keys of ${member.name}, whose replica is reached at ${member.addresses.join(", ")}`,
    `  secret, and never sent to anybody: ${["replica.key", "admin.key", ...clientKeyFiles].join(", ")}`,
    `  public, and the only file to send: ${file}`,
  ];
  output.result({ home, file, ...member, notices }, [...lines, ...next].join("\n"));
  return undefined;
}

/** A cluster that continues another one takes its state from a snapshot, so it has no genesis to review. */
async function reviewGenesis(product: Product, cluster: ClusterConfig, member: MemberFile): Promise<GenesisFindings> {
  if (originOf(cluster) !== undefined) return [];
  return (await product.reviewGenesis?.(cluster, member)) ?? [];
}

export async function review(
  { output }: CommandContext,
  home: string,
  flags: PartyFlags,
  product: Product,
): Promise<undefined> {
  const cluster = await loadCluster(String(flags.cluster));
  const { member, id } = await placeIn(home, cluster);
  const findings = await reviewGenesis(product, cluster, member);
  const notices = await genesisNotices(product, cluster);
  const differences = departuresOf(cluster, product);
  const fingerprint = fingerprintOf(cluster);
  const origin = originOf(cluster);
  const warning = openAccessOf(
    cluster,
    cluster.replicas.flatMap(({ addresses }) => addresses),
  );
  const snapshot = origin === undefined ? "" : " --snapshot FILE";
  const lines = [
    reviewText(cluster, [member.publicKey, ...clientKeysOf(member)], findings, differences),
    "",
    ...(warning === undefined ? [] : [`warning: ${warning}`]),
    ...noticeLines(notices ?? [], cluster),
    `fingerprint  ${output.style("bold", fingerprint)}`,
    "Compare it with EVERY other party, over a channel that the assembler does not control. Each must run one replica",
    "of this list, and no replica may be left over. If you all have the same fingerprint, run:",
    `  ${product.name} member join ${home} --cluster ${flags.cluster} --fingerprint ${fingerprint}${snapshot}`,
  ];
  output.result(
    {
      home,
      replica: id,
      fingerprint,
      clusterId: clusterIdOf(cluster),
      warning,
      findings,
      notices,
      differences,
      cluster,
    },
    lines.join("\n"),
  );
  return undefined;
}

export async function join(
  { output, signal }: CommandContext,
  home: string,
  flags: PartyFlags,
  product: Product,
): Promise<undefined> {
  const cluster = await loadCluster(String(flags.cluster));
  const origin = originOf(cluster);
  if (origin !== undefined && flags.snapshot === undefined)
    throw usage(
      `this cluster continues another one, so pass the snapshot with which it begins: --snapshot FILE`,
      "snapshot",
    );
  if (origin === undefined && flags.snapshot !== undefined)
    throw usage("this cluster does not continue another one, so it begins with no snapshot", "snapshot");
  const findings = await reviewGenesis(product, cluster, (await placeIn(home, cluster)).member);
  const notices = await genesisNotices(product, cluster);
  const replica = await joinCluster(home, cluster, {
    fingerprint: flags.fingerprint,
    clientKeyFiles: product.clientKeyFiles,
  });
  if (flags.snapshot !== undefined)
    await restoreHome(home, flags.snapshot, { onProgress: progressOf(output, "restoring"), signal });
  const lines = [
    `${home}/ is now the home of replica ${replica}${origin === undefined ? "" : `, in a cluster that ${originText(origin)}`}.`,
    `  check the machine:  ${product.name} doctor --home ${home}`,
    `  start the replica:  ${startLine(product, home, flags)}`,
    `  use the cluster:    ${product.name} status --dir ${home}`,
    ...findings.flatMap(([name, text]) => (name === "WARNING" ? [`warning: ${visible(text)}`] : [])),
    ...noticeLines(notices ?? [], cluster),
  ];
  output.result({ home, replica, clusterId: clusterIdOf(cluster), notices }, lines.join("\n"));
  return undefined;
}
