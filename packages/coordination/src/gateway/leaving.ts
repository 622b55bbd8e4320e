/** Finds what the keys of a leaving party can still do in a service. */
import type { Product } from "@narses/cli";
import { GRANTS_QUESTION, type GrantsAnswer } from "../machine/service-machine.ts";

export const rightsOf: NonNullable<Product["rightsOf"]> = async (keys, client) => {
  // Under version 1 of the rules, the answer has no grants.
  const { grants } = (await client.query(GRANTS_QUESTION)).result as Partial<GrantsAnswer>;
  const own = (grants?.parties ?? []).filter((party) => party.keys.some((key) => keys.includes(key)));
  return own.map(
    ({ name }) =>
      `The grants of ${JSON.stringify(name)} list its keys, so remove that party from the file that \`grants plan\` ` +
      "writes, or pass --replace-keys.",
  );
};
