/** The ledger's first state, from the `genesis` field of the cluster file. */
import { AppRejection, NarsesError, type AppStore } from "narses/client";
import * as z from "zod";
import { addAccount } from "./accounts.ts";
import { behavioursOf } from "./behaviours.ts";
import type { PayloadDigest } from "./digest.ts";
import { storeGrants } from "./grants.ts";
import { addAsset, addMember } from "./governance.ts";
import { accountId, assetCode, decimals, name, opening, parties, publicKey } from "./fields.ts";
import { ASSETS_MAX } from "./limits.ts";
import { grantsProblem, isIbanPrefix } from "./names.ts";
import { ROLES, type Opening, type Party, type Role } from "./operations.ts";
import { issuanceOf, post, requireAmount } from "./posting.ts";
import {
  accountOf,
  assetOf,
  memberOf,
  putAdminList,
  putApprovals,
  putStrict,
  requireAccount,
  requireAsset,
} from "./records.ts";
import { RULES, setRules, type Rules } from "./rules.ts";
import { firstProblem } from "./schemas.ts";

export interface LedgerGenesis {
  /** The version of the rules that the ledger starts with. */
  readonly ledger: Rules;
  readonly members: readonly {
    readonly publicKey: string;
    readonly name?: string | undefined;
    readonly roles: readonly Role[];
  }[];
  /** The number of admins who must approve an admin operation. The default is 1. */
  readonly approvals?: number | undefined;
  /** The grants of the parties, from rules 4 on. Without them, any member may open any account. */
  readonly parties?: readonly Party[] | undefined;
  /** From rules 5 on, makes a row of a payment file its paying account, its run and its id. Rules 7 always do. */
  readonly strict?: boolean | undefined;
  readonly assets: readonly {
    readonly code: string;
    readonly decimals: number;
    readonly issuer: string;
    readonly name?: string | undefined;
  }[];
  readonly accounts?:
    | readonly {
        readonly id: string;
        readonly owner: string;
        readonly name?: string | undefined;
        readonly opening?: readonly Opening[] | undefined;
      }[]
    | undefined;
}

/** The maximum number of accounts in a cluster file. Operations can create more. */
export const GENESIS_ACCOUNTS_MAX = 10_000;

const roles = z.array(z.enum(ROLES, { error: `must be one of ${ROLES.join(", ")}` }), {
  error: "must be a list of roles",
});

const SCHEMA: z.ZodType<LedgerGenesis> = z.strictObject({
  ledger: z.literal([1, 2, 3, 4, 5, 6, RULES], {
    error: `must be 1, 2, 3, 4, 5, 6 or ${RULES}, the rules that this ledger begins with`,
  }),
  members: z
    .array(z.strictObject({ publicKey, name: name.optional(), roles }), { error: "must be a list" })
    .min(1, { error: "must name at least one admin" }),
  approvals: z.int().min(1).optional(),
  parties: parties.optional(),
  strict: z.boolean({ error: "must be true or false" }).optional(),
  assets: z
    .array(z.strictObject({ code: assetCode, decimals, issuer: publicKey, name: name.optional() }), {
      error: "must be a list",
    })
    .max(ASSETS_MAX, { error: `must have at most ${ASSETS_MAX} entries` }),
  accounts: z
    .array(
      z.strictObject({ id: accountId, owner: publicKey, name: name.optional(), opening: z.array(opening).optional() }),
      {
        error: "must be a list",
      },
    )
    .max(GENESIS_ACCOUNTS_MAX, { error: `must have at most ${GENESIS_ACCOUNTS_MAX} entries` })
    .optional(),
});

const invalid = (field: string, problem: string): NarsesError =>
  new NarsesError("CONFIG_INVALID", `cluster file: genesis${field === "" ? "" : `.${field}`} ${problem}`, {
    field: `genesis.${field}`,
  });

