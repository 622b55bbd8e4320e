/** Asks the API server and the replicas. Tokens and certificates are read for each request, because they are renewed. */
import { X509Certificate } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";

const ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";
const ADMIN_CERTIFICATE = "/tls/tls.crt";
const ADMIN_TOKEN = "/token/token";
const KUBERNETES_TIMEOUT_MS = 15_000;
const REPLICA_TIMEOUT_MS = 3_000;
/** A longer answer is dropped. A list of 256 pods fits. */
const ANSWER_BYTES_MAX = 8 << 20;

/**
 * These types have only the fields of Kubernetes' objects that the guard reads.
 *
 * @typedef {object} Metadata
 * @property {string} name
 * @property {string} uid
 * @property {string} resourceVersion
 * @property {number} [generation]
 * @property {string} [deletionTimestamp]
 * @property {Record<string, string>} labels
 * @property {Record<string, string>} [annotations]
 *
 * @typedef {object} Container
 * @property {string} name
 * @property {[{ containerPort: number }]} ports
 * @property {{ httpGet: { scheme: string } }} readinessProbe
 *
 * @typedef {object} PodStatus
 * @property {string} [podIP]
 * @property {{ type: string, status: string }[]} [conditions]
 * @property {{ name: string, state: { running?: object } }[]} [containerStatuses]
 *
 * @typedef {{ metadata: Metadata, spec: { containers: Container[] }, status: PodStatus }} PodObject
 *
 * @typedef {object} StatefulSet
 * @property {Metadata} metadata
 * @property {{ replicas: number, ordinals?: { start?: number } }} spec
 * @property {{ observedGeneration?: number, updateRevision?: string }} status
 */

/** @param {string} file */
const read = (file) => readFileSync(file, "utf8").trim();

/**
 * @param {https.RequestOptions} options
 * @param {object} [body]
 * @returns {Promise<{ code: number, body: any }>}
 */
async function ask(options, body) {
  const { request } = options.ca === undefined ? http : https;
  const text = body === undefined ? "" : JSON.stringify(body);
  /** @type {http.IncomingMessage} */
  const response = await new Promise((resolve, reject) => {
    request(options, resolve).on("error", reject).setHeader("content-length", Buffer.byteLength(text)).end(text);
  });
  const chunks = [];
  let bytes = 0;
  for await (const chunk of response) {
    bytes += chunk.length;
    if (bytes > ANSWER_BYTES_MAX) throw new RangeError(`${options.host} sent more than ${ANSWER_BYTES_MAX} bytes`);
    chunks.push(chunk);
  }
  return { code: response.statusCode ?? 0, body: JSON.parse(Buffer.concat(chunks).toString()) };
}

/**
 * Returns the answer of the API server, or throws its refusal.
 * @param {string} method
 * @param {string} resource The path within the pod's namespace.
 * @param {object} [content]
 */
export async function askKubernetes(method, resource, content) {
  const group = resource.startsWith("pods") ? "api/v1" : "apis/apps/v1";
  const options = {
    method,
    signal: AbortSignal.timeout(KUBERNETES_TIMEOUT_MS),
    host: process.env["KUBERNETES_SERVICE_HOST"],
    port: process.env["KUBERNETES_SERVICE_PORT"],
    path: `/${group}/namespaces/${read(`${ACCOUNT}/namespace`)}/${resource}`,
    ca: read(`${ACCOUNT}/ca.crt`),
    headers: {
      authorization: `Bearer ${read(`${ACCOUNT}/token`)}`,
      "content-type": method === "PATCH" ? "application/merge-patch+json" : "application/json",
    },
  };
  const { code, body } = await ask(options, content);
  if (code >= 300) throw new RangeError(`Kubernetes refused ${method} ${resource}: ${body.message}`);
  return body;
}

/** A certificate does not name a pod's IP address, so the replica must show exactly the one in the Secret. */
function pinnedCertificate() {
  const ca = read(ADMIN_CERTIFICATE);
  /** @type {typeof import("node:tls").checkServerIdentity} */
  const checkServerIdentity = (host, { raw }) =>
    raw.equals(new X509Certificate(ca).raw) ? undefined : new RangeError(`${host} does not use admin.tlsSecret`);
  return { ca, allowPartialTrustChain: true, checkServerIdentity };
}

/** The file holds a single token, or a role and a token on each line. */
function adminToken() {
  const [first, second] = /^[ \t]*([^#\s][^#\n]*)/m.exec(read(ADMIN_TOKEN))?.[1]?.trim().split(/\s+/) ?? [];
  return second ?? first;
}

/**
 * Asks a pod who votes. An outdated pod may have another port or scheme than the chart has now, and may lack the page
 * `/voters`. Its `/status` has the same fields.
 * @param {PodObject} pod
 */
export async function askReplica({ spec, status }) {
  const container = spec.containers.find(({ name }) => name === "replica");
  if (container === undefined) throw new RangeError('the pod has no container named "replica"');
  const { ports, readinessProbe } = container;
  /** @param {string} path */
  const askFor = (path) =>
    ask({
      host: status.podIP,
      port: ports[0].containerPort,
      path,
      agent: false,
      signal: AbortSignal.timeout(REPLICA_TIMEOUT_MS),
      ...(readinessProbe.httpGet.scheme === "HTTPS" && pinnedCertificate()),
      ...(existsSync(ADMIN_TOKEN) && { headers: { authorization: `Bearer ${adminToken()}` } }),
    });
  const answer = await askFor("/voters");
  return answer.code === 404 ? askFor("/status") : answer;
}
