/**
 * Runs a pod's container as a plain process, with the pod's own command, environment and volumes. Only two things are
 * translated: the mounts lie in a temporary folder, and HOST:PORT on all interfaces becomes the pod's loopback address.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Child } from "../../support/processes.ts";
import { scriptOf, type ControlPlane } from "./control-plane.ts";

export interface Probe {
  readonly httpGet: { readonly path: string; readonly port: string; readonly scheme: string };
}

interface Container {
  readonly name: string;
  readonly image: string;
  readonly command: readonly string[];
  readonly args?: readonly string[];
  readonly env?: readonly { name: string; valueFrom: { fieldRef: { fieldPath: string } } }[];
  readonly ports?: readonly { name: string; containerPort: number }[];
  readonly volumeMounts: readonly { name: string; mountPath: string; subPath?: string; subPathExpr?: string }[];
  readonly startupProbe?: Probe;
  readonly livenessProbe?: Probe;
  readonly readinessProbe?: Probe;
}

interface Volume {
  readonly name: string;
  readonly configMap?: { name: string };
  readonly secret?: { secretName: string; items?: readonly { key: string }[] };
  readonly projected?: { sources: readonly { configMap?: { name: string }; secret?: { name: string } }[] };
  readonly persistentVolumeClaim?: { claimName: string };
}

export interface Pod {
  readonly metadata: { name: string; uid: string; deletionTimestamp?: string; annotations?: Record<string, string> };
  readonly spec: {
    readonly containers: readonly [Container];
    readonly volumes: readonly Volume[];
    readonly serviceAccountName: string;
    readonly restartPolicy: string;
    readonly nodeName?: string;
    readonly schedulingGates?: unknown;
  };
}

type Files = Readonly<Record<string, string>>;

/** Returns the folder that stands for a volume. A claim that is made again gets an empty one. */
export async function volumeOf(plane: ControlPlane, claim: string): Promise<string> {
  const { metadata } = await plane.call<Pod>("GET", `persistentvolumeclaims/${claim}`);
  const directory = join(plane.cwd, "volumes", metadata.uid);
  mkdirSync(directory, { recursive: true });
  return directory;
}

async function filesOf(plane: ControlPlane, pod: Pod, volume: Omit<Volume, "name">): Promise<Files> {
  const { configMap, secret, projected } = volume;
  if (configMap) return (await plane.call<{ data: Files }>("GET", `configmaps/${configMap.name}`)).data;
  if (secret) {
    const { data } = await plane.call<{ data: Files }>("GET", `secrets/${secret.secretName}`);
    const keys = secret.items?.map(({ key }) => key) ?? Object.keys(data);
    return Object.fromEntries(keys.map((key) => [key, Buffer.from(data[key] ?? "", "base64").toString()]));
  }
  // The volume that the API server adds is projected too, and begins with a token.
  if (projected?.sources.every((source) => source.configMap ?? source.secret)) {
    const parts = projected.sources.map(({ secret: named, ...source }) =>
      filesOf(plane, pod, named === undefined ? source : { secret: { secretName: named.name } }),
    );
    return Object.assign({}, ...(await Promise.all(parts))) as Files;
  }
  // The API server adds the remaining volume. With its token, a pod has only the rights that the chart gives it.
  const account = `serviceaccounts/${pod.spec.serviceAccountName}/token`;
  const { status } = await plane.call<{ status: { token: string } }>("POST", account, { spec: {} });
  return { token: status.token, namespace: "default", "ca.crt": readFileSync(plane.authorityFile, "utf8") };
}

function fieldOf({ metadata }: Pod, path: string): string {
  if (path === "metadata.name") return metadata.name;
  return metadata.annotations?.[/^metadata\.annotations\['(.*)'\]$/.exec(path)?.[1] ?? ""] ?? "";
}

export async function startContainer(plane: ControlPlane, pod: Pod, ip: string): Promise<Child> {
  const [{ command, args = [], env: declared = [], volumeMounts }] = pod.spec.containers;
  const [host, port] = plane.api.address.split(":");
  const env: NodeJS.ProcessEnv = { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port };
  for (const { name, valueFrom } of declared) env[name] = fieldOf(pod, valueFrom.fieldRef.fieldPath);
  const expand = (text: string): string => text.replace(/\$\((\w+)\)/g, (all, name: string) => env[name] ?? all);
  const root = mkdtempSync(join(plane.cwd, "container-"));
  // This folder does not exist, so it is as useless as the image's read-only /tmp.
  env["TMPDIR"] = join(root, "tmp");
  const paths = /(?<=^|["=])\/(config|secret|data|marker|state|guard|tls|token|var\/run)\b/g;
  const translate = (text: string): string => text.replace(paths, `${root}/$1`).replace("0.0.0.0:", `${ip}:`);
  const write = (path: string, text = ""): void => {
    mkdirSync(dirname(path), { recursive: true });
    rmSync(path, { force: true });
    writeFileSync(path, translate(text), { mode: 0o400 });
  };

  for (const { name, mountPath, subPath, subPathExpr } of volumeMounts) {
    const volume = pod.spec.volumes.find((each) => each.name === name) as Volume;
    const target = join(root, mountPath);
    if (volume.persistentVolumeClaim) {
      symlinkSync(await volumeOf(plane, volume.persistentVolumeClaim.claimName), target);
      continue;
    }
    const files = await filesOf(plane, pod, volume);
    const entry = subPathExpr === undefined ? subPath : expand(subPathExpr);
    if (entry !== undefined) write(target, files[entry]);
    else for (const [file, text] of Object.entries(files)) write(join(target, file), text);
  }
  const [program = "", ...rest] = [...command, ...args].map((word) => translate(expand(word)));
  return new Child(process.execPath, program === "node" ? rest : [scriptOf(program), ...rest], { env, cwd: root });
}
