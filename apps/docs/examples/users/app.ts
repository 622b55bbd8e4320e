import { defineApplication, type AppReader } from "narses/client";
import { enrol, expire, foundParties, holderOf, remove, replace } from "./keys.ts";
import { operation, question } from "./messages.ts";

interface Note {
  readonly party: string;
  readonly user: string;
  readonly text: string;
}

const notesIn = (store: AppReader): readonly Note[] => (store.get("notes") as Note[] | undefined) ?? [];

export const app = defineApplication({
  genesis: foundParties,
  partyOf: (publicKey, { store }) => holderOf(publicKey, store)?.party,
  // A gateway's mirror needs the blocks. Every other key gets only what the handlers and questions answer.
  mayRead: (publicKey, { store }) => holderOf(publicKey, store)?.role === "gateway",
  operation,
  handlers: {
    enrol,
    remove,
    replace,
    expire,
    write({ text }, context) {
      // A gateway's key has a party too, so every handler checks the role.
      const holder = holderOf(context.publicKey, context.store);
      if (holder?.role !== "user") throw context.refusal("NOT_ALLOWED", "only users write notes");
      const note: Note = { party: holder.party, user: holder.user, text };
      context.store.put("notes", [note, ...notesIn(context.store)].slice(0, 20));
    },
  },
  question,
  questions: {
    me: (_question, { store, caller }) => holderOf(caller().publicKey, store) ?? null,
    notes: (_question, { store }) => notesIn(store),
  },
});

/** `narses dev` founds one party with its test keys. A real cluster takes the genesis that you give to `init`. */
export const genesis = (admin: string, alice: string, bob: string): unknown => ({
  acme: { gateway: admin, login: alice, manager: bob },
});
