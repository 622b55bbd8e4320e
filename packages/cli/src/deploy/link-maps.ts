/**
 * Moves the links of an old cluster out of the chart and the jobs' Secrets, into ConfigMaps of their own. Kubernetes
 * stores 1 MiB in each such object, and helm keeps a whole release, with the chart and what it renders, in one Secret.
 */
import { join } from "node:path";
import { clusterIdOf } from "@narses/client";
import type { ClusterConfig } from "@narses/core";
import { jsonText, linkFileOf, linkFilesOf } from "@narses/host";
import { usage } from "../failure.ts";
import { CLUSTER_FILE, jobsOf, type Deployment, type Job } from "./deployment.ts";

/** A cluster file up to this size keeps its links in the chart, and in the Secret of a job. */
const CHART_CLUSTER_FILE_BYTES_MAX = 256 << 10;
/** A ConfigMap holds at most this much. */
const CONFIG_MAP_BYTES_MAX = 1 << 20;

export interface LinkMaps {
  /** The replicas' cluster file, for the chart. */
  readonly clusterText: string;
  /** The deployment, whose jobs take their cluster files from `files` if the links have moved. */
  readonly deployment: Deployment;
  /** The path within OUT of each link file. Number N belongs into the ConfigMap NAME-links-N. */
  readonly linkFiles: readonly string[];
  /** The contents of the new files, by their paths within OUT. */
  readonly files: ReadonlyMap<string, string>;
}

const withoutLinks = ({ links: _links, ...founded }: ClusterConfig): string => jsonText(founded);
const countOf = ({ links = [] }: ClusterConfig): number => links.length;
const isLarge = (file: ClusterConfig): boolean =>
  countOf(file) > 0 && jsonText(file).length > CHART_CLUSTER_FILE_BYTES_MAX;

function linkTexts(file: ClusterConfig): readonly string[] {
  return linkFilesOf(file, 0, CONFIG_MAP_BYTES_MAX).map((linkFile) => {
    const text = jsonText(linkFile);
    if (text.length <= CONFIG_MAP_BYTES_MAX) return text;
    const problem = `the link that ends epoch ${linkFile.after} needs ${text.length} bytes`;
    throw usage(`${problem}, but a ConfigMap holds ${CONFIG_MAP_BYTES_MAX}; use systemd or compose`, "dir");
  });
}

/** All pods share the longest chain that any of their cluster files has. */
export function linkMapsOf(deployment: Deployment): LinkMaps {
  const { out, homes, gateways, snapshot, archive } = deployment;
  const own = homes[0].epochs.file;
  const isOurs = (file: ClusterConfig): boolean => clusterIdOf(file) === homes[0].epochs.clusterId;
  const ofJobs = jobsOf(deployment).map(({ cluster }) => cluster);
  const all = [own, ...ofJobs.filter(isOurs)];
  if (!all.some(isLarge)) return { clusterText: jsonText(own), deployment, linkFiles: [], files: new Map() };

  const longest = all.reduce((a, b) => (countOf(b) > countOf(a) ? b : a));
  const files = new Map(
    linkTexts(longest).map((text, index) => [linkFileOf(`links/${CLUSTER_FILE}`, index + 1), text]),
  );
  const linkFiles = [...files.keys()];
  const shorten = <J extends Job>(job: J): J => {
    if (!isOurs(job.cluster)) return job;
    const path = `${job.name}/${CLUSTER_FILE}`;
    files.set(path, withoutLinks(job.cluster));
    const source = join(out, path);
    return { ...job, files: job.files.map((file) => (file.name === CLUSTER_FILE ? { ...file, source } : file)) };
  };
  const shortened = {
    ...deployment,
    gateways: gateways.map(shorten),
    snapshot: snapshot && shorten(snapshot),
    archive: archive && shorten(archive),
  };
  return { clusterText: withoutLinks(own), deployment: shortened, linkFiles, files };
}
