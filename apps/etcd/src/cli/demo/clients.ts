/** The clients of the demo: the real etcdctl, or the JSON gateway where that is not installed. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { request, type IncomingMessage } from "node:http";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import { CommandError, EXIT } from "@narses/cli";

export interface DemoClient {
  readonly name: string;
  put(key: string, value: string): Promise<void>;
  get(key: string): Promise<string>;
  status(): Promise<void>;
  /** Yields each value that the key has had, from the first revision on. */
  watch(key: string): AsyncGenerator<string>;
}

export interface ClientOptions {
  readonly port: number;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Shows a command or its output to the user. */
  readonly show: (line: string) => void;
  /** Ends every call, and the watch. */
  readonly signal: AbortSignal;
}

export const demoFailed = (problem: string): CommandError =>
  new CommandError("DEMO_FAILED", EXIT.internal, `the demo failed: ${problem}`);

function etcdctlClient({ port, env: given, show, signal }: ClientOptions): DemoClient {
  // The user's own ETCDCTL_ variables would point to another cluster.
  const env = { PATH: given["PATH"], ETCDCTL_API: "3", ETCDCTL_ENDPOINTS: `127.0.0.1:${port}` };
  const run = async (...args: readonly string[]): Promise<string> => {
    show(`$ etcdctl ${args.join(" ")}`);
    const running = promisify(execFile)("etcdctl", [...args, "--command-timeout=60s", "--dial-timeout=60s"], {
      env,
      signal,
    });
    const { stdout } = await running.catch((error: Error) => Promise.reject(demoFailed(error.message)));
    show(stdout.trimEnd());
    return stdout.trimEnd();
  };
  return {
    name: "etcdctl",
    put: async (key, value) => void (await run("put", key, value)),
    get: (key) => run("get", key, "--print-value-only"),
    status: async () => void (await run("endpoint", "status")),
    async *watch(key) {
      show(`$ etcdctl watch ${key} --rev=1 &`);
      const child = spawn("etcdctl", ["watch", key, "--rev=1"], { env, signal, stdio: ["ignore", "pipe", "inherit"] });
      child.on("error", () => undefined);
      // An event is three lines: its type, the key and the value.
      let lines = 0;
      for await (const line of createInterface(child.stdout)) if (++lines % 3 === 0) yield line;
    },
  };
}

const encoded = (plain: string): string => Buffer.from(plain).toString("base64");
const decoded = (base64 = ""): string => Buffer.from(base64, "base64").toString();

function jsonClient({ port, show, signal }: ClientOptions): DemoClient {
  const post = async (route: string, body: object): Promise<IncomingMessage> => {
    const url = `http://127.0.0.1:${port}/v3/${route}`;
    show(`$ curl ${url} -d '${JSON.stringify(body)}'`);
    const sent = request(url, { method: "POST", signal }).on("error", () => undefined);
    const [response] = (await once(sent.end(JSON.stringify(body)), "response")) as [IncomingMessage];
    if (response.statusCode !== 200) throw demoFailed(`${url} answered ${await text(response)}`);
    return response;
  };
  const call = async (route: string, body: object): Promise<unknown> => {
    const { header: _header, ...answer } = JSON.parse(await text(await post(route, body))) as Record<string, unknown>;
    show(JSON.stringify(answer));
    return answer;
  };
  return {
    name: "the JSON gateway, because etcdctl is not installed",
    put: async (key, value) => void (await call("kv/put", { key: encoded(key), value: encoded(value) })),
    get: async (key) => {
      const { kvs } = (await call("kv/range", { key: encoded(key) })) as { kvs?: { value?: string }[] };
      return decoded(kvs?.[0]?.value);
    },
    status: async () => void (await call("maintenance/status", {})),
    async *watch(key) {
      const response = await post("watch", { create_request: { key: encoded(key), start_revision: 1 } });
      for await (const line of createInterface(response).on("error", () => undefined)) {
        const { result } = JSON.parse(line) as { result?: { events?: { kv: { value?: string } }[] } };
        for (const { kv } of result?.events ?? []) yield decoded(kv.value);
      }
    },
  };
}

export async function openClient(options: ClientOptions): Promise<DemoClient> {
  const probe = promisify(execFile)("etcdctl", ["version"], { env: { PATH: options.env["PATH"], ETCDCTL_API: "3" } });
  return probe.then(
    () => etcdctlClient(options),
    () => jsonClient(options),
  );
}
