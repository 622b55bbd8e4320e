export { etcdApp, type EtcdGenesis } from "./app.ts";
export { QUOTA_BYTES_DEFAULT, type Meta } from "./meta.ts";
export type { ImportedKey, Operation, Outcome } from "./operations.ts";
