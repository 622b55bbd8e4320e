/** Runs a ledger of four replicas over loopback in this process, and runs commands against it. */
import { freePorts, interrupted } from "@narses/cli";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runCommandLine } from "../src/cli/program.ts";

export interface Ran {
  readonly exit: number;
  readonly out: string;
  readonly err: string;
}

export class RunningBank {
  /** The explorer's address, as the last `serve` has printed it. */
  printedAddress = "";
  readonly #root = mkdtempSync(join(tmpdir(), "narses-bank-"));
  /** `#stop` stops the replicas, and `#close` stops everything else. */
  readonly #stop = new AbortController();
  readonly #close = new AbortController();
  readonly #replicas: Promise<Ran>[] = [];
  readonly #others: Promise<Ran>[] = [];

  static async start(...flags: readonly string[]): Promise<RunningBank> {
    const bank = new RunningBank();
    const made = await bank.run(
      "init",
      bank.path("bank"),
      "--port",
      String(await freePorts(4)),
      "--asset",
      "EUR:2",
      "--asset",
      "CZK:2",
      ...flags,
    );
    if (made.exit !== 0) throw new TypeError(made.err);
    await Promise.all([0, 1, 2, 3].map((i) => bank.startReplica(`bank/replica-${i}`)));
    return bank;
  }

  /** Starts a ledger of one replica from the folder `bank` of an archive. `prepare` may change the folder first. */
  static async open(archive: string, prepare?: (bank: RunningBank) => Promise<void>): Promise<RunningBank> {
    const bank = new RunningBank();
    execFileSync("tar", ["xzf", archive, "-C", bank.#root]);
    await prepare?.(bank);
    const addresses = [`/ip4/127.0.0.1/tcp/${await freePorts(1)}`];
    const extend = (name: string, fields: object): string =>
      bank.file(name, JSON.stringify({ ...(JSON.parse(readFileSync(bank.path(name), "utf8")) as object), ...fields }));
    extend("bank/cluster.json", { moved: { 0: addresses } });
    extend("bank/replica-0/replica.json", { listen: addresses });
    await bank.startReplica("bank/replica-0");
    return bank;
  }

  async stop(): Promise<void> {
    this.#close.abort();
    await Promise.all(this.#others);
    await this.stopReplicas();
    rmSync(this.#root, { recursive: true, force: true });
  }

  path(name: string): string {
    return join(this.#root, name);
  }

  /** Writes a file and returns its path. */
  file(name: string, content: string | Uint8Array): string {
    writeFileSync(this.path(name), content);
    return this.path(name);
  }

  /** Serves the gateway until the bank stops; resolves with its address, http://127.0.0.1:… */
  serve(...args: readonly string[]): Promise<string> {
    return new Promise((resolve, reject) => {
      const ended = this.#begin(
        ["serve", "--port", "0", "--dir", this.path("bank"), ...args],
        this.#close.signal,
        (out) => {
          const address = /^ready (http:\S+)/.exec(out)?.[1];
          if (address === undefined) return;
          this.printedAddress = address;
          resolve(new URL(address).origin);
        },
      );
      this.#others.push(ended);
      ended.then(({ exit, err }) => reject(new TypeError(`serve ended with ${exit}: ${err}`)), reject);
    });
  }

  /** Returns the header with the token that `serve` has made, because the ledger admits only known keys. */
  ownToken(): { readonly authorization: string } {
    return { authorization: `Bearer ${readFileSync(this.path("bank/statements/gateway.token"), "utf8").trim()}` };
  }

  /** Stops all replicas cleanly. The gateway keeps running. */
  async stopReplicas(): Promise<void> {
    this.#stop.abort();
    await Promise.all(this.#replicas);
  }

  run(...args: readonly string[]): Promise<Ran> {
    return this.#begin(args, new AbortController().signal, () => undefined);
  }

  /** Runs a command and interrupts it, like Ctrl-C, once its standard error matches `when`. */
  interrupted(when: RegExp, ...args: readonly string[]): Promise<Ran> {
    const stop = new AbortController();
    return this.#begin(
      [...args, "--dir", this.path("bank")],
      stop.signal,
      () => undefined,
      (err) => {
        if (when.test(err)) stop.abort(interrupted("SIGINT"));
      },
    );
  }

  /** Runs a client command with `--json`, and returns its document or error together with the exit status. */
  async ledger(...args: readonly string[]): Promise<Record<string, unknown> & { readonly exit: number }> {
    const { exit, out, err } = await this.run(...args, "--dir", this.path("bank"), "--json");
    return { ...(out === "" ? (JSON.parse(err) as { error: object }).error : (JSON.parse(out) as object)), exit };
  }

  /** Returns the balance as decimal text, or undefined if the account does not exist. */
  async balance(id: string, asset = "EUR"): Promise<string | undefined> {
    const { holdings } = (await this.ledger("account", "show", id)) as {
      readonly holdings?: readonly { readonly asset: string; readonly balance: string }[];
    };
    return holdings === undefined
      ? undefined
      : (holdings.find((holding) => holding.asset === asset)?.balance ?? "0.00");
  }

  async #begin(
    args: readonly string[],
    signal: AbortSignal,
    onOut: (out: string) => void,
    onErr: (err: string) => void = () => undefined,
  ): Promise<Ran> {
    let out = "";
    let err = "";
    const stdout = { write: (text: string): void => onOut((out += text)) };
    const stderr = { write: (text: string): void => onErr((err += text)) };
    const exit = await runCommandLine(args, { stdout, stderr, env: { ...process.env, NO_COLOR: "1" }, signal });
    return { exit, out, err };
  }

  startReplica(home: string): Promise<void> {
    return new Promise((resolve, reject) => {
      const args = ["start", "--home", this.path(home), "--log-level", "silent"];
      const ended = this.#begin(args, this.#stop.signal, (out) => {
        if (out.startsWith("ready replica ")) resolve();
      });
      this.#replicas.push(ended);
      ended.then(({ err }) => reject(new TypeError(`${home} ended: ${err}`)), reject);
    });
  }
}
