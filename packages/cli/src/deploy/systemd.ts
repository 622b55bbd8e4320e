/** Writes a systemd service for each replica, gateway and archive, and one with a timer for the daily snapshot. */
import { existsSync, realpathSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { formatAddress } from "@narses/gateway";
import type { HomeFiles } from "@narses/host";
import { usage } from "../failure.ts";
import { appOnHost, gatewayArgs, isInside, jobsOf, pathsOf, shellWord } from "./deployment.ts";
import type { HostDeployment, Job, Written } from "./deployment.ts";
import { adminOnHost, checkPorts, directoryCommands, hasPrivilegedPort, jobWarnings, ownerOf } from "./layout.ts";
import { monitoringFiles, targetsOnHost } from "./monitoring.ts";
import { lastingPathOf } from "./program-path.ts";

/** In every setting, systemd expands what follows a percent sign. A line break cannot be written at all. */
function setting(text: string): string {
  if (/\p{Cc}/u.test(text))
    throw usage(`${JSON.stringify(text)} has a control character, which a unit file cannot hold`, "dir");
  return text.replaceAll("%", "%%");
}

const quoted = (text: string): string => `"${setting(text).replace(/["\\]/g, "\\$&")}"`;

/** Quotes one word of a command line, in which systemd also expands variables. */
const word = (text: string): string => quoted(text).replaceAll("$", () => "$$");

const SERVER = `Type=exec
# A removed replica exits with status 0, and stays down. So does a process with wrong options, whose status is 2.
# Other causes may pass, such as a port that is still taken, a locked data directory or a full disk.
Restart=on-failure
RestartSec=5
RestartPreventExitStatus=2
# systemd counts these signals as a clean exit.
RestartForceExitStatus=SIGHUP SIGPIPE

[Install]
WantedBy=multi-user.target`;

const DAILY = `Type=oneshot
# The timer does not start a service that still runs, so a run that hangs must end.
TimeoutStartSec=12h
Restart=on-failure
RestartSec=10min`;

const timerOf = ({ name }: HostDeployment): string => `[Unit]
Description=Daily snapshot of ${name}

[Timer]
OnCalendar=*-*-* 03:00:00 UTC
RandomizedDelaySec=30min
Persistent=true

[Install]
WantedBy=timers.target
`;

interface Unit {
  readonly title: string;
  readonly uid: number;
  /** The files and folders that it needs. */
  readonly paths: readonly string[];
  readonly hidden: readonly string[];
  readonly args: readonly string[];
}

function replicaUnit(deployment: HostDeployment, files: HomeFiles): Unit {
  const { flags } = deployment;
  const home = resolve(files.home);
  const passphrase = flags.passphraseFile === undefined ? [] : [resolve(flags.passphraseFile)];
  const args = [
    ...["start", "--home", home, ...appOnHost(flags)],
    ...(files.admin === undefined ? ["--admin", formatAddress(adminOnHost(deployment, files))] : []),
    ...passphrase.flatMap((file) => ["--passphrase-file", file]),
  ];
  const paths = [home, ...pathsOf(files), ...passphrase];
  return { title: `Replica ${files.self}`, uid: statSync(home).uid, paths, hidden: [], args };
}

function jobUnit(deployment: HostDeployment, job: Job, args: readonly string[]): Unit {
  const { flags, homes, archive } = deployment;
  const paths = [job.directory, ...job.files.map(({ source }) => source)];
  const secrets = [
    join(flags.dir, "admin.key"),
    flags.passphraseFile,
    ...homes.flatMap((home) => [home.keyPath, join(home.home, "admin.key"), home.adminTls?.key, home.adminTokenFile]),
    ...jobsOf(deployment).flatMap(({ files }) => files.map(({ source }) => source)),
  ].flatMap((path) => (path !== undefined && existsSync(path) ? realpathSync(path) : []));
  const own = job.files.map(({ source }) => realpathSync(source));
  const hidden = [...new Set(secrets)].filter(
    (secret) => !own.some((path) => isInside(secret, path) || isInside(path, secret)),
  );
  // This key lets replicas prune. The archive creates it at its first start, so it may not exist yet.
  if (archive !== undefined && job !== archive) hidden.push(join(archive.directory, "archive.key"));
  return { title: `The ${job.name}`, uid: ownerOf(deployment, job).uid, paths, hidden, args };
}

function textOf(
  { name, flags, product }: HostDeployment,
  { title, uid, paths, hidden, args }: Unit,
  kind: string,
): string {
  const command = [process.execPath, lastingPathOf(process.argv[1] ?? "", process.cwd()), ...args];
  const hiding = hidden.map((path) => `InaccessiblePaths=${quoted(`-${path}`)}\n`).join("");
  return `# Written by \`${product.name} deploy systemd\`.
[Unit]
Description=${title} of ${name}
Wants=network-online.target
After=network-online.target time-sync.target
RequiresMountsFor=${paths.map(quoted).join(" ")}
StartLimitIntervalSec=0

[Service]
User=${setting(flags.user ?? String(uid))}
ExecStart=${command.map(word).join(" ")}
TimeoutStopSec=60
LimitNOFILE=65536
UMask=0077
NoNewPrivileges=yes
ProtectKernelTunables=yes
ProtectKernelModules=yes
ProtectControlGroups=yes
PrivateDevices=yes
RestrictSUIDSGID=yes
${hiding}${kind}
`;
}

/** The user may not exist yet, so the homes' owner is not compared with it. */
function ownerWarnings({ flags: { user, dir }, homes }: HostDeployment): readonly string[] {
  if (user !== undefined)
    return [
      `${user} must own the homes, and be able to read the program: chown -R ${shellWord(user)} ${shellWord(dir)}`,
    ];
  const isRoot = homes.some(({ home }) => statSync(home).uid === 0);
  return isRoot ? ["the replicas would run as root; give the homes to another user, and pass --user"] : [];
}

export function systemdFiles(deployment: HostDeployment): Written {
  const { name, out, homes, gateways, snapshot, archive } = deployment;
  const clashes = checkPorts(deployment, true);
  const units = new Map<string, string>();
  const add = (suffix: string | number, unit: Unit, kind: string): void =>
    void units.set(`${name}-${suffix}.service`, textOf(deployment, unit, kind));
  for (const home of homes) add(home.self, replicaUnit(deployment, home), SERVER);
  for (const gateway of gateways) {
    const args = gatewayArgs(gateway, { clients: gateway.listen.host, probes: "127.0.0.1" });
    const capability = hasPrivilegedPort(gateway) ? "AmbientCapabilities=CAP_NET_BIND_SERVICE\n" : "";
    add(gateway.name, jobUnit(deployment, gateway, args), capability + SERVER);
  }
  if (snapshot !== undefined) {
    add(snapshot.name, jobUnit(deployment, snapshot, snapshot.args), DAILY);
    units.set(`${name}-snapshot.timer`, timerOf(deployment));
  }
  if (archive !== undefined) add(archive.name, jobUnit(deployment, archive, archive.args), SERVER);
  const names = [...units.keys()];
  return {
    files: new Map([...units, ...monitoringFiles(deployment, targetsOnHost(deployment))]),
    commands: [
      ...directoryCommands(deployment),
      `sudo install -m 644 ${names.map((unit) => shellWord(join(out, unit))).join(" ")} /etc/systemd/system/`,
      "sudo systemctl daemon-reload",
      `sudo systemctl enable --now ${names.filter((unit) => unit !== `${name}-snapshot.service`).join(" ")}`,
    ],
    warnings: [...ownerWarnings(deployment), ...jobWarnings(deployment), ...clashes],
    archiveLog: `sudo journalctl --unit ${name}-archive.service`,
  };
}
