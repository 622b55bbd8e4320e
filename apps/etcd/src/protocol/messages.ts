/**
 * The client messages of etcd 3.6, with etcd's names for messages and fields.
 *
 * An enum is the name of its value. A 64-bit id is a bigint, and every other number is a number. A request holds every
 * field, with its default if the client sent none. Only unset messages and unset members of a oneof are undefined. A
 * response may leave out any field.
 */
export type * from "./messages/auth.ts";
export type * from "./messages/cluster.ts";
export type * from "./messages/concurrency.ts";
export type * from "./messages/kv.ts";
export type * from "./messages/lease.ts";
export type * from "./messages/maintenance.ts";
export type * from "./messages/watch.ts";
