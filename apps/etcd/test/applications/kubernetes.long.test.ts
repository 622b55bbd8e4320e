/** Tests an unchanged kube-apiserver that keeps its objects in `narses-etcd dev`. */
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { EtcdClient, prefix } from "../support/client.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { run } from "../../../../test/support/processes.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { startTwoParties } from "../../../../test/support/services/two-parties.ts";
import { NARSES_ETCD, startServer } from "../support/servers.ts";
import { ApiServer } from "./kubernetes.ts";

const MAPS = "/api/v1/namespaces/default/configmaps";
const EVENTS = "/api/v1/namespaces/default/events";

/** Creates, updates and deletes an object, and expects conflicts to be refused and a watch to show each change. */
async function changeAnObject(api: ApiServer): Promise<void> {
  const { status, body: created } = await api.call("POST", MAPS, { metadata: { name: "settings" } });
  expect(status).toBe(201);
  expect((await api.call("POST", MAPS, { metadata: { name: "settings" } })).status).toBe(409);
  const nextChange = await api.watch(MAPS, created.metadata.resourceVersion);
  expect((await api.call("PUT", `${MAPS}/settings`, { ...created, data: { colour: "red" } })).status).toBe(200);
  expect((await api.call("PUT", `${MAPS}/settings`, { ...created, data: { colour: "blue" } })).status).toBe(409);
  expect((await api.call("DELETE", `${MAPS}/settings`)).status).toBe(200);
  expect(await nextChange()).toMatchObject({ type: "MODIFIED", object: { data: { colour: "red" } } });
  expect(await nextChange()).toMatchObject({ type: "DELETED", object: { data: { colour: "red" } } });
}

/** Creates an authority, and certificates for a server on loopback and for a client. Returns the path of a file. */
async function createCertificates(): Promise<(name: string) => string> {
  const cwd = temporaryDirectory();
  const create = (name: string, ...args: readonly string[]): Promise<string> => {
    const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc", "-keyout", `${name}.key`];
    return run("openssl", ["req", "-x509", ...key, "-subj", `/CN=${name}`, "-out", `${name}.crt`, ...args], { cwd });
  };
  const signed = ["-CA", "ca.crt", "-CAkey", "ca.key", "-addext", "basicConstraints=CA:FALSE"];
  await create("ca");
  await create("server", ...signed, "-addext", "subjectAltName=IP:127.0.0.1");
  await create("client", ...signed);
  return (name) => join(cwd, name);
}

describe.runIf(hasPrograms("kube-apiserver", "openssl"))("kube-apiserver", () => {
  test("of one party patches and deletes the events of another", async () => {
    const flags = ["--lifetimes=/registry/", "--right=acme=compact", "--right=birch=compact"];
    const stores = await startTwoParties(NARSES_ETCD, ["/registry/", "compact_rev_key"], ...flags);
    const acme = await ApiServer.start(`--etcd-servers=http://${stores[0]}`);
    const birch = await ApiServer.start(`--etcd-servers=http://${stores[1]}`);
    const event = { metadata: { name: "shared" }, involvedObject: { namespace: "default" } };
    expect((await acme.call("POST", EVENTS, event)).status).toBe(201);
    expect((await birch.call("PATCH", `${EVENTS}/shared`, { count: 2 })).status).toBe(200);
    expect((await acme.call("GET", `${EVENTS}/shared`)).body).toMatchObject({ count: 2 });
    expect((await acme.call("DELETE", `${EVENTS}/shared`)).status).toBe(200);
    await changeAnObject(birch);
  });

  test("stores, watches, expires, compacts and pages its objects, and finds them again after a crash", async () => {
    const { address } = await startServer();
    const store = new EtcdClient(address);
    const api = await ApiServer.start(
      `--etcd-servers=http://${address}`,
      "--etcd-compaction-interval=2s",
      "--event-ttl=3s",
    );
    await changeAnObject(api);

    const event = { metadata: { name: "happened" }, involvedObject: { namespace: "default" } };
    const nextEvent = await api.watch(EVENTS);
    expect((await api.call("POST", EVENTS, event)).status).toBe(201);
    expect([(await nextEvent()).type, (await nextEvent()).type]).toEqual(["ADDED", "DELETED"]);

    const names = Array.from({ length: 11 }, (_, i) => `map-${String(i).padStart(2, "0")}`);
    const data = { text: "x".repeat(200_000) };
    for (const name of names) expect((await api.call("POST", MAPS, { metadata: { name }, data })).status).toBe(201);
    await eventually(() =>
      expect(store.call("KV.Range", { ...prefix("/"), revision: 2 })).rejects.toThrow(/compacted/),
    );

    await api.restart();
    // A compaction between two pages would expire the list, and a client then starts again.
    const pages = await eventually(async () => {
      const found = [];
      for (let next: string | undefined = ""; next !== undefined;) {
        const { status, body } = await api.call("GET", `${MAPS}?limit=4&continue=${next}`);
        expect(status).toBe(200);
        found.push(body.items ?? []);
        next = body.metadata.continue;
      }
      return found;
    });
    expect(pages.map((page) => page.length)).toEqual([4, 4, 3]);
    expect(pages.flat().map((map) => [map.metadata.name, map.data])).toEqual(names.map((name) => [name, data]));
  });

  test("works with mutual TLS", async () => {
    const file = await createCertificates();
    const { address } = await startServer(
      ...["--cert-file", file("server.crt"), "--key-file", file("server.key")],
      ...["--trusted-ca-file", file("ca.crt"), "--client-cert-auth"],
    );
    const api = await ApiServer.start(
      `--etcd-servers=https://${address}`,
      `--etcd-cafile=${file("ca.crt")}`,
      `--etcd-certfile=${file("client.crt")}`,
      `--etcd-keyfile=${file("client.key")}`,
    );
    await changeAnObject(api);
  });
});
