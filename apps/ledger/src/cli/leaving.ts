/** Finds what the keys of a leaving party can still do in the ledger. */
import type { Client } from "narses";
import { LedgerClient } from "../client/ledger-client.ts";
import { behavioursOf } from "../state-machine/behaviours.ts";
import { rulesOfLedger } from "./connection.ts";

async function rightsOfKey(ledger: LedgerClient, publicKey: string): Promise<readonly string[]> {
  const { member, standing } = (await ledger.ask({ type: "member", publicKey })).result;
  const roles = member?.roles ?? [];
  const isAdmin = roles.includes("admin");
  const isMember = roles.length > 0 && standing?.isActive !== false;
  return [
    ...(isAdmin ? [`The key ${publicKey} is an admin, so name the others with \`admins set\`.`] : []),
    ...(isMember ? [`The key ${publicKey} is a member, so run \`member set\` for it without a role.`] : []),
  ];
}

/** Returns a sentence for each right, with the step that ends it. */
export async function rightsOf(keys: readonly string[], client: Client): Promise<readonly string[]> {
  const ledger = new LedgerClient(client);
  const { assets } = (await ledger.ask({ type: "assets" })).result;
  // This comes first, because an issuer without a role cannot hand its asset on, and the admins then need a week.
  const rights = assets
    .filter(({ issuer }) => keys.includes(issuer))
    .map(({ code, issuer }) => `The key ${issuer} issues ${code}, so first let it hand that on with \`asset issuer\`.`);
  for (const key of keys) rights.push(...(await rightsOfKey(ledger, key)));
  if (!behavioursOf({ version: await rulesOfLedger(ledger) }).hasPartyKeys) return rights;
  const { parties } = (await ledger.ask({ type: "grants" })).result;
  for (const { name, manager } of parties) {
    if (manager === undefined || !keys.includes(manager)) continue;
    rights.push(
      `The key ${manager} manages ${JSON.stringify(name)}, so name a new one with \`grants plan --manager\`.`,
    );
  }
  return rights;
}
