/** A small application with the register of keys, on a bench with the parties acme and birch. */
import { z } from "zod";
import { declareTypes, defineApplication, fromHex, type QueryContext } from "../src/index.ts";
import {
  defineRegister,
  signConsent,
  type ConsentTerms,
  type RegisterRefusal,
  type ServerRole,
} from "../src/register.ts";
import { createTestBench, testKey, testSigningKey } from "../src/testing.ts";

export const ATTEMPT = "a".repeat(64);
export const [MINUTE, HOUR] = [60_000, 3_600_000];

export const keysOf = (prefix: string) => ({
  manager: testKey(`${prefix} manager`),
  login: testKey(`${prefix} login`),
  gateway: testKey(`${prefix} gateway`),
});

export const register = defineRegister({
  userRoles: ["clerk", "auditor"],
  workerRoles: ["importer", "indexer"],
  readers: ["gateway", "indexer"],
});

const app = defineApplication({
  ...register.access,
  types: declareTypes<{ refusal: RegisterRefusal }>(),
  version: 2,
  oldestVersion: 1,
  upgrade(store) {
    register.setParty(store, "acme", { ...keysOf("new"), gateway: testKey("acme gateway") });
    register.setParty(store, "cobalt", keysOf("cobalt"));
  },
  operation: register.operation(z.object({ type: z.literal("file") })),
  handlers: { ...register.handlers, file: (_op, context) => register.requireRole(context, "clerk", "importer") },
  question: z.object({ type: z.literal("audit") }),
  questions: { audit: (_question, context) => register.requireRole(context, "auditor").name },
});

export async function open({
  genesis = { acme: keysOf("acme"), birch: keysOf("birch") } as object,
  guard = true,
} = {}) {
  const bench = await createTestBench(app, { genesis, guard });
  const partiesOf = (...keys: string[]) =>
    keys.map((key) => app.partyOf?.(fromHex(testKey(key)), bench as unknown as QueryContext));

  function consentOf(key: string, sponsor: string, purpose: string, changed: Partial<ConsentTerms> = {}) {
    const [party = ""] = partiesOf(sponsor);
    const terms = { clusterId: "", party, sponsor: testKey(sponsor), purpose, until: bench.time + 10 * MINUTE };
    return signConsent(testSigningKey(key), { ...terms, ...changed });
  }

  return {
    bench,
    partiesOf,
    consentOf,
    async enrol(name: string, key: string, as = "acme login", role: "clerk" | "auditor" = "clerk") {
      const consent = await consentOf(key, as, ATTEMPT);
      return bench.apply({ type: "enrolUser", name, role, attempt: ATTEMPT, consent }, { as });
    },
    async addWorker(name: string, key: string, as = "acme manager", role: "importer" | "indexer" = "importer") {
      return bench.apply({ type: "addWorker", name, role, consent: await consentOf(key, as, role) }, { as });
    },
    async replace(role: ServerRole, key: string, as = "acme manager") {
      return bench.apply({ type: "replaceKey", role, consent: await consentOf(key, as, role) }, { as });
    },
    remove: (name: string, as = "acme login") => bench.apply({ type: "removeUser", name }, { as }),
    removeWorker: (name: string, as = "acme manager") => bench.apply({ type: "removeWorker", name }, { as }),
  };
}
