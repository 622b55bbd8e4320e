/** Runs PostgreSQL under an unchanged Patroni for the current test. */
import { execFileSync, spawnSync } from "node:child_process";
import { chownSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { Child, run } from "../../../../test/support/processes.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { reserveAddress } from "../../../../test/support/ports.ts";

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

export async function startDatabase(name: string, etcd3: Readonly<Record<string, string>>): Promise<Database> {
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
    etcd3,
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
