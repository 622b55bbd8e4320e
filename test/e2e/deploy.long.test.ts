/** Gives the files of `deploy` to the tools that read them. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { hasPrograms } from "../support/programs.ts";
import { ApiServer } from "../../apps/etcd/test/applications/kubernetes.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { Child, run } from "../support/processes.ts";
import { startServer } from "../../apps/etcd/test/support/servers.ts";

const NARSES = fileURLToPath(new URL("../../packages/narses/bin/narses.js", import.meta.url));
const HOSTS = [0, 1, 2, 3].map((id) => `bank-${id}.bank`).join(",");

/** Makes a project in a folder whose name needs quoting everywhere, and returns a function that runs `narses` there. */
function newProject() {
  const cwd = join(temporaryDirectory(), "50% of $HOME's");
  mkdirSync(cwd);
  writeFileSync(join(cwd, "app.ts"), "export const app = { apply: (operation: unknown) => operation };\n");
  const narses = (line: string) => run(process.execPath, [NARSES, ...line.split(" ")], { cwd });
  return { cwd, narses };
}

async function render(cwd: string, chart: string, ...settings: string[]) {
  const flags = settings.flatMap((setting) => ["--set", setting]);
  await run("helm", ["lint", "--strict", chart, ...flags], { cwd });
  return parseAllDocuments(await run("helm", ["template", chart, ...flags], { cwd })).map((one) => one.toJS());
}

test("deploy warns if the image could not install narses", async () => {
  const { cwd, narses } = newProject();
  await narses("init cluster --app app.ts");
  const outputWith = (resolved: string) => {
    const lock = { packages: { "node_modules/narses": { resolved } } };
    writeFileSync(join(cwd, "package-lock.json"), JSON.stringify(lock));
    return narses("deploy compose out --dir cluster --app rules --json");
  };
  expect(await outputWith("file:../narses-0.2.0.tgz")).toContain("the image will not build");
  expect(await outputWith("git+file:///source#main")).toContain("the image will not build");
  expect(await outputWith("file:narses-0.2.0.tgz")).not.toContain("the image");
});

test("deploy follows a replica.json that was edited on Windows, and refuses paths that a container lacks", async () => {
  const { cwd, narses } = newProject();
  await narses(`init cluster --app app.ts --name bank --host ${HOSTS}`);
  const deployWith = (platform: string, settings: object) => {
    const text = `\uFEFF${JSON.stringify({ replica: 0, ...settings })}\r\n`;
    writeFileSync(join(cwd, "cluster/replica-0/replica.json"), text);
    return narses(`deploy ${platform} ${platform} --dir cluster --app rules --json`);
  };
  for (const settings of [{ adminTls: { cert: "../a", key: "b" } }, { data: join(cwd, "cluster/replica-0/data") }])
    await expect(deployWith("compose", settings)).rejects.toThrow("the container would not find");
  await deployWith("compose", { admin: "[::1]:9999" });
  expect(readFileSync(join(cwd, "compose/compose.yaml"), "utf8")).toContain("http://[::1]:9999/ready");
  expect(await deployWith("kubernetes", { adminTokenFile: "token" })).toContain("the pods ignore adminTls");
});

