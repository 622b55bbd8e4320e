/** What other packages of Narses need from this one. No release promises these names. */
export { createClusterWith } from "./home/create-cluster.ts";
export { userOf } from "./home/file-access.ts";
export { jsonText, linkFileOf, linkFilesBeside, linkFilesOf, writeClusterFile } from "./home/link-files.ts";
export { dryStart } from "./start/dry-start.ts";
export { within } from "./home/time-limit.ts";
export { isLoopbackAddress } from "./home/endpoints.ts";
