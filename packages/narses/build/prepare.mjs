/**
 * Builds the package when npm or pnpm packs it, which they also do for a git URL. `prepare` runs at every install in a
 * checkout too, and then does nothing. For a git URL, npm has installed only the root's dependencies. This script
 * installs the others with pnpm, and removes them after the build.
 */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../../../", import.meta.url));
const modules = join(root, "node_modules");

// The inner install inherits only the registry settings. Options such as `--global` must not reach it.
const PASSED =
  /^npm_config_(?:registry|userconfig|globalconfig|cache|cafile|ca|strict_ssl|(?:https?_|no)?proxy|[^/@]*[/@].*)$/i;
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(?:npm|pnpm)_/i.test(name) || PASSED.test(name)),
);

function run(command, args) {
  const { status, error } = spawnSync(command, args, {
    cwd: root,
    env,
    stdio: "inherit",
    shell: process.platform === "win32" && command === "npx",
  });
  if (status !== 0)
    throw new TypeError(`${command} ${args.join(" ")} ended with ${error?.message ?? `status ${status}`}`);
}

/** npm sets `npm_package_resolved` only when it packs. */
const isPacking = process.env.npm_lifecycle_event !== "prepare" || process.env.npm_package_resolved !== undefined;

if (isPacking) {
  const hasAll = existsSync(join(modules, ".modules.yaml"));
  if (!hasAll) {
    const { packageManager } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
    rmSync(modules, { recursive: true, force: true });
    run("npx", [
      "--yes",
      packageManager,
      "install",
      "--frozen-lockfile",
      "--ignore-scripts",
      "--filter",
      "narses",
      "--filter",
      "@narses/narses...",
      "--filter",
      "@narses/ledger...",
      "--filter",
      "@narses/etcd...",
      "--filter",
      "@narses/zookeeper...",
      "--filter",
      "@narses/consul...",
    ]);
  }
  run(process.execPath, [fileURLToPath(new URL("package.mjs", import.meta.url))]);
  if (!hasAll) rmSync(modules, { recursive: true, force: true });
}
