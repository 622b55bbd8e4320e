/** The metric that belongs to the admin endpoint itself, and not to a replica instance. */
const NAME = "narses_admin_certificate_expiry_timestamp_seconds";

/** Returns the metric in Prometheus's text format. */
export const certificateMetric = (expiresAtMs: number): string =>
  `# HELP ${NAME} When the certificate of the admin endpoint expires. It is absent without TLS.
# TYPE ${NAME} gauge
${NAME} ${expiresAtMs / 1_000}
`;
