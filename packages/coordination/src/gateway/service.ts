/** What a service tells the commands `init`, `gateway` and `dev`, which all services share. */
import type { ClusterConfig, Logger, StateMachine } from "@narses/core";
import type { Mirror } from "@narses/mirror";
import type { Command, Product } from "@narses/cli";
import type { GrantTerms } from "../machine/grants.ts";
import type { Listener, Pages } from "@narses/gateway";
import type { PartySeal } from "./party-seal.ts";

/** The parts that a running gateway gives to the service's protocol. */
export interface GatewayParts {
  /** The gateway's default name, which is that of its home directory. */
  readonly name: string;
  /** The gateway's home directory, in which the service may keep files of its own. */
  readonly home: string;
  readonly mirror: Mirror;
  /** The instance of the state machine that the mirror runs. */
  readonly app: StateMachine;
  readonly listener: Listener;
  readonly logger: Logger;
  /** Follows another cluster with the key and the cluster file in another gateway home. The caller closes the mirror. */
  follow(home: string, app: StateMachine, signal: AbortSignal): Promise<Mirror>;
  /** Sets the pages that the ports of `--listen-metrics-urls` serve once the gateway has started. */
  setPages?(pages: Pages): void;
  /** Loads the gateway's key, to sign texts for the other gateways of its party. */
  loadSeal?(): PartySeal;
}

/** `GenesisFlags` and `ServeFlags` are the values of the service's own options, each of which is optional. */
export interface Service<GenesisFlags extends object = object, ServeFlags extends object = object> extends Product {
  readonly loadApp: () => Promise<() => StateMachine>;
  /** The script of the program, which `dev` runs for each replica. */
  readonly script: string;
  /** The port on which the service's clients expect it. */
  readonly port: number;
  /** The protocols that TLS offers, with the preferred one first. */
  readonly protocols: readonly string[];
  /** The bytes that tell a client that the gateway has not started yet. Without them, its connection is only closed. */
  readonly notReadyAnswer?: string;
  /** The pages for probes while the gateway starts. By default, they are those of `gatewayPages`. */
  readonly startingPages?: Pages;
  /** The terms of a state machine from `defineServiceMachine`. With them, the commands offer grants. */
  readonly terms?: GrantTerms;
  /** The version of the rules that new and upgraded clusters get. It needs `terms`, and the default is 2. */
  readonly rulesVersion?: number;
  /** The service's word for a lease that records its owner. An upgrade warns about those that have none. */
  readonly ownedLease?: string;
  /** The option of `grants plan` that proposes the repair in `terms`. */
  readonly repairOption?: {
    readonly flags: string;
    /** A few words for the list of commands, such as "root's password". */
    readonly subject: string;
    readonly description: string;
    /** Turns the option's argument into the repair. By default, they are the same. */
    read?(argument: string): Promise<string>;
  };
  /** Adds the options that `genesisOf` reads. */
  addGenesisOptions(command: Command): void;
  /** `admin` is the public key of the cluster's admin, in hex. */
  genesisOf(flags: Partial<GenesisFlags>, admin?: string): object;
  /** Adds the options that `serve` reads. */
  addServeOptions(command: Command): void;
  /** Throws if the options contradict each other. It runs before anything starts. */
  checkFlags?(flags: Partial<ServeFlags>): void;
  /** Throws if the options do not suit the cluster. It gets the cluster file first, and later the current epoch. */
  checkCluster?(cluster: ClusterConfig, flags: Partial<ServeFlags>): void;
  /** Returns whether the service asks every client for a token. TLS then needs no client certificates. */
  checksTokens?(flags: Partial<ServeFlags>): boolean;
  /** Returns the address in the form that clients take. */
  endpointOf(listener: Listener): string;
  /** Serves clients on the listener, and returns a function that stops serving. */
  serve(parts: GatewayParts, flags: Partial<ServeFlags>): Promise<() => void | Promise<void>>;
}
