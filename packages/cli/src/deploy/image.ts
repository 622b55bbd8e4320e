/** Turns the user's project, which is the working directory, into a container image. */
import { readFileSync } from "node:fs";
import { posix, relative, sep } from "node:path";
import { usage } from "../failure.ts";
import { readJsonFile } from "../json-file.ts";
import type { AppFlags } from "../product.ts";
import { isInside, pathsOf, TEMPLATES, type Deployment } from "./deployment.ts";

interface Lock {
  readonly packages?: Readonly<Record<string, { readonly resolved?: string }>>;
}

/** Returns the `--app` option inside the image, which holds the working directory as /app. */
export function appInImage({ app }: AppFlags): readonly string[] {
  if (app === undefined || app.startsWith("narses:")) return app === undefined ? [] : ["--app", app];
  if (!isInside(".", app))
    throw usage(
      `--app ${app} is outside the working directory, which becomes the image; run this command in your project`,
      "app",
    );
  return ["--app", posix.join("/app", ...relative(".", app).split(sep))];
}

/** Returns how npm has installed narses here, or undefined if no readable lock file says so. */
function installedNarses(): { readonly resolved?: string } | undefined {
  try {
    return (readJsonFile("package-lock.json") as Lock).packages?.["node_modules/narses"];
  } catch {
    return undefined;
  }
}

/** Warns if `npm ci` would fail in the image, which has only the project's own files, and no git. */
export function imageWarnings(): readonly string[] {
  const installed = installedNarses();
  if (installed === undefined)
    return [
      "the image needs a package-lock.json with narses in this directory; run npm init --yes, and install narses with npm",
    ];
  const { resolved: source } = installed;
  if (source === undefined || /^https?:/.test(source)) return [];
  if (source.startsWith("file:") && isInside(".", source.slice("file:".length))) return [];
  const advice = "copy the tarball of narses into this directory, and run: npm install ./narses-*.tgz";
  return [`the image will not build, because it cannot install narses from ${source}; ${advice}`];
}

/** Returns the Dockerfile for the user's project. Docker takes the list of ignored files from beside it. */
export function imageFiles({ out, flags, homes }: Deployment): readonly (readonly [string, string])[] {
  const own = [flags.dir, out, flags.passphraseFile, ...homes.flatMap(pathsOf)];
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
