/** Writes a systemd service unit for the home of each replica, and of each gateway of a service. */
import { existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import type { HomeFiles } from "@narses/host";
import { usage } from "../failure.ts";
import { pathsOf, shellWord, type Deployment, type Written } from "./deployment.ts";

/** In every setting, systemd expands what follows a percent sign. A line break cannot be written at all. */
function setting(text: string): string {
  if (/\p{Cc}/u.test(text))
    throw usage(`${JSON.stringify(text)} has a control character, which a unit file cannot hold`, "dir");
  return text.replaceAll("%", "%%");
}

const quoted = (text: string): string => `"${setting(text).replace(/["\\]/g, "\\$&")}"`;

/** Quotes one word of a command line, in which systemd also expands variables. */
const word = (text: string): string => quoted(text).replaceAll("$", () => "$$");

/** Gateway N serves its probes on the port of `--admin-port` plus this plus N. */
const GATEWAY_PORT_OFFSET = 100;

interface Unit {
  readonly file: string;
  readonly title: string;
  readonly home: string;
  /** The paths that it needs besides its home. */
  readonly paths: readonly string[];
  readonly args: readonly string[];
}

function replicaUnit({ name, flags: { app, adminPort } }: Deployment, files: HomeFiles): Unit {
  const { home, self, admin } = files;
  const args = [
    ...["start", "--home", resolve(home)],
    ...(app === undefined ? [] : ["--app", app.startsWith("narses:") ? app : resolve(app)]),
    ...(admin === undefined ? ["--admin", `127.0.0.1:${adminPort + self}`] : []),
  ];
  return { file: `${name}-${self}.service`, title: `Replica ${self}`, home, paths: pathsOf(files), args };
}

function gatewayUnits({ name, product, flags: { dir, adminPort } }: Deployment): readonly Unit[] {
  // Only the program of a service has the command `gateway`.
  if (product.clientKeyFiles?.includes(join("gateway-0", "gateway.key")) !== true) return [];
  return readdirSync(dir)
    .sort()
    .flatMap((entry) => {
      const [, number] = /^gateway-(\d{1,4})$/.exec(entry) ?? [];
      const home = resolve(dir, entry);
      if (number === undefined || !existsSync(join(home, "gateway.key"))) return [];
      const probes = `http://127.0.0.1:${adminPort + GATEWAY_PORT_OFFSET + Number(number)}`;
      const args = ["gateway", "--home", home, "--listen-metrics-urls", probes];
      return { file: `${name}-${entry}.service`, title: `Gateway ${number}`, home, paths: [], args };
    });
}

function textOf({ name, flags, product }: Deployment, { title, home, paths, args }: Unit): string {
  const unlock = flags.passphraseFile === undefined ? [] : ["--passphrase-file", resolve(flags.passphraseFile)];
  const command = [process.execPath, realpathSync(process.argv[1] ?? ""), ...args, ...unlock];
  return `# Written by \`${product.name} deploy systemd\`.
[Unit]
Description=${title} of ${name}
Wants=network-online.target
After=network-online.target time-sync.target
RequiresMountsFor=${[resolve(home), ...paths].map(quoted).join(" ")}
StartLimitIntervalSec=0

[Service]
Type=exec
User=${setting(flags.user ?? String(statSync(home).uid))}
ExecStart=${command.map(word).join(" ")}
# A removed replica exits with status 0, and stays down. So does one whose options, files or disk need an operator.
Restart=on-failure
RestartSec=2
RestartPreventExitStatus=2 3
TimeoutStopSec=60
LimitNOFILE=65536
UMask=0077
NoNewPrivileges=yes
ProtectKernelTunables=yes
ProtectKernelModules=yes
ProtectControlGroups=yes
PrivateDevices=yes
RestrictSUIDSGID=yes

[Install]
WantedBy=multi-user.target
`;
}

/** The user may not exist yet, so the homes' owner is not compared with it. */
function ownerWarnings({ flags: { user, dir }, homes }: Deployment): readonly string[] {
  if (user !== undefined)
    return [
      `${user} must own the homes, and be able to read the program: chown -R ${shellWord(user)} ${shellWord(dir)}`,
    ];
  const isRoot = homes.some(({ home }) => statSync(home).uid === 0);
  return isRoot ? ["the replicas would run as root; give the homes to another user, and pass --user"] : [];
}

export function systemdFiles(deployment: Deployment): Written {
  const { out, homes } = deployment;
  const gateways = gatewayUnits(deployment);
  const all = [...homes.map((home) => replicaUnit(deployment, home)), ...gateways];
  const files = new Map(all.map((unit) => [unit.file, textOf(deployment, unit)]));
  const units = [...files.keys()].slice(0, homes.length + 1);
  const clash = "the commands start only the first gateway; give each other one its own machine, or its own --listen";
  return {
    files,
    commands: [
      `sudo cp ${units.map((unit) => shellWord(join(out, unit))).join(" ")} /etc/systemd/system/`,
      "sudo systemctl daemon-reload",
      `sudo systemctl enable --now ${units.join(" ")}`,
    ],
    warnings: [...ownerWarnings(deployment), ...(gateways.length > 1 ? [clash] : [])],
  };
}
