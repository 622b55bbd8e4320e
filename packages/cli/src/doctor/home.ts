/** Checks a replica's home: its keys, its ports and its certificate. */
import { once } from "node:events";
import { readdirSync, statSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { checkProtection, expiryOf, holderOf, readCertificate, userOf, type HomeFiles } from "@narses/host";
import { attempt, finding, type Finding } from "./finding.ts";

const EXPIRES_SOON_MS = 14 * 86_400_000;

/** Applies the rule by which a key is loaded: its group may read it only if another user owns it. */
function isExposed(path: string, user: number | undefined): boolean {
  const { mode, uid } = statSync(path);
  return (mode & (uid === user ? 0o077 : 0o037)) !== 0;
}

function checkPermissions(files: HomeFiles): Finding {
  const { home, keyPath, adminTls, adminTokenFile } = files;
  if (process.platform === "win32") return finding("key files", "ok", "permissions are not checked on Windows");
  const beside = readdirSync(home)
    .filter((name) => name === "admin.key")
    .map((name) => join(home, name));
  const secrets = [keyPath, ...beside, adminTls?.key, adminTokenFile].filter((path) => path !== undefined);
  const exposed = secrets.filter((path) => isExposed(path, userOf(files)?.uid ?? process.getuid?.()));
  if (exposed.length === 0) return finding("key files", "ok", "no other user can read them");
  return finding("key files", "failure", `other users can read or change them; run: chmod 600 ${exposed.join(" ")}`);
}

/** Returns why this machine cannot listen on the address, or undefined if it can. */
async function whyNotListening(host: string, port: number): Promise<string | undefined> {
  const server = createServer();
  try {
    await once(server.listen({ host, port, exclusive: true }), "listening");
    await once(server.close(), "close");
    return undefined;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return `${host}:${port} ${code === "EADDRINUSE" ? "is used by another program" : `cannot be listened on (${message})`}`;
  }
}

async function checkPorts({ listen, admin, dataDirectory }: HomeFiles): Promise<Finding> {
  const pid = holderOf(dataDirectory);
  if (pid !== undefined) return finding("ports", "ok", `the replica is running, as process ${pid}`);
  const own = listen
    .map((address) => address.split("/"))
    .map(([, , host = "", , port]) => ({ host, port: Number(port) }));
  const problems: string[] = [];
  for (const { host, port } of admin === undefined ? own : [...own, admin]) {
    const problem = await whyNotListening(host, port);
    if (problem !== undefined) problems.push(problem);
  }
  if (problems.length === 0) return finding("ports", "ok", `the replica can listen on ${listen.join(", ")}`);
  return finding("ports", "failure", `${problems.join("; ")}; free the port, or change replica.json`);
}

function checkAdmin({ adminTls: tls, adminTokenFile: tokenFile }: HomeFiles): Finding {
  checkProtection({ tls, tokenFile });
  if (tls === undefined) return finding("admin TLS", "ok", "replica.json names no certificate");
  const expiry = expiryOf(readCertificate(tls));
  const text = `${tls.cert} expires at ${expiry.toISOString()}`;
  return expiry.getTime() - Date.now() < EXPIRES_SOON_MS
    ? finding("admin TLS", "warning", `${text}; renew it`)
    : finding("admin TLS", "ok", text);
}

export const checkHome = async (home: HomeFiles): Promise<readonly Finding[]> => [
  await attempt("key files", () => checkPermissions(home)),
  await attempt("ports", () => checkPorts(home)),
  await attempt("admin TLS", () => checkAdmin(home)),
];
