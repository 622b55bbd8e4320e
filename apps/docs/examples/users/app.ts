import { defineApplication, defineTable, fromHex, type AppReader, type AppStore } from "narses/client";
import { defineRegister } from "narses/register";
import { operation, question, writerOf } from "./messages.ts";

export type Note = { party: string; user: string } & ({ text: string } | { row: string; to: string[] });

const register = defineRegister({ workerRoles: ["bot"] });
const sealedNotes = defineTable<{ writer: string; sealed: Uint8Array }>("sealed/");
const notesIn = (store: AppReader): readonly Note[] => (store.get("notes") as Note[] | undefined) ?? [];

/** Keeps the latest 20 notes. */
function addNote(store: AppStore, note: Note): void {
  const notes = [note, ...notesIn(store)];
  for (const old of notes.splice(20)) if ("row" in old) sealedNotes.delete(store, old.row);
  store.put("notes", notes);
}

export const app = defineApplication({
  ...register.access,
  operation: register.operation(operation),
  handlers: {
    ...register.handlers,
    write({ text }, context) {
      // A gateway's key has a party too, so every handler checks the role.
      const { party, role, name } = register.requireRole(context, "user", "bot");
      addNote(context.store, { party, user: role === "bot" ? `the bot ${name}` : name, text });
    },
    writeSealed({ id, to, sealed }, context) {
      const { party, name } = register.requireRole(context, "user");
      const row = `${party}/${id}`;
      if (sealedNotes.get(context.store, row) !== undefined) throw context.refusal("TAKEN", "this id is in use");
      sealedNotes.put(context.store, row, { writer: writerOf(party, name), sealed });
      addNote(context.store, { party, user: name, row, to });
    },
  },
  question,
  questions: {
    me: (_question, { store, caller }) => register.holderOf(store, caller().publicKey) ?? null,
    notes: (_question, { store }) => notesIn(store),
    parties: (_question, { store }) => register.parties(store),
    encryptionKeys: ({ parties }, { store, refusal }) =>
      parties.map((party) => {
        const key = register.encryptionKeyOf(store, party);
        if (key === undefined) throw refusal("NOT_FOUND", `${party} has no encryption key`);
        return key;
      }),
    sealed({ row, reader }, context) {
      const { party } = register.requireRole(context, "login");
      const holder = register.holderOf(context.store, fromHex(reader));
      if (holder?.role !== "user" || holder.party !== party)
        throw context.refusal("NOT_ALLOWED", `the reader is no user of ${party}`);
      const found = sealedNotes.get(context.store, row);
      if (found === undefined) throw context.refusal("NOT_FOUND", "there is no such note");
      return found;
    },
  },
});

/** `narses dev` founds one party with its test keys. A real cluster takes the genesis that you give to `init`. */
export const genesis = (admin: string, alice: string, bob: string): unknown => ({
  acme: { gateway: admin, login: alice, manager: bob },
});
