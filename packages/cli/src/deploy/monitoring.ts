/** Writes a Prometheus configuration for the processes of one machine, with the alerts and the dashboard. */
import { readFileSync } from "node:fs";
import { formatAddress, type Address } from "@narses/gateway";
import type { HomeFiles } from "@narses/host";
import { TEMPLATES, type GatewayJob, type HostDeployment } from "./deployment.ts";
import { adminOnHost, isWildcard } from "./layout.ts";

/** The addresses at which Prometheus reaches the processes. */
export interface Targets {
  replica(home: HomeFiles): Address;
  gateway(gateway: GatewayJob): Address;
}

export const targetsOnHost = (deployment: HostDeployment): Targets => ({
  replica(home) {
    const { host, port } = adminOnHost(deployment, home);
    return { host: isWildcard(host) ? "localhost" : host, port };
  },
  gateway: ({ probePort }) => ({ host: "127.0.0.1", port: probePort }),
});

export function monitoringFiles(
  { name, homes, gateways }: HostDeployment,
  targets: Targets,
): readonly (readonly [string, string])[] {
  const scrape = (suffix: string | number, address: Address, role: string): readonly string[] => [
    `  - job_name: ${name}-${suffix}`,
    "    static_configs:",
    `      - { targets: ["${formatAddress(address)}"], labels: { job: "${name}", narses_role: ${role} } }`,
  ];
  const lines = [
    "# Every target gets the same label `job`, because the alerts take one job for one cluster.",
    "global: { scrape_interval: 15s, evaluation_interval: 15s }",
    "rule_files: [alerts.yml]",
    "scrape_configs:",
    ...homes.flatMap((home) => [
      ...scrape(home.self, targets.replica(home), "replica"),
      ...(home.adminTls === undefined ? [] : ["    scheme: https # Add the tls_config that your certificate needs."]),
      ...(home.adminTokenFile === undefined
        ? []
        : [`    authorization: { credentials_file: ${name}-${home.self}.token } # Put only the token into this file.`]),
    ]),
    ...gateways.flatMap((gateway) => scrape(gateway.name, targets.gateway(gateway), "gateway")),
  ];
  const shipped = (file: string): readonly [string, string] => [
    `monitoring/${file}`,
    readFileSync(new URL(`../../host/monitoring/${file}`, TEMPLATES), "utf8"),
  ];
  return [["monitoring/prometheus.yml", `${lines.join("\n")}\n`], shipped("alerts.yml"), shipped("grafana.json")];
}
