/** Describes what is to be deployed, for the three platforms alike. */
import { existsSync, readFileSync } from "node:fs";
import { isAbsolute, posix, relative, resolve, sep } from "node:path";
import type { HomeFiles } from "@narses/replica";
import { usage } from "../failure.ts";
import type { AppFlags, Product } from "../product.ts";

/** The files that `deploy` copies have the same place in a checkout and in the installed package. */
export const TEMPLATES: URL = new URL("../../deploy/", import.meta.url);

export type Platform = "systemd" | "compose" | "kubernetes";

export interface DeployFlags extends AppFlags {
  readonly dir: string;
  readonly adminPort: number;
  readonly passphraseFile?: string;
  readonly user?: string;
  readonly image?: string;
}

export interface Deployment {
  readonly out: string;
  readonly flags: DeployFlags;
  readonly product: Product;
  /** The cluster's name as a DNS label, which names the units, containers and Kubernetes objects. */
  readonly name: string;
  /** The homes of one cluster, in order of replica id. */
  readonly homes: readonly [HomeFiles, ...HomeFiles[]];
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
    .replace(/^[^a-z]+|-+$/g, "");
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
  return (JSON.parse(readFileSync(resolve(home, "member.json"), "utf8")) as { readonly addresses: readonly string[] })
    .addresses;
}

/** Returns the `--app` option inside the image, which holds the working directory as /app. */
export function appInImage({ app }: AppFlags): readonly string[] {
  if (app === undefined || app.startsWith("narses:")) return app === undefined ? [] : ["--app", app];
  const path = relative(".", app);
  if (path.split(sep)[0] === ".." || isAbsolute(path))
    throw usage(
      `--app ${app} is outside the working directory, which becomes the image; run this command in your project`,
      "app",
    );
  return ["--app", posix.join("/app", ...path.split(sep))];
}

/** Warns if the working directory cannot become an image. */
export function imageWarnings(): readonly string[] {
  if (existsSync("package-lock.json") && readFileSync("package-lock.json", "utf8").includes('"node_modules/narses"'))
    return [];
  return [
    "the image needs a package-lock.json with narses in this directory; run npm init --yes, and install narses with npm",
  ];
}

/** Returns the Dockerfile for the user's project. Docker takes the list of ignored files from beside it. */
export function imageFiles({ out, flags, homes }: Deployment): readonly (readonly [string, string])[] {
  const own = [
    flags.dir,
    out,
    flags.passphraseFile,
    ...homes.flatMap(({ dataDirectory, keyPath }) => [dataDirectory, keyPath]),
  ];
  const inProject = own.flatMap((path) => (path === undefined ? [] : [relative(".", path).split(sep).join("/")]));
  const patterns = inProject
    .filter((path) => path !== "" && !path.startsWith(".."))
    .map((path) => path.replace(/[\\*?[\]!#]/g, "\\$&"));
  const ignored = [
    "# Everything else in the project ends up in the image, so add your other secrets here.",
    ...["key", "pem", "token", "tokens", "snapshot"].map((ending) => `**/*.${ending}`),
    "**/.env*",
    "**/node_modules",
    ".git",
    ...new Set(patterns),
  ];
  return [
    ["Dockerfile", readFileSync(new URL("project.Dockerfile", TEMPLATES), "utf8")],
    ["Dockerfile.dockerignore", `${ignored.join("\n")}\n`],
  ];
}
