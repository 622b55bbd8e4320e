/** Compares one password with a bcrypt hash. That takes about 100 ms of JavaScript, so it runs in a thread. */
import { parentPort, workerData } from "node:worker_threads";
import { compareSync } from "bcryptjs";

const { password, secret } = workerData as { readonly password: string; readonly secret: string };
parentPort?.postMessage(compareSync(password, secret));
