/** A cluster of the built-in log in this process, and gateways in front of it. */
import { logApp, type StateMachine } from "@narses/core";
import { startReplica, type CreateClusterOptions } from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { createOldCluster } from "../../../test/support/old-cluster.ts";
import { runCommandLine } from "../src/command-line.ts";
import { homesIn } from "../src/locations.ts";
import { Site } from "./site.ts";

export interface Served {
  readonly url: string;
  readonly clusterId: string;
  /** The token that the gateway has made, if its cluster admits only known keys. */
  readonly token?: string;
  /** Resolves with the exit status of the command. */
  readonly exited?: Promise<number>;
  stop(): Promise<unknown>;
}

interface Reply {
  readonly status: number;
  readonly result: number;
  readonly seq: number;
  readonly outcomes: readonly Reply[];
  readonly events: readonly { readonly id: string; readonly event: unknown }[];
  readonly next: string;
  readonly more: boolean;
  readonly ticket: string;
}

/** Calls a route of a gateway. A body makes it a POST. */
export async function ask({ url }: Served, path: string, body?: unknown, headers: object = {}): Promise<Reply> {
  const posting = body !== undefined && { method: "POST", body: JSON.stringify(body) };
  const response = await fetch(url + path, { ...posting, headers: { "content-type": "application/json", ...headers } });
  return { ...((await response.json()) as Reply), status: response.status };
}

export class LogSite extends Site {
  app: StateMachine = logApp;
  readonly #gateways: Served[] = [];

  override async createCluster(options: CreateClusterOptions = {}, settings: object = {}): Promise<void> {
    const parameters = { checkpointInterval: 4, logWindow: 8, pipelineDepth: 2, requestTimeoutTicks: 6_000 };
    const { homes } = await createOldCluster(this.path("log"), {
      port: await this.port(),
      ...options,
      parameters: { ...parameters, ...options.parameters },
    });
    for (const home of homes) this.configure(home, settings);
    await this.restart();
  }

  async restart(): Promise<void> {
    const started = homesIn(this.path("log")).map((home) =>
      startReplica({ home, app: this.app, logger: silentLogger }),
    );
    this.replicas.push(...(await Promise.all(started)));
  }

  /** Runs `narses serve` in this process. */
  serve(flags = ""): Promise<Served> {
    const abort = new AbortController();
    return new Promise((resolve, reject) => {
      const stop = () => {
        abort.abort();
        return exited;
      };
      const ready = (line: string) => {
        const served = { ...(JSON.parse(line) as Served), stop, exited };
        this.#gateways.push(served);
        resolve(served);
      };
      const exited = runCommandLine(this.argv(`serve --dir @log --port 0 --json ${flags}`.trim()), {
        stdout: { write: ready },
        stderr: { write: (text) => reject(new Error(text)) },
        env: {},
        signal: abort.signal,
      });
    });
  }

  override async close(): Promise<void> {
    await Promise.all(this.#gateways.map((gateway) => gateway.stop()));
    await super.close();
  }
}
