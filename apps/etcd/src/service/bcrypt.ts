/** Checks passwords against the bcrypt hashes that an import has taken over from etcd. */
import { once } from "node:events";
import { Worker } from "node:worker_threads";

/** The highest cost of an imported password hash. Each step doubles the time of a login, and etcd's default is 10. */
export const BCRYPT_COST_MAX = 14;
const BCRYPT_COST_MIN = 4;
const HASH = /^\$2[aby]\$(\d\d)\$[./A-Za-z0-9]{53}$/;

const THREAD = import.meta.url.endsWith(".ts")
  ? new URL("./bcrypt-thread.ts", import.meta.url)
  : new URL("./bcrypt-thread.js", import.meta.url);

/** A dearer hash does not count, because one login could then hold up all others for days. */
export function isBcrypt(secret: string): boolean {
  const cost = Number(HASH.exec(secret)?.[1]);
  return cost >= BCRYPT_COST_MIN && cost <= BCRYPT_COST_MAX;
}

export async function matchesBcrypt(password: string, secret: string): Promise<boolean> {
  // Without options and environment, the thread loads none of the modules that the program preloads.
  const thread = new Worker(THREAD, { workerData: { password, secret }, execArgv: [], env: {} });
  const [matches] = await once(thread, "message");
  return matches === true;
}
