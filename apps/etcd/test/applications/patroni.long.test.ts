/** Tests two PostgreSQL servers under an unchanged Patroni, which uses the JSON gateways of two parties. */
import { execFileSync, spawnSync } from "node:child_process";
import { chownSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { EtcdClient, type KeyValue } from "../support/client.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { Child, run } from "../../../../test/support/processes.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { reserveAddress } from "../../../../test/support/ports.ts";
import { startTwoParties } from "../../../../test/support/services/two-parties.ts";
import { NARSES_ETCD } from "../support/servers.ts";

/** The shortest lease that Patroni allows, in seconds. */
const TTL = 20;

const outputOf = (program: string, ...args: readonly string[]): string => execFileSync(program, args).toString().trim();

/** PostgreSQL refuses to run as root. */
function ownerOfDatabases(): { readonly uid: number; readonly gid: number } | undefined {
  if (process.getuid?.() !== 0) return undefined;
  return { uid: Number(outputOf("id", "-u", "postgres")), gid: Number(outputOf("id", "-g", "postgres")) };
}

interface Database {
  /** Resolves once Patroni reports this role. */
  becomes(role: "primary" | "sync"): Promise<void>;
  sql(statement: string): Promise<string>;
  /** Kills Patroni and PostgreSQL, so that nothing gives up the leader's lease. */
  crash(): Promise<void>;
}

async function startDatabase(name: string, store: string): Promise<Database> {
  const cwd = temporaryDirectory();
  const owner = ownerOfDatabases();
  if (owner !== undefined) chownSync(cwd, owner.uid, owner.gid);
  const options = { cwd, env: { ...process.env, HOME: cwd }, ...owner };
  const api = await reserveAddress();
  const listen = await reserveAddress();
  const programs = outputOf("pg_config", "--bindir");
  const config = {
    scope: "shop",
    name,
    etcd3: { host: store, username: "root", password: "secret" },
    watchdog: { mode: "off" },
    restapi: { listen: api, connect_address: api },
    bootstrap: {
      dcs: { ttl: TTL, loop_wait: 1, retry_timeout: 8, synchronous_mode: true },
      initdb: ["no-sync", { auth: "trust" }, { encoding: "UTF8" }, { locale: "C" }],
    },
    postgresql: {
      listen,
      connect_address: listen,
      bin_dir: programs,
      data_dir: join(cwd, "data"),
      authentication: { superuser: { username: "postgres" }, replication: { username: "replication" } },
      basebackup: ["no-sync", { checkpoint: "fast" }],
      parameters: { fsync: "off", unix_socket_directories: cwd },
    },
  };
  writeFileSync(join(cwd, "patroni.yml"), JSON.stringify(config));
  const patroni = new Child("patroni", ["patroni.yml"], options).logOnFailure();
  const crash = async (): Promise<void> => {
    await patroni.kill();
    spawnSync(join(programs, "pg_ctl"), ["stop", "--mode=immediate", "--pgdata=data"], options);
  };
  onTestFinished(crash);
  return {
    becomes: (role) => eventually(async () => expect((await fetch(`http://${api}/${role}`)).status).toBe(200)),
    sql: async (statement) =>
      (await run(join(programs, "psql"), ["-XAt", "-c", statement, `postgres://postgres@${listen}`])).trim(),
    crash,
  };
}

test.runIf(hasPrograms("patroni", "pg_config"))("Patroni fails over when the primary's lease has ended", async () => {
  const [address, otherAddress] = await startTwoParties(NARSES_ETCD, ["/service/"], "--right=acme=users");
  const store = new EtcdClient(address);
  await store.call("Auth.UserAdd", { name: "root", password: "secret" });
  await store.call("Auth.UserGrantRole", { user: "root", role: "root" });
  await store.call("Auth.AuthEnable", {});
  const logIn = async () => ({
    token: (await store.call("Auth.Authenticate", { name: "root", password: "secret" })).token,
  });
  const leader = async (): Promise<KeyValue | undefined> =>
    (await store.call("KV.Range", { key: "/service/shop/leader" }, await logIn())).kvs?.[0];

  const first = await startDatabase("first", address);
  await first.becomes("primary");
  const elected = await leader();
  const second = await startDatabase("second", otherAddress);
  await second.becomes("sync");
  await first.sql("create table orders as select 'tea' as item");
  expect(elected?.value).toBe("first");
  expect(await leader()).toEqual(elected);

  await first.crash();
  const crashedMs = performance.now();
  const { TTL: left = 0 } = await store.call("Lease.LeaseTimeToLive", { ID: elected?.lease }, await logIn());
  await second.becomes("primary");
  expect(performance.now() - crashedMs).toBeGreaterThan((left - 1) * 1_000);
  expect((await leader())?.value).toBe("second");
  await eventually(() => second.sql("insert into orders values ('milk')"));
  expect(await second.sql("select item from orders order by item")).toBe("milk\ntea");
});
