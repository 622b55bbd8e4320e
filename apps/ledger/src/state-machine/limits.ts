/** The bounds of the ledger. Exceeding one is refused with LIMIT_REACHED (tables) or OPERATION_INVALID (fields). */

/** The maximum number of assets. An account's record holds one balance per asset, so this also bounds its size. */
export const ASSETS_MAX = 64;
export const MEMBERS_MAX = 10_000;
export const ACCOUNTS_MAX = 10_000_000;
/** The number of account ids per index page. Creating an account rewrites one page. */
export const INDEX_PAGE_SIZE = 64;
/** The maximum number of entries that one `accounts` or `reservations` question may ask for. */
export const LIST_MAX = 256;
/** The maximum number of lookups in one `lookups` question. */
export const LOOKUPS_MAX = 200;
/** The maximum number of accounts that one `sum` or `audit` question adds up. */
export const SUM_MAX = 1_024;
export const NAME_LENGTH_MAX = 80;
export const REFERENCE_LENGTH_MAX = 140;
export const MEMO_LENGTH_MAX = 500;
export const IDEMPOTENCY_KEY_LENGTH_MAX = 128;
export const OPENING_MAX = 8;
/** The maximum number of legs in one transfer. */
export const LEGS_MAX = 100;
/** How long the issuer of an asset may object before an admin's choice replaces it. */
export const ISSUER_NOTICE_MS: number = 7 * 24 * 60 * 60 * 1_000;
/** How long an operation waits for the approval of further admins. */
export const APPROVAL_MS: number = 7 * 24 * 60 * 60 * 1_000;
/** Under rules 2, how long other admins may object before a single admin lowers the number of approvals. */
export const APPROVALS_NOTICE_MS: number = 7 * 24 * 60 * 60 * 1_000;
/** The maximum number of pending operations that one admin was the first to approve. */
export const APPROVALS_OPEN_MAX = 8;
/** The maximum number of admins that one `admins.set` names. */
export const ADMINS_NAMED_MAX = 64;
/** The maximum length of all grants as JSON. Each admin can have one such proposal in the record of approvals. */
export const GRANTS_LENGTH_MAX = 16_384;
/** The maximum number of parties, and of the keys and the prefixes of one party. */
export const GRANT_ENTRIES_MAX = 64;
/** The open accounts that a party may have, unless its grants name another quota. */
export const ACCOUNTS_PER_PARTY = 1_000_000;
/** How many of its former keys an account remembers. Each payment asks all of them. */
export const FORMER_OWNERS_MAX = 32;
/** How long a reservation may last: 366 days. */
export const RESERVATION_SECONDS_MAX: number = 366 * 24 * 60 * 60;
/** How long a new run with the same accounts and amounts needs a confirmation. Monthly runs need none. */
export const RECENT_RUN_MS: number = 14 * 24 * 60 * 60 * 1_000;
/** The maximum number of IBAN prefixes in all grants. Each is compared with every other prefix. */
export const IBAN_PREFIXES_MAX = 256;