describe.runIf(hasPrograms("systemd-analyze", "docker-compose", "helm", "kube-apiserver"))("deploy", () => {
  test("systemd-analyze accepts the units without a remark, and docker-compose accepts both kinds of network", async () => {
    const { cwd, narses } = newProject();
    await narses("init local --app app.ts --name bank");
    await narses(`init named --app app.ts --name bank --host ${HOSTS}`);
    await narses("deploy systemd units --dir local --app rules --user nobody-else");
    const units = [0, 1, 2, 3].map((id) => `units/bank-${id}.service`);
    const verifying = new Child("systemd-analyze", ["verify", ...units], { cwd });
    expect([await verifying.exited, verifying.stderr.match(/bank-.*/g)]).toEqual([0, null]);
    expect(readFileSync(join(cwd, "units/bank-2.service"), "utf8")).toContain("50%% of $$HOME's/local/replica-2\"");

    const serviceOf = async (directory: string) => {
      await narses(`deploy compose ${directory}-out --dir ${directory} --app rules`);
      const args = ["--file", join(cwd, `${directory}-out/compose.yaml`), "config", "--format", "json"];
      return JSON.parse(await run("docker-compose", args)).services["bank-2"];
    };
    expect(await serviceOf("local")).toMatchObject({
      network_mode: "host",
      command: expect.arrayContaining(["/app/rules"]),
    });
    expect(await serviceOf("named")).toMatchObject({
      networks: { default: { aliases: ["bank-2.bank"] } },
      volumes: [{ source: expect.stringMatching(/\$HOME's.named.replica-2$/) }],
    });
    // Compose names the image of a service after the project and the service.
    const args = ["--file", join(cwd, "named-out/compose.yaml"), "--project-name", "other", "--profile", "client"];
    const images = (await run("docker-compose", [...args, "config", "--images"])).trim().split("\n");
    expect(images.sort()).toEqual([0, 0, 1, 2, 3].map((id) => `other-bank-${id}`));
    await expect(narses("deploy kubernetes out --dir local --app rules")).rejects.toThrow(`--host ${HOSTS}`);
    await expect(narses("deploy compose local-out --dir named --app rules")).rejects.toThrow("FILE_EXISTS");
  });

  test("kube-apiserver accepts the chart, also with every option", async () => {
    const { cwd, narses } = newProject();
    await narses(`init cluster --app app.ts --name bank --host ${HOSTS}`);
    await narses("deploy kubernetes out --dir cluster --app rules");
    const api = await ApiServer.start(`--etcd-servers=http://${(await startServer()).address}`);
    const options = [
      "admin.tlsSecret=tls",
      "admin.tokenSecret=token",
      "passphraseSecret=words",
      "storage.className=fast",
    ];
    const full = await render(
      cwd,
      "out/chart",
      ...options,
      "expose.type=LoadBalancer",
      "antiAffinity.required=false",
      "monitoring.operator=true",
    );
    const { volumes } = full.find(({ kind }) => kind === "StatefulSet").spec.template.spec;
    expect(volumes.at(-1).secret).toMatchObject({ secretName: "token", items: [{ key: "token", path: "token" }] });
    const plain = await render(cwd, "out/chart", "guard.enabled=false");
    expect(plain.map(({ kind }) => kind).sort()).toEqual([
      "ConfigMap",
      "PodDisruptionBudget",
      "Service",
      "StatefulSet",
    ]);
    expect(plain.find(({ kind }) => kind === "PodDisruptionBudget").spec.maxUnavailable).toBe(1);
    expect(full.find(({ kind }) => kind === "PrometheusRule").spec.groups[0].rules[0].alert).toBe(
      "NarsesNothingOrdered",
    );
    const create = async (object: { apiVersion: string; kind: string }) => {
      const group = object.apiVersion === "v1" ? "api" : "apis";
      const path = `/${group}/${object.apiVersion}/namespaces/default/${object.kind.toLowerCase()}s`;
      const { status, body } = await api.call("POST", `${path}?dryRun=All&fieldValidation=Strict`, object);
      expect(status, JSON.stringify(body)).toBe(201);
    };
    const nodePort = await render(
      cwd,
      "out/chart",
      "expose.type=NodePort",
      "replicas[0].id=0,replicas[0].ports={30100}",
    );
    expect(nodePort.find(({ spec }) => spec?.type === "NodePort").spec.ports).toMatchObject([{ nodePort: 30_100 }]);
    await expect(render(cwd, "out/chart", "expose.type=NodePort")).rejects.toThrow("7100");
    await api.call("POST", "/api/v1/namespaces/default/serviceaccounts", { metadata: { name: "bank-guard" } });
    for (const object of [...plain, ...full, ...nodePort])
      if (!object.apiVersion.startsWith("monitoring.") && object.kind !== "ServiceAccount") await create(object);
  });
});
