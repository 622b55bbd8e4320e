/** Opens or resumes the session that a new connection asks for. */
import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import { NarsesError } from "narses";
import type { Greeting } from "../protocol/requests.ts";
import { PASSWORD_BYTES, type Granted } from "../protocol/responses.ts";
import { sessions } from "../state-machine/sessions.ts";
import type { Backend } from "./backend.ts";

export interface Admitted extends Granted {
  readonly generation: number;
  /** When the operation that opened or resumed the session was sent, on the monotonic clock. */
  readonly sentAtMs: number;
}

const hashOf = (password: Uint8Array): Uint8Array => new Uint8Array(createHash("sha256").update(password).digest());

async function open({ mirror }: Backend, timeoutMs: number): Promise<Admitted> {
  // ZooKeeper puts the server's id into the first byte, and gives 0x80 and 0xff other meanings.
  const session = `01${randomBytes(7).toString("hex")}`;
  const password = randomBytes(PASSWORD_BYTES);
  const sentAtMs = performance.now();
  const operation = { type: "open", session, passwordHash: hashOf(password), timeoutMs, sentAt: Date.now() } as const;
  await mirror.submit(operation, { timeoutMs });
  return { session, password, timeoutMs, generation: 0, sentAtMs };
}

async function resume({ mirror }: Backend, { session, password }: Greeting): Promise<Admitted | string> {
  const known = mirror.read(({ store }) => sessions.get(store, session));
  if (known === undefined) return "the session has expired";
  if (!timingSafeEqual(known.passwordHash, hashOf(password))) return "the session's password is wrong";
  const { timeoutMs } = known;
  const sentAtMs = performance.now();
  const { result } = await mirror.submit({ type: "resume", session, sentAt: Date.now() }, { timeoutMs });
  if (result.generation === undefined) return "the session has expired";
  return { session, password, timeoutMs, generation: result.generation, sentAtMs };
}

/**
 * Returns the session, or the reason for which the client is told that its session has expired.
 * @throws NarsesError if the client should try another gateway.
 */
export async function admit(backend: Backend, greeting: Greeting): Promise<Admitted | string> {
  const { tickMs } = backend.settings;
  const timeoutMs = Math.max(2 * tickMs, Math.min(20 * tickMs, greeting.timeoutMs));
  if (!backend.quorum.hasQuorum) throw new NarsesError("UNAVAILABLE", "the gateway has no quorum");
  // Only a fresh state can show that a session is gone, or that a zxid does not exist.
  if (greeting.session !== "" || greeting.lastZxid > backend.zxid) await backend.mirror.sync({ timeoutMs });
  if (greeting.lastZxid > backend.zxid) {
    const problem = `the client has seen zxid ${greeting.lastZxid}, but this cluster is at ${backend.zxid}`;
    throw new NarsesError("UNAVAILABLE", `${problem}; it comes from another cluster, and must be restarted`);
  }
  return greeting.session === "" ? open(backend, timeoutMs) : resume(backend, greeting);
}
