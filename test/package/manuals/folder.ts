/** A user's folder with recorded examples, which can import today's `narses` only through its public entries. */
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";
import { createCluster } from "narses";
import manifest from "../../../package.json" with { type: "json" };
import { root } from "../../docs/pages.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { reservePorts } from "../../support/ports.ts";
import { Child } from "../../support/processes.ts";
import { userEnvironment } from "../project.ts";
import type { Examples } from "./collect.ts";

// A process starts much faster from the checkout's bundle than from the sources.
const checkout = (await import(join(root, "packages/narses/build/checkout.mjs"))) as { freshBundle(): Promise<URL> };
const bundle = await checkout.freshBundle();

const { ENTRIES } = (await import(join(root, "packages/narses/build/bundle.mjs"))) as { ENTRIES: object };
const { writeTypes } = (await import(join(root, "packages/narses/build/types.mjs"))) as {
  writeTypes: (root: string, outdir: string, entries: object) => Promise<void>;
};

const DEPENDENCIES = ["zod", "express", "libsql", "pg", "esbuild", "oidc-provider", "openid-client", "@types"];

const TSCONFIG = {
  extends: join(root, "apps/docs/tsconfig.json"),
  compilerOptions: {
    declaration: true,
    customConditions: [],
    noUnusedLocals: false,
    noUnusedParameters: false,
    moduleDetection: "force",
    typeRoots: [join(root, "node_modules/@types")],
  },
  include: ["**/*.ts"],
};

export class Folder {
  readonly environment = userEnvironment();
  readonly #directory = temporaryDirectory();
  /** The files that have not been translated to JavaScript yet. */
  readonly #scripts: string[];

  constructor(files: Examples) {
    this.#scripts = Object.keys(files).filter((name) => /\.[jt]s$/.test(name));
    for (const [name, text] of Object.entries(files)) this.write(name, text);
    this.write("package.json", '{ "type": "module" }');
    this.#installNarses();
    for (const name of DEPENDENCIES)
      symlinkSync(join(root, "apps/docs/node_modules", name), this.path(`node_modules/${name}`));
  }

  path(name: string): string {
    return join(this.#directory, name);
  }

  write(name: string, text: string): void {
    mkdirSync(dirname(this.path(name)), { recursive: true });
    writeFileSync(this.path(name), text);
  }

  copy(from: string, to: string): void {
    cpSync(this.path(from), this.path(to), { recursive: true });
  }

  /** Returns the compiler's errors. */
  async compile(): Promise<readonly string[]> {
    await writeTypes(root, this.path("node_modules/narses/dist"), ENTRIES);
    this.write("tsconfig.json", JSON.stringify(TSCONFIG));
    const compiler = join(root, "test/node_modules/typescript-native/bin/tsc");
    const { stdout, stderr } = await this.spawn(process.execPath, compiler, "--pretty", "false").ended();
    return (stdout + stderr).match(/^\S.*/gm) ?? [];
  }

  spawn(program: string, ...args: readonly string[]): Child {
    return new Child(program, args, { cwd: this.#directory, env: this.environment }).logOnFailure();
  }

  node(...args: readonly string[]): Child {
    if (this.#scripts.length > 0) this.#translate();
    return this.spawn(process.execPath, ...args.map((arg) => arg.replace(/\.ts$/, ".js")));
  }

  /** Runs one of today's programs, such as `narses status`. */
  command(line: string): Child {
    const [program, ...words] = line.split(" ");
    return this.spawn(process.execPath, fileURLToPath(new URL(`program-${program}.js`, bundle)), ...words);
  }

  /** Creates a cluster on free ports, because other tests use the default ones. Returns the path of its file. */
  async createCluster(name: string, replicas = 1): Promise<string> {
    const [port = 0] = await reservePorts(replicas);
    return (await createCluster(this.path(name), { replicas, port })).clusterPath;
  }

  /** Creates the folder `cluster`, and starts its one replica. Returns the path of its file. */
  async startCluster(app: string): Promise<string> {
    const cluster = await this.createCluster("cluster");
    await this.command(`narses start --home cluster/replica-0 --app ${app}`).printed(/^ready/m);
    return cluster;
  }

  /** Removes the types beforehand, because a loader would slow down the start of every process. */
  #translate(): void {
    const { outputFiles } = buildSync({
      absWorkingDir: this.#directory,
      entryPoints: this.#scripts.splice(0),
      outdir: ".",
      outbase: ".",
      target: "node26",
      write: false,
      logLevel: "error",
    });
    for (const { path, text } of outputFiles) writeFileSync(path, text.replaceAll('.ts"', '.js"'));
  }

  /** Installs the package's own manifest. Each entry takes its code from the checkout's bundle. */
  #installNarses(): void {
    this.write("node_modules/narses/package.json", JSON.stringify(manifest));
    for (const entry of Object.values(manifest.exports)) {
      if (typeof entry === "string") continue;
      this.write(`node_modules/narses/${entry.default}`, `export * from "${bundle.href}${basename(entry.default)}";`);
    }
  }
}
