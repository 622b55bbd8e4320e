/** Generates the reference page of metrics from what a replica serves at `/metrics`. */
import { DEFAULT_PARAMETERS } from "@narses/core";
import { certificateMetric } from "../../packages/host/src/admin/certificate-metric.ts";
import { createMetrics } from "../../packages/runtime/src/diagnostics/metrics.ts";
import { newMeasures } from "../../packages/runtime/src/telemetry/distribution.ts";
import { peer, replicaStatus } from "../../packages/runtime/test/support/status.ts";
import { page, table } from "./markdown.ts";

function labelsOf(name: string, exposition: string): string {
  const labels = new RegExp(`^${name}\\{(.*)\\} `, "m").exec(exposition)?.[1] ?? "";
  return [...labels.matchAll(/(\w+)="/g)].map(([, label = ""]) => `\`${label}\``).join(", ");
}

export async function metricsPage(): Promise<string> {
  const ofReplica = await createMetrics({
    status: () => replicaStatus({ peers: [peer(1)] }),
    parameters: DEFAULT_PARAMETERS,
    measures: newMeasures(() => 0),
    logBytes: () => 4_096,
  }).render();
  const exposition = ofReplica + certificateMetric(0);
  const rows = [...exposition.matchAll(/^# HELP (narses_\S+) (.*)\n# TYPE \S+ (\S+)$/gm)].map(
    ([, name = "", help = "", type = ""]) => [`\`${name}\``, type, labelsOf(name, exposition), help],
  );
  return page(
    "Metrics",
    "A replica serves these metrics at `/metrics` on its admin endpoint. Counters start at 0 when the process starts.\n" +
      "[Monitoring](../operate/monitoring.md) explains how to collect them, and which alerts come with the package.",
    table(["Metric", "Type", "Labels", "Meaning"], rows),
  );
}
