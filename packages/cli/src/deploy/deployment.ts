/** Describes what is to be deployed, for the three platforms alike. */
import { isAbsolute, relative, resolve, sep } from "node:path";
import type { HomeFiles } from "@narses/host";
import type { AppFlags, Product } from "../product.ts";
import { readJsonFile } from "@narses/admin/internal";

/** The files that `deploy` copies have the same place in a checkout and in the installed package. */
export const TEMPLATES: URL = new URL("../../deploy/", import.meta.url);

export type Platform = "systemd" | "compose" | "kubernetes";

export interface DeployFlags extends AppFlags {
  readonly dir: string;
  readonly adminPort: number;
  readonly passphraseFile?: string;
  readonly user?: string;
  readonly image?: string;
  readonly include?: readonly string[];
}

export interface Deployment {
  readonly out: string;
  readonly flags: DeployFlags;
  readonly product: Product;
  /** The cluster's name as a DNS label, which names the units, containers and Kubernetes objects. */
  readonly name: string;
  /** The homes of one cluster, in order of replica id. */
  readonly homes: readonly [HomeFiles, ...HomeFiles[]];
  /** The files of the project that go into the image. */
  readonly contents: readonly string[];
}

/** What a platform makes of a deployment. */
export interface Written {
  /** The contents of the files, by their paths within OUT. */
  readonly files: ReadonlyMap<string, string>;
  /** The shell commands that put the files to use. */
  readonly commands: readonly string[];
  readonly warnings?: readonly string[];
}

export function labelOf(clusterName: string): string {
  const label = clusterName
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .slice(0, 40)
    .replace(/^[^a-z]+|-$/g, "");
  return label === "" ? "narses" : label;
}

/** Quotes a word for a POSIX shell, if it needs that. */
export const shellWord = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

/** Returns the host and the port of a multiaddr. */
export function socketOf(address: string): { readonly host: string; readonly port: number } {
  const [, , host = "", , port] = address.split("/");
  return { host, port: Number(port) };
}

/** Returns the addresses at which others reach a home's replica. A joining replica has them only in its member file. */
export function addressesOf({ home, joins, cluster, self }: HomeFiles): readonly string[] {
  if (!joins) return cluster.moved?.[self] ?? cluster.replicas[self]?.addresses ?? [];
  return (readJsonFile(resolve(home, "member.json")) as { readonly addresses: readonly string[] }).addresses;
}

export function isInside(directory: string, path: string): boolean {
  const way = relative(directory, path);
  return way.split(sep)[0] !== ".." && !isAbsolute(way);
}

/** Returns the files and folders that a replica opens, wherever replica.json puts them. */
export function pathsOf({
  keyPath,
  dataDirectory,
  markerDirectory,
  adminTls,
  adminTokenFile,
}: HomeFiles): readonly string[] {
  const paths = [keyPath, dataDirectory, markerDirectory, adminTls?.cert, adminTls?.key, adminTls?.ca, adminTokenFile];
  return paths.filter((path) => path !== undefined);
}

/** Returns a home's replica.json as it is written, with its paths unresolved. */
export const settingsIn = ({ home }: HomeFiles): Readonly<Record<string, unknown>> =>
  readJsonFile(resolve(home, "replica.json")) as Record<string, unknown>;
