/** Turns the user's project, which is the working directory, into a container image. */
import { readFileSync } from "node:fs";
import { posix, relative, sep } from "node:path";
import { usage } from "../failure.ts";
import type { AppFlags } from "../product.ts";
import { isInside, TEMPLATES, type HostDeployment } from "./deployment.ts";
import { lockedPackages } from "./image-contents.ts";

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

/** Warns if `npm ci` would fail in the image, which has only the project's own files, and no git. */
export function imageWarnings(): readonly string[] {
  const installed = lockedPackages()["node_modules/narses"];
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

/** Builders differ in the ignore file that they read, so the Dockerfile itself names every file. */
export function imageFiles({ contents }: HostDeployment): readonly (readonly [string, string])[] {
  // Each COPY is a layer, and an image has room for only about a hundred.
  const copies = [...new Set(contents.map((file) => posix.dirname(file)))].map((folder) => {
    const files = contents.filter((file) => posix.dirname(file) === folder);
    return `COPY ${JSON.stringify([...files, posix.join("/app", folder, "/")])}`;
  });
  const template = readFileSync(new URL("project.Dockerfile", TEMPLATES), "utf8");
  const ignored = ["# BuildKit sends only these files to the builder.", "*", ...contents.map((file) => `!${file}`)];
  return [
    ["Dockerfile", template.replace(/^COPY .*$/m, () => copies.join("\n"))],
    ["Dockerfile.dockerignore", `${ignored.join("\n")}\n`],
  ];
}
