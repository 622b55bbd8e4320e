import { declareTypes, defineApplication, defineTable, toHex, type HandlerContext } from "narses";
import { z } from "zod";
import type { Fingerprint } from "./documents.ts";
import { defineHistory } from "./history.ts";
import { enqueue, jobs, openJobs, settle } from "./outbox.ts";
import type { Parcel } from "./parcels.ts";
import { defineTotals } from "./totals.ts";

const name = z.string().regex(/^[\w-]{1,40}$/);
// PostgreSQL cannot store the character NUL. An event with one would stop every organisation's database.
const text = z
  .string()
  .max(200)
  .refine((value) => !value.includes("\0"));
const id = z.string().min(1).max(81);
const outcome = z.object({ status: z.int(), answer: z.string().max(1_000) });
const operation = z.discriminatedUnion("type", [
  z.object({ type: z.literal("register"), label: name, contents: text, grams: z.int().min(0).max(1e6).optional() }),
  z.object({ type: z.literal("handOver"), id, to: name }),
  z.object({
    type: z.literal("attach"),
    id,
    sha256: z.string().regex(/^[0-9a-f]{64}$/),
    size: z
      .int()
      .min(0)
      .max(2 ** 24),
  }),
  z.object({ type: z.literal("insure"), id, cents: z.int().min(1) }),
  z.object({ type: z.literal("settle"), key: z.string().max(100), outcome }),
]);
const question = z.discriminatedUnion("type", [
  z.object({ type: z.literal("totals"), holder: name }),
  z.object({ type: z.literal("history"), id, before: z.int().min(1).optional() }),
  z.object({ type: z.literal("waybill"), id }),
  z.object({ type: z.literal("policy"), id }),
  z.object({ type: z.literal("openJobs"), party: name, after: z.string().nullable() }),
]);
export type Operation = z.infer<typeof operation>;

export const parcels = defineTable<Parcel>("parcel/");
export const history = defineHistory<Parcel>("revision/");
const totals = defineTotals<Parcel>("total/", ({ holder, grams = 0 }) => ({ group: holder, amount: grams }));
const waybills = defineTable<Fingerprint & { party: string }>("waybill/");
const nameOfKey = defineTable<string>("key/");
const keyOfName = defineTable<string>("organisation/");
const types = declareTypes<{
  event: Parcel;
  refusal: "NOT_A_MEMBER" | "PARCEL_EXISTS" | "NOT_HOLDER" | "DONE_BEFORE" | "NOT_YOUR_JOB";
}>();
type Context = HandlerContext<Operation, typeof types>;

function sender({ store, publicKey, refusal }: Context): string {
  const organisation = nameOfKey.get(store, toHex(publicKey));
  if (organisation === undefined) throw refusal("NOT_A_MEMBER", "this key belongs to no organisation");
  return organisation;
}

function held(context: Context, id: string): Parcel {
  const parcel = parcels.get(context.store, id);
  if (parcel?.holder !== sender(context)) throw context.refusal("NOT_HOLDER", `you do not hold ${id}`);
  return parcel;
}

function save(context: Context, parcel: Parcel): Parcel {
  const { store, emit } = context;
  totals.update(store, parcels.get(store, parcel.id), parcel);
  history.append(context, parcel.id, parcel);
  parcels.put(store, parcel.id, parcel);
  emit(parcel);
  return parcel;
}

export const app = defineApplication({
  types,
  operation,
  question,
  genesis(keys, store) {
    for (const [organisation, key] of Object.entries(z.record(name, z.hex().length(64)).parse(keys))) {
      nameOfKey.put(store, key, organisation);
      keyOfName.put(store, organisation, key);
    }
  },
  handlers: {
    register({ label, contents, grams }, context) {
      const holder = sender(context);
      const id = `${holder}.${label}`; // No organisation can take the labels of another.
      if (parcels.get(context.store, id) !== undefined) throw context.refusal("PARCEL_EXISTS", `${id} exists`);
      return save(context, { id, contents, holder, grams });
    },
    handOver({ id, to }, context) {
      const parcel = held(context, id);
      if (keyOfName.get(context.store, to) === undefined) throw context.refusal("NOT_A_MEMBER", `${to} is no member`);
      return save(context, { ...parcel, holder: to });
    },
    attach({ id, sha256, size }, context) {
      const party = held(context, id).holder;
      if (waybills.get(context.store, id) !== undefined) throw context.refusal("DONE_BEFORE", `${id} has a waybill`);
      waybills.put(context.store, id, { party, sha256, size });
    },
    insure({ id, cents }, context) {
      const job = { party: held(context, id).holder, request: { parcel: id, cents } };
      if (!enqueue(context.store, `insure/${id}`, job)) throw context.refusal("DONE_BEFORE", `${id} has a request`);
    },
    settle({ key, outcome }, context) {
      if (!settle(context.store, key, sender(context), outcome))
        throw context.refusal("NOT_YOUR_JOB", `you have no job ${key}`);
    },
  },
  questions: {
    totals: ({ holder }, { store }) => totals.get(store, holder),
    history: ({ id, before }, { store }) => history.page(store, id, 100, before),
    waybill: ({ id }, { store }) => waybills.get(store, id),
    policy: ({ id }, { store }) => jobs.get(store, `insure/${id}`)?.outcome,
    openJobs: ({ party, after }, { store }) => openJobs(store, party, after),
  },
});