/** @throws NarsesError CONFIG_INVALID naming the field. */
export function readGenesis(data: unknown): LedgerGenesis {
  const parsed = SCHEMA.safeParse(data);
  if (!parsed.success) {
    const { field, problem } = firstProblem(parsed.error);
    throw invalid(field, problem);
  }
  const genesis = parsed.data;
  const admins = genesis.members.filter((member) => member.roles.includes("admin")).length;
  if (admins === 0) throw invalid("members", "must name at least one admin");
  const { approvals = 1 } = genesis;
  if (approvals > admins) throw invalid("approvals", `must be at most ${admins}, the number of admins`);
  if (approvals > 1 && genesis.ledger === 1) throw invalid("approvals", "needs the rules 2 or later");
  if (genesis.parties !== undefined && genesis.ledger < 4) throw invalid("parties", "needs the rules 4 or later");
  if (genesis.strict === true && genesis.ledger < 5) throw invalid("strict", "needs the rules 5 or later");
  if (genesis.strict === false && genesis.ledger >= 7) throw invalid("strict", "must be true under the rules 7");
  if (genesis.parties?.some(({ prefixes }) => prefixes.some(isIbanPrefix)) && genesis.ledger < 5)
    throw invalid("parties", "needs the rules 5 or later for a prefix of IBANs");
  if (genesis.parties?.some(({ manager }) => manager !== undefined) && genesis.ledger < 6)
    throw invalid("parties", "needs the rules 6 or later for a manager");
  const problem = grantsProblem(genesis.parties ?? [], genesis.ledger);
  if (problem !== undefined) throw invalid("parties", `must not ${problem}`);
  return genesis;
}

function fill(genesis: LedgerGenesis, store: AppStore, digestOf: PayloadDigest): void {
  setRules(store, genesis.ledger);
  // Admins are added first, because `addMember` refuses any write that leaves the ledger without an admin.
  const members = [...genesis.members].sort(
    (a, b) => Number(b.roles.includes("admin")) - Number(a.roles.includes("admin")),
  );
  for (const member of members) {
    if (memberOf(store, member.publicKey) !== undefined)
      throw invalid("members", `names key ${member.publicKey} twice`);
    addMember(store, behavioursOf({ version: genesis.ledger }), {
      publicKey: member.publicKey,
      roles: ROLES.filter((role) => member.roles.includes(role)),
      name: member.name ?? "",
    });
  }
  if (genesis.approvals !== undefined) putApprovals(store, { needed: genesis.approvals, pending: [] });
  if (genesis.ledger >= 3 && (genesis.approvals ?? 1) > 1) {
    const keys = members.filter(({ roles }) => roles.includes("admin")).map((member) => member.publicKey);
    putAdminList(store, { keys, named: keys.length });
  }
  if (genesis.ledger >= 4) storeGrants(store, genesis.parties ?? [], genesis.ledger);
  if (genesis.ledger >= 5) putStrict(store, (genesis.strict ?? genesis.ledger >= 7) && { seq: 0, time: 0 });
  for (const asset of genesis.assets) {
    if (assetOf(store, asset.code) !== undefined) throw invalid("assets", `names ${asset.code} twice`);
    addAsset(
      store,
      { code: asset.code, decimals: asset.decimals, issuer: asset.issuer, name: asset.name ?? "" },
      digestOf,
    );
  }
  for (const account of genesis.accounts ?? []) {
    if (accountOf(store, account.id) !== undefined)
      throw invalid("accounts", `names ${account.id} twice, or takes the name of an issuance account`);
    addAccount(store, {
      id: account.id,
      owner: account.owner,
      name: account.name ?? "",
      kind: "customer",
      balances: {},
      overdrafts: {},
      origin: digestOf(["genesis", account.id]),
    });
    for (const { asset: code, amount } of account.opening ?? []) {
      const asset = requireAsset(store, code);
      const minor = requireAmount(amount, asset, { field: "amount" });
      const credit = requireAccount(store, account.id, "id");
      // The genesis is no block that a payment could link to.
      post({ store, seq: 0, version: 1 }, { debit: issuanceOf(store, asset), credit, asset, minor });
    }
  }
}

/** @throws NarsesError CONFIG_INVALID naming the field. */
export function applyGenesis(data: unknown, store: AppStore, digestOf: PayloadDigest): void {
  const genesis = readGenesis(data);
  try {
    fill(genesis, store, digestOf);
  } catch (error) {
    if (error instanceof AppRejection)
      throw new NarsesError(
        "CONFIG_INVALID",
        `cluster file: genesis: ${error.message}`,
        { field: "genesis", ...error.data },
        { cause: error },
      );
    throw error;
  }
}
