/** Runs the commands in the units and the Compose file as plain processes, for the jobs of every program. */
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { readArchive } from "@narses/admin";
import { withConnection } from "narses/cli";
import { describe, expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { Child, run } from "../support/processes.ts";
import { hasPrograms } from "../support/programs.ts";
import { eventually } from "../support/wait.ts";

interface Service {
  readonly command: readonly string[];
  readonly volumes: readonly { readonly source: string; readonly target: string }[];
  readonly healthcheck: { readonly test: readonly string[] };
}

const PROGRAMS = [
  { name: "narses", init: " --clients listed", app: " --app narses:log", options: "--key c/admin.key --tokens t" },
  { name: "narses-ledger", init: " --clients listed", options: "--key c/admin.key --tokens t" },
  { name: "narses-etcd", options: "--auto-compaction-retention 1h" },
  { name: "narses-zookeeper", options: "" },
  { name: "narses-consul", options: "--no-dns --tokens t" },
];

describe.runIf(hasPrograms("systemd-analyze", "docker-compose", "promtool"))("deploy", () => {
  test.each(PROGRAMS)("the jobs of $name run", async ({ name, init = "", app = "", options }) => {
    const cwd = temporaryDirectory();
    const folder = name === "narses" ? "packages/narses" : name.replace("narses-", "apps/");
    const script = fileURLToPath(new URL(`../../${folder}/bin/${name}.js`, import.meta.url));
    const program = (line: string, ...more: string[]) =>
      run(process.execPath, [script, ...line.split(" "), ...more], { cwd });
    const [port = 0, admin = 0, clients = 0, probes = 0] = await reservePorts(4);
    await program(`init c --name bank --replicas 1 --port ${port}${init}`);
    const settings = join(cwd, "c/replica-0/replica.json");
    writeFileSync(settings, JSON.stringify({ ...JSON.parse(readFileSync(settings, "utf8")), admin: String(admin) }));
    writeFileSync(join(cwd, "t"), `writer ${"a".repeat(48)}\n`, { mode: 0o600 });
    for (const platform of ["systemd", "compose"]) {
      const jobs = ["--gateway", `${clients} ${options}`, "--snapshot", `'${platform} saved' --key c/admin.key`];
      jobs.push("--archive", `'${platform} history' --key c/admin.key --every 1`);
      const line = `deploy ${platform} ${platform} --dir c --admin-port ${probes - 100} --json${app}`;
      const { commands } = JSON.parse(await program(line, ...jobs)) as { commands: string[] };
      for (const command of commands)
        if (command.startsWith("sudo install -d")) await run("sh", ["-c", command.slice(5)]);
      await run("promtool", ["check", "config", `${platform}/monitoring/prometheus.yml`], { cwd });
    }
    const saved = (platform: string) =>
      readdirSync(join(cwd, `${platform} saved`)).filter((file) => file.endsWith(".snapshot"));
    /** Checks that the job logs its key, and stores a block that is made after its start. */
    const expectArchiving = async (platform: string, job: Child) => {
      const directory = join(cwd, `${platform} history`);
      await eventually(() => expect(job.stderr).toContain("keepBlocks"));
      expect(job.stderr).toContain(JSON.parse(readFileSync(join(directory, "archive.key"), "utf8")).publicKey);
      await withConnection({ dir: join(cwd, "c"), timeout: 120 }, {}, async ({ client, cluster }) => {
        const { head } = (await client.call(0, "status")) as { head: { seq: number } };
        // No program knows this operation, but its refusal takes a block too.
        await client.submit({ type: "unknown" }).catch(() => undefined);
        await eventually(async () => expect((await readArchive(directory, cluster)).last).toBeGreaterThan(head.seq));
      });
      await job.kill("SIGTERM");
    };

    const units = readdirSync(join(cwd, "systemd")).filter((file) => file.startsWith("bank-"));
    const verified = await new Child("systemd-analyze", ["verify", ...units], { cwd: join(cwd, "systemd") }).ended();
    expect([units.length, verified.status, verified.stderr.match(/bank-.*/g)]).toEqual([5, 0, null]);
    const startUnit = (unit: string) => {
      const [, line] = /^ExecStart=(.*)$/m.exec(readFileSync(join(cwd, `systemd/bank-${unit}.service`), "utf8")) ?? [];
      return new Child("sh", ["-c", `exec ${line}`], { cwd: "/" }).logOnFailure();
    };
    const servers = [startUnit("0"), startUnit("gateway-0")];
    for (const server of servers) await server.printed(/^ready/);
    const { scrape_configs } = parse(readFileSync(join(cwd, "systemd/monitoring/prometheus.yml"), "utf8"));
    const scrape = async (index: number) =>
      (await fetch(`http://${scrape_configs[index].static_configs[0].targets[0]}/metrics`)).text();
    await eventually(async () => expect(await scrape(1)).toContain("narses_gateway_ready 1\n"));
    expect(await scrape(1)).toContain('narses_gateway_replica_reachable{replica="0"} 1');
    expect([await startUnit("snapshot").exited, saved("systemd").length]).toEqual([0, 1]);
    expect(await scrape(0)).toMatch(/^narses_snapshot_saved_timestamp_seconds [1-9]/m);
    await expectArchiving("systemd", startUnit("archive"));
    for (const server of servers) await server.kill("SIGTERM");

    const config = await run("docker-compose", ["--file", "compose/compose.yaml", "config", "--format", "json"], {
      cwd,
    });
    const startService = (suffix: string) => {
      const { command, volumes, healthcheck } = JSON.parse(config).services[`bank-${suffix}`] as Service;
      const root = temporaryDirectory();
      mkdirSync(join(root, "secret"));
      for (const { source, target } of volumes) symlinkSync(source, root + target);
      writeFileSync(join(root, name), `#!/bin/sh\nexec "${process.execPath}" "${script}" "$@"\n`, { mode: 0o700 });
      // `config` escapes dollar signs again, and `find` enters a link only with a final slash.
      const [first = "", ...args] = command.map((word) =>
        word.replaceAll("$$", "$").replace(/(?<=^| )\/(replica|secret|state)\b/g, `${root}/$1/`),
      );
      const env = { ...process.env, PATH: `${root}:${process.env["PATH"]}` };
      const child = new Child(first, args, { cwd: root, env, detached: true }).logOnFailure();
      onTestFinished(() => void (child.isRunning && process.kill(-Number(child.process.pid), "SIGKILL")));
      return { child, health: () => new Child(process.execPath, healthcheck.test.slice(2)).exited };
    };
    const [replica, gateway] = [startService("0"), startService("gateway-0")];
    for (const { child, health } of [replica, gateway]) {
      await child.printed(/^ready/);
      await eventually(async () => expect(await health()).toBe(0));
    }
    // The second start finds a fresh snapshot, and goes to sleep without saving another.
    for (let start = 0; start < 2; start++) {
      const { pid } = startService("snapshot").child.process;
      await eventually(() => run("pgrep", ["--parent", String(pid), "sleep"]));
      expect(saved("compose")).toHaveLength(1);
    }
    await expectArchiving("compose", startService("archive").child);
    await replica.child.kill();
    await eventually(async () => expect(await gateway.health()).toBe(1));
  });
});
