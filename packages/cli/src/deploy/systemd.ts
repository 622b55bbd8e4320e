/** Writes a systemd service unit for each home. */
import { realpathSync, statSync } from "node:fs";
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

function commandOf(
  { flags: { app, adminPort, passphraseFile } }: Deployment,
  { home, self, admin }: HomeFiles,
): readonly string[] {
  return [
    process.execPath,
    realpathSync(process.argv[1] ?? ""),
    ...["start", "--home", resolve(home)],
    ...(app === undefined ? [] : ["--app", app.startsWith("narses:") ? app : resolve(app)]),
    ...(admin === undefined ? ["--admin", `127.0.0.1:${adminPort + self}`] : []),
    ...(passphraseFile === undefined ? [] : ["--passphrase-file", resolve(passphraseFile)]),
  ];
}

function unitOf(deployment: Deployment, home: HomeFiles): string {
  const { name, flags, product } = deployment;
  return `# Written by \`${product.name} deploy systemd\`.
[Unit]
Description=Replica ${home.self} of ${name}
Wants=network-online.target
After=network-online.target time-sync.target
RequiresMountsFor=${[resolve(home.home), ...pathsOf(home)].map(quoted).join(" ")}
StartLimitIntervalSec=0

[Service]
Type=exec
User=${setting(flags.user ?? String(statSync(home.home).uid))}
ExecStart=${commandOf(deployment, home).map(word).join(" ")}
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
  const { name, out, homes } = deployment;
  const files = new Map(homes.map((home) => [`${name}-${home.self}.service`, unitOf(deployment, home)]));
  const units = [...files.keys()];
  return {
    files,
    commands: [
      `sudo cp ${units.map((unit) => shellWord(join(out, unit))).join(" ")} /etc/systemd/system/`,
      "sudo systemctl daemon-reload",
      `sudo systemctl enable --now ${units.join(" ")}`,
    ],
    warnings: ownerWarnings(deployment),
  };
}
