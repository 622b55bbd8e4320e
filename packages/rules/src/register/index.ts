/**
 * The register of keys. `narses build` copies the files of this folder into a rules file, so a later change here cannot
 * alter an old block. They may import only each other, and the names of `provided.ts`.
 */
export { signConsent, type Consent, type ConsentTerms } from "./consent.ts";
export { defineRegister, type Register, type RegisterOptions } from "./define.ts";
export type { RegisterHandlers, RegisterRefusal } from "./handlers.ts";
export type { PartyKeys, RegisterOperation, ServerRole } from "./messages.ts";
export type { Holder } from "./rows.ts";
