/** Runs the real API server and controllers of Kubernetes, and an operator's commands against them. */
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { ApiServer } from "../../../apps/etcd/test/applications/kubernetes.ts";
import { startEtcd } from "../../../apps/etcd/test/support/servers.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { Child, run } from "../../support/processes.ts";

export const NAMESPACE = "/api/v1/namespaces/default";
const CONTROLLERS = "statefulset,disruption,deployment,replicaset,job,serviceaccount,pvc-protection";

/** Returns the script of a program such as narses-ledger. */
export const scriptOf = (program: string): string =>
  fileURLToPath(new URL(`../../../apps/${program.replace("narses-", "")}/bin/${program}.js`, import.meta.url));

export class ControlPlane {
  /** The operator's working directory. */
  readonly cwd = temporaryDirectory();
  readonly api: ApiServer;
  readonly authorityFile: string;
  readonly #env: NodeJS.ProcessEnv;

  private constructor(api: ApiServer) {
    const kubeconfig = api.writeKubeconfig();
    this.api = api;
    this.authorityFile = join(dirname(kubeconfig), "apiserver.crt");
    this.#env = { PATH: process.env["PATH"], HOME: this.cwd, KUBECONFIG: kubeconfig };
    const flags = [
      `--kubeconfig=${kubeconfig}`,
      `--controllers=${CONTROLLERS}`,
      "--leader-elect=false",
      "--secure-port=0",
    ];
    new Child("kube-controller-manager", flags);
  }

  static async start(): Promise<ControlPlane> {
    const store = await startEtcd("--unsafe-no-fsync");
    return new ControlPlane(await ApiServer.start(`--etcd-servers=http://${store.address}`));
  }

  /** Runs a line of shell, and returns its output. It throws if the line fails. */
  shell(line: string): Promise<string> {
    const command = line.replace(/^narses-\w+/, (program) => `'${process.execPath}' '${scriptOf(program)}'`);
    return run("sh", ["-c", command], { cwd: this.cwd, env: this.#env });
  }

  /** Runs `deploy`, and then the commands that it prints, except the one that builds the image. */
  async deploy(line: string, helmFlags: string): Promise<void> {
    const { commands } = JSON.parse(await this.shell(`${line} --json`)) as { readonly commands: readonly string[] };
    for (const command of commands.filter((each) => !each.startsWith("docker")))
      await this.shell(command.startsWith("helm") ? `${command} ${helmFlags}` : command);
  }

  /** Calls the API server within the namespace, and throws if it refuses. */
  async call<T>(method: string, resource: string, content?: object): Promise<T> {
    const { status = 0, body } = await this.api.call(method, `${NAMESPACE}/${resource}`, content);
    if (status >= 300) throw new RangeError(`${method} ${resource}: ${JSON.stringify(body)}`);
    return body as T;
  }

  /** Asks whether a drain could take this pod now, without taking it. */
  async mayEvict(name: string): Promise<boolean> {
    const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name } };
    const { status } = await this.api.call("POST", `${NAMESPACE}/pods/${name}/eviction?dryRun=All`, eviction);
    if (status !== 201 && status !== 429) throw new RangeError(`the eviction of ${name} got status ${status}`);
    return status === 201;
  }
}
