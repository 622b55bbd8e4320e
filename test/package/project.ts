/** A project of a user: a directory with nothing in it, npm with an empty cache, and the commands one types there. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

export interface Ended {
  readonly status: number | null;
  /** Both streams. */
  readonly said: string;
}

/** What npm and vitest tell their children is about this repository. */
export const userEnvironment = (): NodeJS.ProcessEnv =>
  Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) =>
        !/^(?:npm_(?!config_registry|config_userconfig)|pnpm_|vitest|node_options|node_env|init_cwd|narses_addon)/i.test(
          name,
        ),
    ),
  );

/** Since version 11, npm warns of unknown settings on the machine. Those say nothing about the package. */
const SETTINGS_WARNING = /^npm warn Unknown (?:user|global|env) config .*\n/gm;

/** The directory of every new project begins like this. */
export const PROJECT_START: string = join(tmpdir(), "narses-project-");

export class Project {
  readonly directory: string;

  /** A new one, unless a directory is given. */
  constructor(directory?: string) {
    this.directory = directory ?? mkdtempSync(PROJECT_START);
    if (directory === undefined)
      this.write("package.json", JSON.stringify({ name: "project", private: true, type: "module" }));
  }

  /** The project in a directory of this one. */
  within(name: string): Project {
    return new Project(this.path(name));
  }

  path(name: string): string {
    return join(this.directory, name);
  }

  write(name: string, text: string): void {
    mkdirSync(dirname(this.path(name)), { recursive: true });
    writeFileSync(this.path(name), text);
  }

  run(command: string, ...args: readonly string[]): Ended {
    const { status, stdout, stderr, error } = spawnSync(command, args, {
      cwd: this.directory,
      env: userEnvironment(),
      encoding: "utf8",
      maxBuffer: 64 << 20,
    });
    if (error !== undefined) throw error;
    return { status, said: stdout + stderr.replace(SETTINGS_WARNING, "") };
  }

  /** Returns what the command printed. @throws TypeError with that text if the command fails. */
  succeed(command: string, ...args: readonly string[]): string {
    const { status, said } = this.run(command, ...args);
    if (status !== 0) throw new TypeError(`${command} ${args.join(" ")} ended with status ${status}:\n${said}`);
    return said;
  }

  install(source: string): Ended {
    return this.run("npm", "install", "--no-fund", "--no-audit", "--cache", this.path(".cache"), source);
  }

  dispose(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}
