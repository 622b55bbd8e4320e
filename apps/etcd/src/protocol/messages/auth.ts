/** The messages of etcd's Auth service. */
import type { ResponseHeader } from "./kv.ts";

export type AuthEnableRequest = Readonly<Record<string, never>>;

export interface AuthEnableResponse {
  readonly header?: ResponseHeader | undefined;
}

export type AuthDisableRequest = Readonly<Record<string, never>>;

export interface AuthDisableResponse {
  readonly header?: ResponseHeader | undefined;
}

export type AuthStatusRequest = Readonly<Record<string, never>>;

export interface AuthStatusResponse {
  readonly header?: ResponseHeader | undefined;
  readonly enabled?: boolean | undefined;
  readonly authRevision?: number | undefined;
}

export interface AuthenticateRequest {
  readonly name: string;
  readonly password: string;
}

export interface AuthenticateResponse {
  readonly header?: ResponseHeader | undefined;
  readonly token?: string | undefined;
}

export interface AuthUserAddRequest {
  readonly name: string;
  readonly password: string;
  readonly options?: UserAddOptions | undefined;
  readonly hashedPassword: string;
}

export interface UserAddOptions {
  readonly no_password: boolean;
}

export interface AuthUserAddResponse {
  readonly header?: ResponseHeader | undefined;
}

export interface AuthUserGetRequest {
  readonly name: string;
}

export interface AuthUserGetResponse {
  readonly header?: ResponseHeader | undefined;
  readonly roles?: readonly string[] | undefined;
}

export type AuthUserListRequest = Readonly<Record<string, never>>;

export interface AuthUserListResponse {
  readonly header?: ResponseHeader | undefined;
  readonly users?: readonly string[] | undefined;
}

export interface AuthUserDeleteRequest {
  readonly name: string;
}

export interface AuthUserDeleteResponse {
  readonly header?: ResponseHeader | undefined;
}

export interface AuthUserChangePasswordRequest {
  readonly name: string;
  readonly password: string;
  readonly hashedPassword: string;
}

export interface AuthUserChangePasswordResponse {
  readonly header?: ResponseHeader | undefined;
}

export interface AuthUserGrantRoleRequest {
  readonly user: string;
  readonly role: string;
}

export interface AuthUserGrantRoleResponse {
  readonly header?: ResponseHeader | undefined;
}

export interface AuthUserRevokeRoleRequest {
  readonly name: string;
  readonly role: string;
}

export interface AuthUserRevokeRoleResponse {
  readonly header?: ResponseHeader | undefined;
}

export interface AuthRoleAddRequest {
  readonly name: string;
}

export interface AuthRoleAddResponse {
  readonly header?: ResponseHeader | undefined;
}

export interface AuthRoleGetRequest {
  readonly role: string;
}

export interface AuthRoleGetResponse {
  readonly header?: ResponseHeader | undefined;
  readonly perm?: readonly Permission[] | undefined;
}

export interface Permission {
  readonly permType: PermissionType;
  readonly key: Uint8Array;
  readonly range_end: Uint8Array;
}

export type PermissionType = "READ" | "WRITE" | "READWRITE";

export type AuthRoleListRequest = Readonly<Record<string, never>>;

export interface AuthRoleListResponse {
  readonly header?: ResponseHeader | undefined;
  readonly roles?: readonly string[] | undefined;
}

export interface AuthRoleDeleteRequest {
  readonly role: string;
}

export interface AuthRoleDeleteResponse {
  readonly header?: ResponseHeader | undefined;
}

export interface AuthRoleGrantPermissionRequest {
  readonly name: string;
  readonly perm?: Permission | undefined;
}

export interface AuthRoleGrantPermissionResponse {
  readonly header?: ResponseHeader | undefined;
}

export interface AuthRoleRevokePermissionRequest {
  readonly role: string;
  readonly key: Uint8Array;
  readonly range_end: Uint8Array;
}

export interface AuthRoleRevokePermissionResponse {
  readonly header?: ResponseHeader | undefined;
}
