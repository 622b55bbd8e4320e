import { defineApplication, defineTable, toHex } from "narses/client";
import { z } from "zod";

const name = z.string().regex(/^[\w-]{1,64}$/);
const founders = z.record(name, z.object({ publicKey: z.string(), recipient: z.string().startsWith("age1") }));

const parties = defineTable<string>("party/");
const recipients = defineTable<string>("recipient/");
const secrets = defineTable<{ writer: string; sealed: Uint8Array }>("secret/");

export const app = defineApplication({
  genesis(data, store) {
    for (const [party, { publicKey, recipient }] of Object.entries(founders.parse(data))) {
      parties.put(store, publicKey, party);
      recipients.put(store, party, recipient);
    }
  },
  partyOf: (publicKey, { store }) => parties.get(store, toHex(publicKey)),
  // This example has no gateway or mirror, so only the replicas read blocks.
  mayRead: () => false,
  operation: z.strictObject({ type: z.literal("share"), id: name, sealed: z.instanceof(Uint8Array) }),
  handlers: {
    share({ id, sealed }, { store, party, refusal }) {
      if (party === undefined) throw refusal("NO_PARTY", "found the cluster with --clients application");
      if (secrets.get(store, id) !== undefined) throw refusal("TAKEN", `row ${id} exists already`);
      secrets.put(store, id, { writer: party, sealed });
    },
  },
  question: z.discriminatedUnion("type", [
    z.strictObject({ type: z.literal("recipient"), party: name }),
    z.strictObject({ type: z.literal("secret"), id: name }),
  ]),
  questions: {
    recipient: ({ party }, { store }) => recipients.get(store, party) ?? null,
    secret: ({ id }, { store }) => secrets.get(store, id) ?? null,
  },
});
