/**
 * The behaviours that depend on the application version. This table reads no state, because a further read would change
 * the work of old operations, and with it which of them an old block has deferred.
 */

/** The application version with which each behaviour begins. */
const FIRST_VERSIONS = {
  /** The grants decide which party may own an account or issue an asset. */
  enforcesGrants: 4,
  refusesDisputedPayees: 4,
  /** A payment stays paid when its account gets a new key. */
  remembersFormerOwners: 4,
  /** A recovery ends the rights of the settlers that the old key has named. */
  endsSettlersAtRecovery: 4,
  keepsReservationMemos: 4,
  datesOpeningBalances: 4,
  countsGrantRevisions: 5,
  allowsStrictLedgers: 5,
  /** A party owns its accounts and manages its keys. */
  hasPartyKeys: 6,
  groupsOrders: 6,
  /** The IBAN prefixes of two countries never count as alike. */
  knowsIbanCountries: 6,
  /** A key without roles does not count against the limit of members. */
  countsOnlyActiveMembers: 6,
  /** No account is opened under an IBAN with wrong check digits. */
  checksIbans: 7,
  /** One question holds many lookups, and one kind of lookup shows whether an idempotency key is used. */
  answersLookups: 7,
  /** The keys that approve a reconfiguration are admitted without a role, so that they can replace lost admins. */
  admitsApprovers: 7,
  /** A payment names the earlier blocks of its accounts, so a statement need not read the blocks between them. */
  linksPayments: 7,
  /** An upgrade has no clock, so the first run after it dates the ledger's strictness. */
  datesStrictness: 7,
} as const;

export type Behaviours = Readonly<Record<keyof typeof FIRST_VERSIONS, boolean>>;

const LAST_VERSION = Math.max(...Object.values(FIRST_VERSIONS));

function behavioursAt(version: number): Behaviours {
  const entries = Object.entries(FIRST_VERSIONS).map(([name, first]) => [name, version >= first]);
  return Object.freeze(Object.fromEntries(entries)) as Behaviours;
}

/** Every operation asks, so the rows are built once. */
const ROWS: readonly Behaviours[] = Array.from({ length: LAST_VERSION + 1 }, (_, version) => behavioursAt(version));

export const behavioursOf = ({ version }: { readonly version: number }): Behaviours =>
  ROWS[version] ?? behavioursAt(version);
