/** Runs an unchanged kube-apiserver for the current test, and talks to it as an administrator. */
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { expect, onTestFinished } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { Child } from "../../../../test/support/processes.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { reserveAddress } from "../../../../test/support/ports.ts";

/** The fields of Kubernetes objects and lists that the tests read. */
export interface KubeObject {
  readonly metadata: { readonly name?: string; readonly resourceVersion?: string; readonly continue?: string };
  readonly data?: Readonly<Record<string, string>>;
  readonly spec?: Readonly<Record<string, unknown>>;
  readonly items?: readonly KubeObject[];
}

export interface WatchedChange {
  readonly type: string;
  readonly object: KubeObject;
}

export class ApiServer {
  readonly #directory = temporaryDirectory();
  readonly #token = randomUUID();
  readonly address: string;
  readonly #flags: readonly string[];
  #child: Child | undefined;

  private constructor(address: string, flags: readonly string[]) {
    this.address = address;
    this.#flags = flags;
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    writeFileSync(join(this.#directory, "accounts.key"), privateKey.export({ type: "sec1", format: "pem" }));
    writeFileSync(join(this.#directory, "tokens.csv"), `${this.#token},tester,1,system:masters\n`);
  }

  /** `flags` say how to reach the store. */
  static async start(...flags: readonly string[]): Promise<ApiServer> {
    const server = new ApiServer(await reserveAddress(), flags);
    await server.restart();
    return server;
  }

  /** Kills the process if it runs, starts a new one, and waits until that is ready. */
  async restart(): Promise<void> {
    await this.#child?.kill();
    const [host = "", port = ""] = this.address.split(":");
    const args = [
      ...this.#flags,
      `--bind-address=${host}`,
      `--advertise-address=${host}`,
      `--secure-port=${port}`,
      "--endpoint-reconciler-type=none",
      "--cert-dir=.",
      "--token-auth-file=tokens.csv",
      "--authorization-mode=RBAC",
      "--service-account-key-file=accounts.key",
      "--service-account-signing-key-file=accounts.key",
      "--service-account-issuer=https://kubernetes.test",
      "--service-cluster-ip-range=10.96.0.0/24",
    ];
    this.#child = new Child("kube-apiserver", args, { cwd: this.#directory }).logOnFailure();
    await eventually(async () => expect(await text(await this.#open("GET", "/readyz"))).toBe("ok"));
    await eventually(async () => expect((await this.call("GET", "/api/v1/namespaces/default")).status).toBe(200));
  }

  /** Writes the file with which another component of Kubernetes reaches this server, and returns its path. */
  writeKubeconfig(): string {
    const file = join(this.#directory, "kubeconfig");
    const cluster = { server: `https://${this.address}`, "certificate-authority": "apiserver.crt" };
    const config = {
      apiVersion: "v1",
      kind: "Config",
      clusters: [{ name: "test", cluster }],
      users: [{ name: "test", user: { token: this.#token } }],
      contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
      "current-context": "test",
    };
    writeFileSync(file, JSON.stringify(config));
    return file;
  }

  async call(method: string, path: string, body?: object): Promise<{ status: number | undefined; body: KubeObject }> {
    const response = await this.#open(method, path, body);
    return { status: response.statusCode, body: JSON.parse(await text(response)) as KubeObject };
  }

  /** Opens a watch, and returns a function that waits for its next change. */
  async watch(path: string, resourceVersion = ""): Promise<() => Promise<WatchedChange>> {
    const response = await this.#open("GET", `${path}?watch=true&resourceVersion=${resourceVersion}`);
    const lines = createInterface({ input: response }).on("error", () => undefined);
    const iterator = lines[Symbol.asyncIterator]();
    onTestFinished(() => void response.destroy());
    return async () => JSON.parse(String((await iterator.next()).value)) as WatchedChange;
  }

  #open(method: string, path: string, body?: object): Promise<IncomingMessage> {
    const ca = readFileSync(join(this.#directory, "apiserver.crt"));
    const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
    const content = body === undefined ? "" : JSON.stringify(body);
    const length = Buffer.byteLength(content);
    const headers = { authorization: `Bearer ${this.#token}`, "content-type": type, "content-length": length };
    return new Promise((resolve, reject) => {
      request(`https://${this.address}${path}`, { method, headers, ca, agent: false }, resolve)
        .on("error", reject)
        .end(content);
    });
  }
}
