/** The reasons for which the state machine refuses. Blocks store these texts, so a released text must never change. */
import { AppRejection } from "narses";

const TEXTS = {
  BUSY: "a large deletion is in progress",
  IMPORTING: "an import is in progress; finish it with narses-etcd import",
  NOT_IMPORTING: "no import is in progress",
  NOT_EMPTY: "the store has been written to, and an import needs a new cluster",
  OTHER_SNAPSHOT: "the import of another snapshot was interrupted; import that snapshot again, or make a new cluster",
  IMPORT_TOO_LARGE: "the import exceeds twice the quota; raise that with `grants plan --quota-bytes`, and import again",
  COMPARISON_TOO_WIDE: "the comparisons of a transaction that writes may cover at most 10000 keys",
  AUTH_TOO_LARGE: "there may be at most 1000 users, 1000 roles, 256 roles per user and 64 KiB of permissions per role",
  KEY_NOT_FOUND: "key not found",
  COMPACTED: "mvcc: required revision has been compacted",
  FUTURE_REVISION: "mvcc: required revision is a future revision",
  LEASE_NOT_FOUND: "requested lease not found",
  LEASE_EXISTS: "lease already exists",
  PERMISSION_DENIED: "permission denied",
  INVALID_TOKEN: "invalid auth token",
  USER_EMPTY: "user name is empty",
  USER_EXISTS: "user name already exists",
  USER_NOT_FOUND: "user name not found",
  ROLE_EMPTY: "role name is empty",
  ROLE_EXISTS: "role name already exists",
  ROLE_NOT_FOUND: "role name not found",
  ROLE_NOT_GRANTED: "role is not granted to the user",
  PERMISSION_NOT_GRANTED: "permission is not granted to the role",
  NO_ROOT_USER: "root user does not exist",
  NO_ROOT_ROLE: "root user does not have root role",
  INVALID_AUTH_MANAGEMENT: "invalid auth management",
} as const;

export type RefusalCode = keyof typeof TEXTS;

export const refusal = (code: RefusalCode): AppRejection => new AppRejection(code, TEXTS[code]);
