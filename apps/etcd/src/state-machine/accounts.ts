/** The stored users and roles. */
import { defineTable, type AppReader, type AppStore, type Table } from "narses";
import type { Permission } from "./operations.ts";

export const ROOT = "root";
/** The state has this key from the first change of users or roles on. */
export const AUTH_STATUS_KEY = "auth";

export interface User {
  /** A salted password hash, or null for a user who has only a client certificate. */
  readonly secret: string | null;
  /** The auth revision at which the password was set. Tokens from before it are void. */
  readonly since: number;
  readonly roles: readonly string[];
}

export interface AuthStatus {
  readonly isEnabled: boolean;
  /** Counts the changes to users and roles. */
  readonly revision: number;
  /** The auth revision at which authentication was last enabled. Tokens from before it are void. */
  readonly since: number;
}

export const users: Table<User> = defineTable("user/");
export const roles: Table<readonly Permission[]> = defineTable("role/");

export const authStatusOf = (store: AppReader): AuthStatus =>
  (store.get(AUTH_STATUS_KEY) as AuthStatus | undefined) ?? { isEnabled: false, revision: 1, since: 1 };

export const saveAuthStatus = (store: AppStore, status: AuthStatus): void => store.put(AUTH_STATUS_KEY, status);
