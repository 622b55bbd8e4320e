import { declareTypes, defineApplication, defineTable, toHex, type HandlerContext } from "narses";
import { z } from "zod";
import type { Parcel } from "./parcels.ts";

const name = z.string().regex(/^[\w-]{1,40}$/);
// PostgreSQL cannot store the character NUL. An event with one would stop every organisation's database.
const text = z
  .string()
  .max(200)
  .refine((value) => !value.includes("\0"));
const operation = z.discriminatedUnion("type", [
  z.object({ type: z.literal("register"), label: name, contents: text }),
  z.object({ type: z.literal("handOver"), id: z.string().min(1).max(81), to: name }),
]);
export type Operation = z.infer<typeof operation>;

const parcels = defineTable<Parcel>("parcel/");
const nameOfKey = defineTable<string>("key/");
const keyOfName = defineTable<string>("organisation/");
const types = declareTypes<{ event: Parcel; refusal: "NOT_A_MEMBER" | "PARCEL_EXISTS" | "NOT_HOLDER" }>();
type Context = HandlerContext<Operation, typeof types>;

function sender({ store, publicKey, refusal }: Context): string {
  const organisation = nameOfKey.get(store, toHex(publicKey));
  if (organisation === undefined) throw refusal("NOT_A_MEMBER", "this key belongs to no organisation");
  return organisation;
}

function save({ store, emit }: Context, parcel: Parcel): Parcel {
  parcels.put(store, parcel.id, parcel);
  emit(parcel);
  return parcel;
}

export const app = defineApplication({
  types,
  operation,
  genesis(keys, store) {
    for (const [organisation, key] of Object.entries(z.record(name, z.hex().length(64)).parse(keys))) {
      nameOfKey.put(store, key, organisation);
      keyOfName.put(store, organisation, key);
    }
  },
  handlers: {
    register({ label, contents }, context) {
      const holder = sender(context);
      const id = `${holder}.${label}`; // No organisation can take the labels of another.
      if (parcels.get(context.store, id) !== undefined) throw context.refusal("PARCEL_EXISTS", `${id} exists`);
      return save(context, { id, contents, holder });
    },
    handOver({ id, to }, context) {
      const parcel = parcels.get(context.store, id);
      if (parcel?.holder !== sender(context)) throw context.refusal("NOT_HOLDER", `you do not hold ${id}`);
      if (keyOfName.get(context.store, to) === undefined) throw context.refusal("NOT_A_MEMBER", `${to} is no member`);
      return save(context, { ...parcel, holder: to });
    },
  },
});
