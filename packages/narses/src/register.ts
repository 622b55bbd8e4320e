/** `narses/register` lets each party manage the keys of its users, workers and servers. It also loads in browsers. */
export {
  defineRegister,
  signConsent,
  type Consent,
  type ConsentTerms,
  type Holder,
  type PartyKeys,
  type Register,
  type RegisterHandlers,
  type RegisterOperation,
  type RegisterOptions,
  type RegisterRefusal,
  type ServerRole,
} from "@narses/rules/register";
