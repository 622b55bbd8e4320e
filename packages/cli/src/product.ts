/**
 * Describes the program that embeds the generic commands: its name, its vocabulary and its state machine, if it has
 * one.
 */
import type { AppClient, Client } from "@narses/client";
import type { ClusterConfig, StateMachine } from "@narses/core";
import type { Command } from "commander";
import type { ClientFlags } from "./options.ts";

/** Tells the generic commands, such as `registerStart`, about the program and its state machine. */
export interface Product {
  /** The command name, as shown in help and advice. */
  readonly name: string;
  /** The singular word for what clients submit, such as "operation" or "payment". */
  readonly operation: string;
  /** The cluster directory that the help shows in its examples. */
  readonly directory: string;
  /** Loads the factory of the state machine. Without it, commands that run a state machine take `--app FILE`. */
  readonly loadApp?: () => Promise<() => StateMachine>;
  /** The number of blocks that `start` keeps if replica.json has no "keepBlocks". By default all are kept. */
  readonly keepBlocksByDefault?: number;
  /** The client keys that `member new` creates besides admin.key, as paths within the party's directory. */
  readonly clientKeyFiles?: readonly string[];
  /**
   * Checks what the genesis of a new cluster gives to a founding party. `member review` shows the findings.
   * @throws when the party must not join.
   */
  readonly reviewGenesis?: (
    cluster: ClusterConfig,
    party: { readonly name: string; readonly adminKey: string },
  ) => Promise<readonly (readonly [name: string, value: string])[]>;
  /** The rules and the parameters that `init` adds to the defaults. `cluster plan --upgrade` adopts rules and switches. */
  readonly newClusters?: { readonly appVersion?: number; readonly parameters?: Partial<ClusterConfig["parameters"]> };
  /**
   * Returns warnings about a step of a plan, for its planner and its signers. They may have no `client`.
   * @throws when the step would break the application.
   */
  readonly reviewChange?: (
    current: ClusterConfig,
    next: ClusterConfig,
    client?: AppClient,
  ) => Promise<readonly string[]>;
  /**
   * Returns a sentence for each right that the state machine gives to one of these keys, with the step that ends it.
   * `cluster plan` replaces a party only once its keys have none.
   */
  readonly rightsOf?: (keys: readonly string[], client: AppClient) => Promise<readonly string[]>;
  /** Adds the program's own checks to `doctor --home`. The flags name the home, and the key of its replica. */
  readonly checkHome?: (
    flags: ClientFlags & { readonly dir: string },
    signal: AbortSignal,
  ) => Promise<
    readonly { readonly check: string; readonly level: "ok" | "warning" | "failure"; readonly text: string }[]
  >;
  /**
   * Checks a restored state, and returns its findings as names and values for display.
   * @throws when the state is inconsistent.
   */
  readonly examine?: (client: Client) => Promise<readonly (readonly [name: string, value: string])[]>;
}

/** The `--app` option, which commands have when the `Product` has no state machine of its own. */
export interface AppFlags {
  /** The path of a folder of rules files, or of a module that exports the state machine. */
  readonly app?: string;
}

/** Adds `--app FILE`, unless the program has its own state machine. */
export function addAppOption(command: Command, { loadApp }: Product, required: boolean): Command {
  if (loadApp !== undefined) return command;
  const flag = "--app <FILE>";
  const text =
    "folder of rules files from `narses build`, or a module that exports the state machine as `app`; narses:log is a built-in log of messages";
  return required ? command.requiredOption(flag, text) : command.option(flag, text);
}

/**
 * The program's state machine, or the one that --app names.
 * @throws CommandError APP_INVALID when the file exports none.
 */
export async function appOf(
  { loadApp }: Product,
  { app, guard }: AppFlags & { readonly guard?: boolean },
): Promise<StateMachine | undefined> {
  if (loadApp !== undefined) return (await loadApp())();
  if (app === undefined) return undefined;
  const { loadAppModule } = await import("@narses/rules/sources");
  return (await loadAppModule(app, { guard })).app;
}

/** Returns the `--app` option for help examples, or nothing if the program has its own state machine. */
export const appExample = ({ loadApp }: Product): string => (loadApp === undefined ? " --app rules" : "");
